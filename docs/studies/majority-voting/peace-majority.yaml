format: 9
id: peace-majority
title: No invasion of Ukraine, and majority voting on force
extends: majority.yaml
events:
  ukraine_2022: {if: "false"}
