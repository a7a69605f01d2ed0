# yaml-language-server: $schema=../scenario.schema.json
# Habits of NATO: `article4 calibrate`, 2026-12-25, on its occasions in the record of other alliances.
# Answers and appeals that were left out surprise by 1.92 with such habits, by 2.05 without.
# A range is one standard deviation to each side; `--uncertain parameters` draws from it.

parameters:
  appeal_habit: {value: 0.6014, range: [0.0229, 1.18], source: "calibrated 2026-12-25 on the occasions of NATO"}
