flags: {a: true}
