# yaml-language-server: $schema=../scenario.schema.json
# What the texts take for granted. `article4 check` warns of a text that uses a fact's wording without ensuring the fact.
# Facts without a wording only name a shared condition.

facts:
  union:
    condition: "present(UNI) or members(USS) > 0"
    wording: [the Union, a Union, "Union's"]
    except:
      [misses the Union, ending the Union was, outside the Union, refused to join is over, Without the Union's money,
       the Union's estate, the Union owned, republics sign the, has beaten off]
  presidency:   # it can be merged with Russia's while the Union lives on
    condition: "present(UNI)"
    wording: [the Kremlin, the Union's president, the Union president]
    except: [once called the Kremlin's, red flag comes down]
  union-army:
    condition: "troops_commanded(UNI) > 0"
    wording: [your troops are still, the Union's army, the Union's troops, pay the army, the army's wages]
    except: [has beaten off]
  union-short:   # the cash would not cover six weeks
    condition: "balance(union) < 1.5 * outlays(union)"
    wording: [the Union needs more money, the Union is poor]
  south:
    condition: "member(UZB, USS) or member(TJK, USS) or member(KGZ, USS)"
    wording: [the southern presidents, the southern republics, the poor south]
  alliance:
    condition: "in_force(CSTO) and members(CSTO) >= 2"
    wording: [the alliance, the allies, its allies, allies', the joint sky, the rapid reaction force, antiterrorist centre]
  russian-ally:
    condition: "allied(me, RUS)"
    wording: [your ally]
  gas-debt:
    condition: "variable(gas-debt) > 0"
    wording: [debt falls, lowers your debt, against your gas debt, much of your gas debt]
  ukrainian-crimea:
    condition: "not flag(crimea-lost)"
    wording: [Crimea is, Crimea does, Crimea feels, Crimea are, Crimea and the east, "Crimea's parliament", into Crimea]
  armenian-karabakh:
    condition: "not flag(karabakh-lost)"
    wording: [the trenches, "Karabakh's defences", Men for Karabakh, Karabakh fewer, Karabakh is, the front is]
  # An autocracy at odds with both its large neighbours makes no concessions.
  hostile-russia:
    condition: "regime(RUS) != 'democracy' and affinity(RUS, UKR) < 0 and affinity(RUS, KAZ) < 0"
  junta:   # officers whom this world's script did not bring; its own are `flag(marshals)`
    condition: "present(UNI) and regime(UNI) == 'military' and hardness(UNI) > 0.5"
  working-alliance:   # `members` would also count those who are frozen or have given notice
    condition: "count(members(CSTO), status(it, CSTO) == 'member') >= 4"
  nato:
    condition: "members(NATO) >= 2"
    wording: [NATO expands, NATO takes in, NATO comes nearer, NATO makes]
