disputes:
  d:
    between: [ALF, BTE]
