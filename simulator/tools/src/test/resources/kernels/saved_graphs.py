"""A seeded property of regente.py: restoring what was saved gives the same graph of objects, or saving is refused.

Prints how many graphs of each kind it has tried. The package must be on the path.
"""

from __future__ import annotations

import collections
import dataclasses
import enum
import json
import random
import sys
from typing import Any, NamedTuple

import regente


class Plain:
    pass


class Slotted(Plain):
    __slots__ = ("slot",)


class Queue(collections.deque[int]):
    """Its items are in no attribute."""


@dataclasses.dataclass(frozen=True)
class Frozen:
    content: Any


@dataclasses.dataclass
class Mutable:
    content: Any


class Pair(NamedTuple):
    left: Any
    right: Any


class Has(enum.Flag):
    VOTED = 1
    LED = 2


CLASSES: dict[str, Any] = {kind.__name__: kind for kind in (Plain, Slotted, Queue, Frozen, Mutable, Pair, Has)}
CONSTANT = Plain()
SCALARS = [None, True, 0, -7, 0.5, "", "true", b"x", Has(0), Has.LED, Has.VOTED | Has.LED]
UNSAVABLE = [len, 1 << 64, Queue([1]), range(2)]


def attributes(draw: random.Random, node: object, savable: bool) -> dict[str, Any]:
    """Returns random attributes. Each new object may refer to all earlier ones, and to those that contain it."""
    made: list[Any] = [node, CONSTANT]

    def key() -> Any:
        identities = [each for each in made if type(each) is Plain]
        odd = [Plain(), draw.choice(identities)] if not savable else []
        return draw.choice([1, 2, "a", (1, "b"), Frozen(3), frozenset({4}), Has(3), *odd])

    def value(depth: int) -> Any:
        if depth == 0 or draw.random() < 0.3:
            return draw.choice(draw.choice([SCALARS, made, UNSAVABLE if not savable and depth > 2 else SCALARS]))
        kind: Any = draw.choice(
            [list, set, dict, collections.OrderedDict, collections.defaultdict, collections.deque, tuple, Pair]
            + [Plain, Slotted, Frozen, Mutable]
        )
        if kind in (tuple, Pair, Frozen):
            left, right = value(depth - 1), value(depth - 1)
            made.append((left, right) if kind is tuple else Pair(left, right) if kind is Pair else Frozen(left))
            return made[-1]
        new: Any = Mutable(None) if kind is Mutable else kind()
        made.append(new)
        for name in ["content", "slot"][: draw.randrange(3)]:
            if isinstance(new, dict):
                new[key()] = value(depth - 1)
            elif kind is set:
                new.add(key())
            elif kind in (list, collections.deque):
                new.append(value(depth - 1))
            else:
                setattr(new, name, value(depth - 1))
        return new

    return {name: value(draw.randrange(5)) for name in draw.sample("abcd", 3)}


def canonical(encoded: Any) -> Any:
    """Does to a state what Regente does: sorts fields and sets, and removes duplicates from sets."""
    if isinstance(encoded, list):
        return [canonical(item) for item in encoded]
    if not isinstance(encoded, dict):
        return encoded
    if "$set" in encoded:
        return {"$set": [json.loads(text) for text in sorted({json.dumps(x) for x in canonical(encoded["$set"])})]}
    return {name: canonical(encoded[name]) for name in sorted(encoded)}


def shape(value: Any, numbers: dict[int, int], sets: list[Any]) -> Any:
    """Describes a graph without the package: a mutable object gets a number where it is first met."""
    if isinstance(value, (tuple, Frozen)):
        parts = value if isinstance(value, tuple) else [value.content]
        return [type(value).__name__, *(shape(part, numbers, sets) for part in parts)]
    if not isinstance(value, (list, set, dict, collections.deque, Plain, Mutable, regente.Node)):
        return repr(value)
    if id(value) in numbers:
        return numbers[id(value)]
    numbers[id(value)] = len(numbers)
    if isinstance(value, set):
        sets.append(value)
        return "set"
    if isinstance(value, (Plain, Mutable)):
        content: Any = [*sorted(vars(value).items()), getattr(value, "slot", "no slot")]
    else:
        content = value.items() if isinstance(value, dict) else value
    return [type(value).__name__, *(shape(part, numbers, sets) for part in content)]


def whole_shape(state: dict[str, Any], node: object) -> Any:
    numbers = {id(node): 0, id(CONSTANT): 1}
    sets: list[Any] = []
    outside = [(name, shape(state[name], numbers, sets)) for name in sorted(state)]
    return outside, [sorted(repr(shape(item, dict(numbers), [])) for item in each) for each in sets]


def check(seed: int) -> str:
    """Checks one graph, and returns its kind."""
    node, other = regente.Node(), regente.Node()
    savable = seed % 2 == 0
    before = attributes(random.Random(seed), node, savable)
    expected = whole_shape(before, node)
    saved = canonical(regente._Graph(CLASSES, [node, CONSTANT]).save(before))
    assert whole_shape(before, node) == expected, f"seed {seed}: saving has changed the node"
    if "not saved" in saved:
        assert not savable, f"seed {seed}: {saved['not saved']} is refused"
        return "refused"
    codec = regente._Codec(CLASSES)
    after = regente._Graph(CLASSES, [other, CONSTANT]).restore(codec.read(json.dumps(saved)))
    assert whole_shape(after, other) == expected, f"seed {seed}: {saved} comes back as another graph"
    again = canonical(regente._Graph(CLASSES, [other, CONSTANT]).save(after))
    assert again == saved, f"seed {seed}: equal graphs are saved differently"
    if "shared object" in json.dumps(saved):
        return "shared"
    as_messages = canonical({name: codec.encode(value) for name, value in before.items()})
    assert saved == as_messages, f"seed {seed}: a tree is saved in another form than in recorded runs"
    return "trees"


print(json.dumps(collections.Counter(check(seed) for seed in range(int(sys.argv[1])))))
