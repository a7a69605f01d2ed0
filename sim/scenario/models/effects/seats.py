"""Effects on a state's membership of an organisation."""

from pydantic import Field

from sim.rules.script import opcodes
from sim.rules.vocab import kinds
from sim.scenario.models.common import Identifier
from sim.scenario.models.effects.base import EffectBody, Encoder
from sim.scenario.models.effects.wording import of_seat


class Sign(EffectBody):
    """States sign a founding treaty, as a documented fact. Each ratifies later according to the charter."""

    key = "sign"
    example = "sign: {organisation: CSTO, states: [ARM, KGZ]}"
    op = opcodes.SIGN
    describe = staticmethod(of_seat("{state} signs the treaty of {whose}|you sign the treaty of {whose}"))
    brings = (kinds.E_SIGNED,)
    organisation: Identifier
    states: list[Identifier] = Field(min_length=1)

    def encode(self, encoder: Encoder) -> None:
        """Emit one row per state."""
        organisation = encoder.organisation(self.organisation, "organisation")
        for index, state in enumerate(self.states):
            encoder.add(self.op, encoder.state(state, "states", index), organisation)


class _Seat(EffectBody):
    """Base class of effects whose keys are a state and an organisation."""

    organisation: Identifier
    state: Identifier

    def encode(self, encoder: Encoder) -> None:
        """Emit one row."""
        organisation = encoder.organisation(self.organisation, "organisation")
        encoder.add(self.op, encoder.state(self.state, "state"), organisation)


class Join(_Seat):
    """A state joins without a vote. In the focus it is as attached as an applicant, and sends troops case by case."""

    key = "join"
    example = "join: {organisation: CSTO, state: ARM}"
    op = opcodes.JOIN
    describe = staticmethod(of_seat("{state} joins {whose}|you join {whose}"))
    brings = (kinds.E_JOINED,)


class Leave(_Seat):
    """A documented exit; not for outcomes that the simulation should explain."""

    key = "leave"
    example = "leave: {organisation: CSTO, state: UZB}"
    op = opcodes.LEAVE
    describe = staticmethod(of_seat("{state} leaves {whose}|you leave {whose}"))
    brings = (kinds.E_LEFT,)


class Suspend(_Seat):
    """A documented suspension of a member."""

    key = "suspend"
    example = "suspend: {organisation: CSTO, state: UZB}"
    op = opcodes.SUSPEND
    describe = staticmethod(of_seat("{state} is suspended from {whose}|you are suspended from {whose}"))
    brings = (kinds.E_SUSPENDED,)


class Freeze(_Seat):
    """A member freezes its participation, as a documented fact."""

    key = "freeze"
    example = "freeze: {organisation: CSTO, state: ARM}"
    op = opcodes.FREEZE
    describe = staticmethod(of_seat("{state} freezes its participation in {whose}|you freeze your participation in {whose}"))
    brings = (kinds.E_FROZE,)


class Resume(_Seat):
    """A frozen, suspended or leaving member is a full member again, as a documented fact."""

    key = "return"
    example = "return: {organisation: CSTO, state: ARM}"
    op = opcodes.RESUME
    describe = staticmethod(of_seat("{state} is a full member of {whose} again|you are a full member of {whose} again"))
    brings = (kinds.E_UNFROZE,)


class Observer(_Seat):
    """A non-member becomes an observer."""

    key = "observer"
    example = "observer: {organisation: CSTO, state: SRB}"
    op = opcodes.OBSERVE
    describe = staticmethod(of_seat("{state} becomes an observer of {whose}|you become an observer of {whose}"))
    brings = (kinds.E_OBSERVER,)


class Partner(_Seat):
    """A non-member becomes a partner."""

    key = "partner"
    example = "partner: {organisation: CSTO, state: SRB}"
    op = opcodes.PARTNER_WITH
    describe = staticmethod(of_seat("{state} becomes a partner of {whose}|you become a partner of {whose}"))
    brings = (kinds.E_PARTNER,)


class Lapse(_Seat):
    """The status of an applicant, observer, partner, signatory or suspended member lapses."""

    key = "lapse"
    example = "lapse: {organisation: CSTO, state: SRB}"
    op = opcodes.LAPSE
    describe = staticmethod(of_seat("{state} loses its status with {whose}|you lose your status with {whose}"))
    brings = (kinds.E_STATUS_LAPSED,)


class Invite(_Seat):
    """A non-member must decide by the next day whether to apply."""

    key = "invite"
    example = "invite: {organisation: CSTO, state: UZB}"
    op = opcodes.INVITE
    describe = staticmethod(of_seat("{state} is invited into {whose}|you are invited into {whose}"))


class SignForce(EffectBody):
    """A member contributes to the collective force by treaty."""

    key = "sign_force"
    example = "sign_force: {organisation: CSTO, state: UZB, case_by_case: true}"
    op = opcodes.SIGN_FORCE
    describe = staticmethod(of_seat("{state} joins the force of {whose}|you join the force of {whose}"))
    organisation: Identifier
    state: Identifier
    case_by_case: bool = Field(False, description="whether each deployment of its troops needs national approval")

    def encode(self, encoder: Encoder) -> None:
        """Emit one row."""
        organisation = encoder.organisation(self.organisation, "organisation")
        encoder.add(self.op, encoder.state(self.state, "state"), organisation, int(self.case_by_case))
