states:
  BET:
    name: {en: "Second Beta"}
