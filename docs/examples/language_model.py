"""A language model as a player: `article4 bench docs/examples/language_model.py:Player`.

It needs `torch` and `transformers` 5.27 or later. Set ARTICLE4_MODEL to use another chat model, by name or folder.
"""

import os
from itertools import takewhile
from operator import eq
from string import ascii_uppercase as LETTERS

import torch
from transformers import AutoModelForCausalLM, AutoTokenizer, DynamicCache

NAME = os.environ.get("ARTICLE4_MODEL", "HuggingFaceTB/SmolLM2-135M-Instruct")
RULES = "You govern a state. Stay in office and reach your goals. Keep Threat low, and Home and Chance of help high."

# Loading on import happens once per process, and does not count towards the time limit of a move.
tokenizer = AutoTokenizer.from_pretrained(NAME)
model = AutoModelForCausalLM.from_pretrained(NAME, dtype=torch.float32).eval()
letter_tokens = [tokenizer.encode(f" {letter}", add_special_tokens=False)[0] for letter in LETTERS]


class Player:
    """Answers one card, decision or vote at a time as multiple choice. It neither bargains nor commands in fights.

    A small model cannot copy a move id reliably, and finding the most likely letter takes a single forward pass.
    """

    def __init__(self) -> None:
        """Start a game with nothing read."""
        self.cache, self.tokens = DynamicCache(), []

    def __call__(self, seen) -> str:
        """Return the id of the move that the model prefers."""
        facts = seen.facts
        moves = facts["moves"][1 : len(LETTERS) + 1]  # the first is "pass"
        if not moves:
            return "pass"
        if "cards" in facts:
            card = next(card for card in facts["cards"] if card["id"] == moves[0]["card"])
            matter, moves = card["text"], [move for move in moves if move.get("card") == card["id"]]
        else:
            lines = seen.text.partition("You govern")[2].partition("\nMoves:")[0].splitlines()[1:]
            matter = " ".join(line for line in lines if not line.startswith("Goal"))
            moves = [move for move in moves if move["id"].partition(":")[0] == moves[0]["id"].partition(":")[0]]
        goals = [f"Goal: {goal['condition']}." for goal in facts["goals"] if goal["result"] == "open"]
        meters = ", ".join(f"{name.capitalize()} {level:.0f}" for name, level in facts["meters"].items())
        options = [f"{letter}. {move['text']}" for letter, move in zip(LETTERS, moves, strict=False)]
        chat = [
            {"role": "system", "content": "\n".join([RULES, *goals])},
            {"role": "user", "content": "\n".join([f"{facts['day']}. {meters}.", matter, *options, "Which option is best?"])},
        ]
        prompt = tokenizer.apply_chat_template(chat, tokenize=False, add_generation_prompt=True)
        logits = self.next_logits(prompt + "The best option is option")
        return moves[int(logits[letter_tokens[: len(moves)]].argmax())]["id"]

    @torch.inference_mode()
    def next_logits(self, prompt: str) -> torch.Tensor:
        """Return the logits of the token after a prompt. The part that it shares with the last prompt is not read again."""
        tokens = tokenizer.encode(prompt, add_special_tokens=False)
        shared = sum(takewhile(bool, map(eq, self.tokens, tokens[:-1])))
        if shared < len(self.tokens):
            self.cache.crop(shared - len(self.tokens))
        self.tokens = tokens
        logits = model(torch.tensor([tokens[shared:]]), cache=self.cache, logits_to_keep=1).logits[0, -1]
        if self.cache.get_seq_length() != len(tokens):
            raise RuntimeError("the model ignored the cache; install transformers 5.27 or later")
        return logits
