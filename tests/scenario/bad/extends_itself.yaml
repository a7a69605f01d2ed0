# expect: extends_itself.yaml:5:10: error: extends: "extends_itself.yaml" is this scenario itself [endless-extends]
format: 2
id: broken
title: Broken
extends: extends_itself.yaml
