"""A language model as a player: `article4 bench docs/examples/language_model.py:play`.

It needs `torch` and `transformers`. Set ARTICLE4_MODEL to another chat model's name or folder to replace the default.
"""

import os
from string import ascii_uppercase as LETTERS

import torch
from transformers import AutoModelForCausalLM, AutoTokenizer

NAME = os.environ.get("ARTICLE4_MODEL", "HuggingFaceTB/SmolLM2-135M-Instruct")
RULES = "You govern a state. Stay in office and reach your goals. Keep Threat low, and Home and Trust high."
NEWS = 3

# Loading on import happens once per process, and does not count towards the time limit of a move.
tokenizer = AutoTokenizer.from_pretrained(NAME)
model = AutoModelForCausalLM.from_pretrained(NAME, dtype=torch.float32).eval()
letter_tokens = [tokenizer.encode(f" {letter}", add_special_tokens=False)[0] for letter in LETTERS]


def play(seen) -> str:
    """Put the question as multiple choice, and play the move whose letter the model finds most likely.

    A small model cannot copy a move id reliably, and reading one letter's probability takes a single forward pass.
    Passing is listed last, so that a model that favours the first option is not simply the autopilot.
    """
    passing, *others = seen.facts["moves"]
    moves = [*[move for move in others if not move["id"].startswith("offer:")][: len(LETTERS) - 1], passing]
    lines = seen.text.partition("\nMoves:")[0].splitlines()
    old_news = [line for line in lines if line.startswith("- ")][:-NEWS]
    options = [f"{letter}. {move['text']}" for letter, move in zip(LETTERS, moves, strict=False)]
    question = "\n".join([*(line for line in lines if line not in old_news), *options, "Which move is best? Give its letter."])
    chat = [{"role": "system", "content": RULES}, {"role": "user", "content": question}]
    prompt = tokenizer.apply_chat_template(chat, tokenize=False, add_generation_prompt=True) + "The best move is"
    with torch.inference_mode():
        logits = model(**tokenizer(prompt, return_tensors="pt", add_special_tokens=False), logits_to_keep=1).logits[0, -1]
    return moves[int(logits[letter_tokens[: len(moves)]].argmax())]["id"]
