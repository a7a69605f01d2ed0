# yaml-language-server: $schema=../scenario.schema.json
# Who commands the joint force, and what each member has at stake. founding.yaml has the turning point and what follows.
# Interests are in logits, and are judgements. A member needs a gain of 2 to prefer a change.

variables: {command-clause: 0}

clauses:
  command-clause:
    organisation: CSTO
    title: "Command of the joint force"
    if: "fired(command)"
    initiative: 0.1
    levels:
      national:
        title: "each member commands its own troops"
      cuban:
        title: "a Cuban general commands the joint force"
        if: "fact(cuba-active)"
        interests:   # a staff nearby is worth having, unless it is a rival's
          CUB: 5
          SIB: "3 * affinity(SIB, CUB) - lift_free(SIB) / 2"
          DOM: "3 * affinity(DOM, CUB) - 2.5"
          others: "3 * affinity(me, CUB) - 1"
      siberian:
        title: "a Siberian staff commands the joint force, without a veto on troops"
        if: "fact(siberia-active) and not flag(subsidies-ended) and not fired(siberian-general)"
        interests:   # the allies give up their veto as far as they depend on Siberia
          SIB: "1.5 + lift_free(SIB)"
          others: "2 * dependence(me, SIB) - 1"
