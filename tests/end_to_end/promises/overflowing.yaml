# The tutorial with more crises on one day than it has rows for, on 10 December 2000.
format: 3
id: overflowing
title: Too many crises
extends: tutorial
capacity: {crises: 4}
events:
  riot-bre: {title: Riots, at: 2000-12-10, crisis: {kind: unrest, target: BRE, intensity: 0.5}}
  riot-val: {title: Riots, at: 2000-12-10, crisis: {kind: unrest, target: VAL, intensity: 0.5}}
  riot-cos: {title: Riots, at: 2000-12-10, crisis: {kind: unrest, target: COS, intensity: 0.5}}
  riot-dun: {title: Riots, at: 2000-12-10, crisis: {kind: unrest, target: DUN, intensity: 0.5}}
  riot-esk: {title: Riots, at: 2000-12-10, crisis: {kind: unrest, target: ESK, intensity: 0.5}}
  riot-foy: {title: Riots, at: 2000-12-10, crisis: {kind: unrest, target: FOY, intensity: 0.5}}
