"""The features from which the window draws a person. No rule reads them."""

from typing import Annotated, Literal

from pydantic import Field

from sim.scenario.models.common import Strict

Age = Annotated[int, Field(ge=10, le=120)]
Hair = Literal["short", "parted", "swept back", "fringe", "curly", "receding", "balding", "bald", "bob", "long", "bun", "plaits"]
Hat = Literal["none", "peaked cap", "beret", "flat cap", "fur hat", "kalpak", "skullcap", "turban", "headscarf", "mask"]
Cloth = Literal["navy", "black", "grey", "brown", "olive", "green", "blue", "red", "purple", "gold", "white"]


class PortraitEntry(Strict):
    """A leader's appearance. It has no effect on results."""

    sex: Literal["male", "female"] = Field("male", description="sets the build and the default hair")
    age: Age | None = Field(None, description="by default the leader's age in the game")
    head: Literal["oval", "round", "square", "long", "broad", "narrow"] = Field("oval", description="head shape")
    skin: Literal["pale", "fair", "olive", "tan", "brown", "dark"] | None = Field(
        None, description="by default one that is common in the state"
    )
    hair: Hair | None = Field(None, description="by default `short` for a man and `bob` for a woman")
    hair_colour: Literal["black", "brown", "blond", "red", "grey", "white"] = Field("black", description="before it turns grey")
    grey_at: Age = Field(70, description="the age at which the hair is all grey; it starts to turn 20 years earlier")
    eyes: Literal["open", "almond", "hooded"] = Field("open", description="eye shape")
    eye_colour: Literal["brown", "blue", "green", "grey"] = Field("brown", description="iris colour")
    brows: Literal["thin", "medium", "thick"] = Field("medium", description="eyebrow weight")
    nose: Literal["straight", "small", "wide", "long"] = Field("straight", description="nose shape")
    moustache: bool = Field(False, description="a beard has its own")
    beard: Literal["none", "stubble", "goatee", "short", "long"] = Field("none", description="beard style")
    glasses: Literal["none", "round", "square", "rimless", "dark"] = Field("none", description="frame style")
    dress: Literal["suit", "jacket", "uniform", "fatigues", "jumper", "robe"] | None = Field(
        None, description="by default `suit` for a man and `jacket` for a woman"
    )
    dress_colour: Cloth = Field("navy", description="also of a cap or turban")
    tie: Cloth | None = Field(None, description="the colour of a tie, beret, scarf or trim; by default that of the background")
    hat: Hat = Field("none", description="the headwear")
