format: 6
extends: tutorial
voting: unanimity
parameters: {own_help: 0}
