flags: {a: true}
include: [third.yaml]
