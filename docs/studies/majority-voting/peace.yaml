format: 9
id: peace
title: No invasion of Ukraine
extends: real-timeline
remove: [expect]
events:
  ukraine_2022: {if: "false"}
