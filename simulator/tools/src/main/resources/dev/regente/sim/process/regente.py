"""Write a node of a distributed algorithm, and let Regente simulate it or run it over TCP.

Extend `Node`, keep its state in attributes of `self`, and send dataclasses as messages. Times are whole nanoseconds.
This file needs Python 3.9 or later and nothing else. Regente always runs its own copy: yours is for your editor.
"""

from __future__ import annotations

import _thread
import builtins
import collections
import contextlib
import dataclasses
import enum
import functools
import io
import json
import math
import os
import re
import signal
import sys
import time
import types
from collections.abc import Callable, Iterator, Mapping
from typing import Any, NoReturn

__all__ = ["MILLISECOND", "SECOND", "Node", "Sale"]

MILLISECOND = 1_000_000
SECOND = 1_000_000_000


@dataclasses.dataclass(frozen=True)
class Sale:
    """A client's request to record the sale with this id; see `Node.on_request`."""

    id: str


class _Given:
    """An attribute of a node that only Regente sets."""

    def __set_name__(self, owner: type, name: str) -> None:
        self.name = name

    def __get__(self, node: Node | None, owner: type) -> Any:
        return self if node is None else getattr(node._regente, self.name)

    def __set__(self, node: Node, value: object) -> None:
        how = "call self.lead() or self.follow(node)" if self.name == "leader" else "give yours another name"
        raise AttributeError(f"self.{self.name} is set by Regente: {how}")


def _given() -> Any:
    return _Given()


class Node:
    """One node: a deterministic state machine. Regente calls one `on_...` method for each event.

    Set the first state in `__init__(self)`. A crash loses all of it but what `persist` wrote. State, messages and
    records may contain None, bool, int (64 bits), float, str, bytes, list, tuple, set, dict, the types of
    `collections`, and the dataclasses, enums and other classes of your files. Attributes may hold anything else, such
    as a logger, but then the node cannot be searched.
    """

    __slots__ = ("__dict__", "_regente")
    _regente: _Host

    id: int = _given()
    """The number of this node."""
    nodes: tuple[int, ...] = _given()
    """All nodes, this one too, in the order of the ring."""
    others: tuple[int, ...] = _given()
    """All nodes but this one."""
    neighbours: tuple[int, ...] = _given()
    """The nodes to which this one has a link: all others, unless the scenario has a graph."""
    successor: int = _given()
    """The next node on the ring; this node itself if it is alone."""
    starts: bool = _given()
    """Whether this node starts an election when it starts."""
    restarted: bool = _given()
    """Whether this node has run before."""
    timeout: int = _given()
    """How long to wait for an answer that a running node sends at once."""
    heartbeat: int = _given()
    """The time between two heartbeats; 0 if the scenario has none."""
    settings: Mapping[str, str] = _given()
    """The entries of `cluster.settings` in the scenario."""
    now: int = _given()
    """The time on this node's clock. Only differences have a meaning."""
    leader: int | None = _given()
    """The node that this one follows, which is itself after `lead`; None if there is none."""

    # --- events

    def on_start(self) -> None:
        """The node has started, for the first time or after a crash."""

    def on_message(self, sender: int, message: Any) -> None:
        """A message has arrived."""
        raise NotImplementedError(f"{type(self).__name__} has no method on_message(self, sender, message)")

    def on_timer(self, name: str) -> None:
        """The timer with this name has run out."""
        raise NotImplementedError(f"{type(self).__name__} has no method on_timer(self, name)")

    def on_durable(self, ticket: int) -> None:
        """The write with this ticket is on disk, and so are all earlier writes to the same store."""

    def on_persist_failed(self, ticket: int, reason: str) -> None:
        """The write with this ticket has failed; it may be on disk or not."""

    def on_link_up(self, peer: int) -> None:
        """A connection with this node was opened."""

    def on_link_down(self, peer: int) -> None:
        """The connection with this node was closed. With a perfect failure detector: the node has crashed."""

    def on_request(self, request: Any) -> None:
        """A client asks something of this node, such as a `Sale`."""

    # --- effects

    def send(self, to: int, message: object) -> None:
        """Sends a copy of the message to another node. It may be lost, late, repeated or overtaken."""
        host = self._regente
        if _node(to) == host.id:
            raise ValueError(f"node {to} sends a message to itself")
        if isinstance(message, type):
            raise TypeError(f"send an object, not a class: {message.__name__}()")
        host.do({"type": "send", "to": to, "message": host.server.encode(message)})

    def send_to_others(self, message: object) -> None:
        """Sends the message to all other nodes."""
        for node in self.others:
            self.send(node, message)

    def start_timer(self, name: str, at_least: float, at_most: float | None = None) -> None:
        """Starts or restarts a timer. It runs out once: after `at_least`, or at a random time up to `at_most`."""
        most = at_least if at_most is None else at_most
        if most < at_least:
            raise ValueError(f"the timer {name} has an empty range, from {at_least} to {at_most}")
        if 0 < most < _SHORTEST_LIKELY_TIMER:
            advice = "times are nanoseconds; multiply seconds by regente.SECOND, or use self.timeout"
            self._regente.server.warn_here(f"a timer of {most} ns runs out at once: {advice}")
        self._regente.do({"type": "start-timer", "timer": _text(name), "atLeast": int(at_least), "atMost": int(most)})

    def stop_timer(self, name: str) -> None:
        """Stops a timer; does nothing if it does not run."""
        self._regente.do({"type": "stop-timer", "timer": _text(name)})

    def persist(self, store: str, record: object) -> int:
        """Begins to append a record to a store on disk. Returns the ticket that `on_durable` gets when it is done."""
        host = self._regente
        return host.ask({"type": "persist", "store": _text(store), "record": host.server.encode(record)})

    def restored(self, store: str) -> list[Any]:
        """Returns the records that were in this store when the node started, oldest first. Only in `on_start`."""
        stores = self._regente.stores
        if stores is None:
            raise RuntimeError("call self.restored() in on_start, and keep what you need")
        return list(stores.get(store, ()))

    def choose(self, label: str, n: int) -> int:
        """Returns a number from 0 to n - 1: a random one, which the seed determines. A search tries all."""
        if type(n) is not int or n < 1:
            raise ValueError(f"there is no choice among {n!r}")
        return self._regente.ask({"type": "choose", "label": _text(label), "n": n})

    def lead(self, term: int = 0) -> None:
        """Makes this node the leader in this term. Does nothing if it is that already."""
        host = self._regente
        if host.led_term != term:
            self._step_down()
            host.leader, host.led_term = host.id, term
            self.publish("Elected", token=term)
            self.publish("LeaderChanged", leader=host.id, term=term, hearsay=False, reason="elected")

    def follow(self, leader: int | None) -> None:
        """Makes this node follow another one, or none. A leader steps down."""
        host = self._regente
        if leader != host.leader:
            self._step_down()
            host.leader = None if leader is None else _node(leader)
            reason = "none" if leader is None else "told"
            self.publish("LeaderChanged", leader=leader, term=0, hearsay=False, reason=reason)

    def _step_down(self) -> None:
        host = self._regente
        if host.led_term is not None:
            self.publish("Revoked", token=host.led_term, reason="SUPERSEDED")
            host.led_term = None

    def lead_until(self, term: int, until: float) -> None:
        """Publishes that the lease of this leader ends when `self.now` reaches `until`."""
        self.publish("LeadUntil", token=term, untilNanos=int(until))

    def suspect(self, peer: int) -> None:
        """Publishes that this node believes the other one to have crashed."""
        self.publish("Suspected", peer=_node(peer), reason="silent")

    def trust(self, peer: int) -> None:
        """Publishes that a suspected node was heard again."""
        self.publish("Trusted", peer=_node(peer))

    def record(self, sale_id: str) -> None:
        """Publishes that this node has recorded a committed sale, which acknowledges it to the client."""
        self.publish("Recorded", id=_text(sale_id))

    def publish(self, notice: str, /, **fields: object) -> None:
        """Publishes any notice of the kernel protocol, such as `publish("Measured", name="rounds", value=3)`."""
        host = self._regente
        encoded = {name: host.server.encode(value) for name, value in fields.items()}
        host.do({"type": "publish", "notice": {"$type": notice, **encoded}})


# Nothing below is meant for a node's code. It speaks the kernel protocol, and watches for what breaks a replay.

_VERSION = 1
_MAX_SECONDS = 2
_MAX_EFFECTS = 10_000
_MAX_PRINTED_LINES = 100
_MAX_TEXT = 500
_MAX_MEMORY = 1 << 30
_MAX_DEPTH = 46  # of an attribute in JSON: the protocol allows 48 levels
_MAX_WARNINGS = 10
_SHORTEST_LIKELY_TIMER = 10_000
_OLDEST_PYTHON = (3, 9)


class _Broken(BaseException):
    """A rule for nodes is broken. Not an `Exception`, so that `except Exception` does not hide it."""


class _Endless(BaseException):
    """A handler has used up its processor time or its effects. The arguments, if any, are the places of its calls."""


def _node(value: object) -> int:
    if type(value) is not int or value < 1:
        raise TypeError(f"{value!r} is not the number of a node")
    return value


def _text(value: object) -> str:
    if not isinstance(value, str):
        raise TypeError(f"{value!r} is not a str")
    return value


def _repeatable(text: str) -> str:
    """Shortens a text, and removes the memory addresses of objects, which differ from run to run."""
    return re.sub(r" at 0x[0-9A-Fa-f]+", "", text[: 2 * _MAX_TEXT])[:_MAX_TEXT]


# --- values

_CONTAINERS: dict[str, Any] = {
    kind.__name__: kind
    for kind in (frozenset, collections.deque, collections.Counter, collections.OrderedDict, collections.defaultdict)
}
_FACTORIES: dict[str, Any] = {kind.__name__: kind for kind in (int, float, bool, str, list, set, dict)} | _CONTAINERS

_MUTABLE = frozenset({list, set, dict, *_CONTAINERS.values()} - {frozenset})
_SCALARS = frozenset({int, str, bool, float, bytes, type(None)})

# With their spaces, these are the name of no class and of no attribute.
_REFERENCE = "shared object"
_SHARED = "shared objects"
_NOT_SAVED = "not saved"


class _Reference:
    """Stands for a shared object while a state is restored."""

    def __init__(self, number: int) -> None:
        self.number = number


@functools.cache
def _slots(kind: type) -> list[str] | None:
    """Returns the names of the slots of a class; None if its objects have content that is in no attribute."""
    if issubclass(kind, Node):
        return None
    try:
        object.__new__(kind)
    except TypeError:  # it extends a built-in type
        return None
    members = [member for base in kind.__mro__ for member in vars(base).items()]
    return [name for name, member in members if isinstance(member, types.MemberDescriptorType)]


class _Codec:
    """Converts values to the JSON forms of the protocol and back. Creates no objects but those of known classes."""

    def __init__(self, classes: dict[str, Any]) -> None:
        self.classes = classes
        self.unknown: str | None = None
        self.read = json.JSONDecoder(object_hook=self._object).decode

    def encode(self, value: Any) -> Any:
        kind = type(value)
        if kind is int:
            if not -(1 << 63) <= value < 1 << 63:
                raise OverflowError("a number does not fit into 64 bits")
            return value
        if kind is str or kind is bool or value is None:
            return value
        if kind is list:
            return [self.encode(item) for item in value]
        if kind is tuple:
            return {"$tuple": [self.encode(item) for item in value]}
        if kind is set:
            return {"$set": [self.encode(item) for item in value]}
        if kind is dict:  # not as a JSON object, whose fields are sorted: the order of a dict is part of the state
            return {"$map": [[self.encode(key), self.encode(item)] for key, item in value.items()]}
        if kind is float:
            return value if math.isfinite(value) else {"$float": json.dumps(value)}
        if kind is bytes:
            return {"$bytes": value.hex()}
        encoded = {"$type": kind.__name__}
        for name, field in sorted(self._fields(value, kind).items()):
            encoded[name] = self.encode(field)
        return encoded

    def _fields(self, value: Any, kind: Any) -> dict[str, Any]:
        name = kind.__name__
        if self.classes.get(name) is kind:
            if isinstance(value, enum.Enum):
                # a combination of flags has no name of its own
                return {"name": value.name} if value.name in type(value).__members__ else {"value": value.value}
            if isinstance(value, tuple) and hasattr(value, "_fields"):
                return dict(zip(value._fields, value))
            slots = _slots(kind)
            if slots is not None:
                filled = {slot: getattr(value, slot) for slot in slots if hasattr(value, slot)}
                return {**getattr(value, "__dict__", {}), **filled}
        elif _CONTAINERS.get(name) is kind:
            if kind is frozenset:
                return {"items": set(value)}
            if kind is collections.deque:
                return {"items": list(value), "maxlen": value.maxlen}
            if kind is not collections.defaultdict:
                return {"items": dict(value)}
            factory = getattr(value.default_factory, "__name__", "")
            if self.classes.get(factory, _FACTORIES.get(factory)) is value.default_factory:
                return {"items": dict(value), "factory": factory}
            raise TypeError("a defaultdict with a function cannot be saved or sent: use a type, or dict.get")
        raise TypeError(
            f"a {name} cannot be saved or sent: use numbers, texts, lists, sets, dicts, and dataclasses that have"
            " unique names and stand outside of functions"
        )

    def _object(self, fields: dict[str, Any]) -> Any:
        name = fields.pop("$type", None)
        if name is not None:
            return self._typed(name, fields)
        if len(fields) == 1:
            ((tag, content),) = fields.items()
            if tag in _TAGS:
                return _TAGS[tag](content)
        return fields

    def _typed(self, name: str, fields: dict[str, Any]) -> Any:
        kind = self.classes.get(name)
        if kind is None:
            if name == "deque":
                return collections.deque(fields["items"], fields["maxlen"])
            if name == "defaultdict":
                factory = self.classes.get(fields["factory"], _FACTORIES.get(fields["factory"]))
                return collections.defaultdict(factory, fields["items"])
            if name in _CONTAINERS:
                return _CONTAINERS[name](fields["items"])
            if name == _REFERENCE:
                return _Reference(fields["number"])
            self.unknown = name
            return None
        if issubclass(kind, enum.Enum):
            return kind[fields["name"]] if "name" in fields else kind(fields["value"])
        if issubclass(kind, tuple):
            return kind(**fields)
        value = object.__new__(kind)
        for field, content in fields.items():
            object.__setattr__(value, field, content)
        return value


_TAGS: dict[str, Callable[[Any], Any]] = {
    "$int": int,
    "$float": float,
    "$bytes": bytes.fromhex,
    "$tuple": tuple,
    "$set": set,
    "$map": dict,
}


class _Graph(_Codec):
    """Saves or restores the attributes of one node, once. Unlike a message, they keep what they share.

    An object that is reached twice stands in a table, and has its number in both places. Numbers below 0 are those of
    the node itself and of the objects in global variables, which are not copied.
    """

    def __init__(self, classes: dict[str, Any], fixed: list[Any]) -> None:
        self.classes, self.fixed = classes, fixed
        self.numbers = {id(value): -1 - index for index, value in enumerate(fixed)}
        self.attribute = ""
        self.seen: dict[int, tuple[str, Any]] = {}  # with the attribute in which each was found first
        self.again: set[int] = set()
        self.sets: list[tuple[str, set[Any], list[Any]]] = []
        self.unsaved: set[str] = set()

    def _has_identity(self, value: Any) -> bool:
        kind = type(value)
        if self.classes.get(kind.__name__) is not kind or isinstance(value, (enum.Enum, tuple)):
            return kind in _MUTABLE
        options = vars(kind).get("__dataclass_params__")
        return not (options and options.frozen and options.eq)

    def encode(self, value: Any) -> Any:
        if type(value) in _SCALARS:
            return super().encode(value)
        if id(value) in self.numbers:
            return {"$type": _REFERENCE, "number": self.numbers[id(value)]}
        if self._has_identity(value):
            if id(value) in self.seen:
                self.again.add(id(value))
                return None
            self.seen[id(value)] = (self.attribute, value)
        return self._content(value)

    def _content(self, value: Any) -> Any:
        if type(value) is not set:
            return super().encode(value)
        items: list[Any] = []
        self.sets.append((self.attribute, value, items))  # last, so that their order decides no number
        return {"$set": items}

    def attempt(self, attribute: str, encode: Callable[[Any], Any], value: Any) -> Any:
        """Encodes a part of an attribute, or notes that the attribute cannot be saved."""
        self.attribute = attribute
        try:
            return encode(value)
        except (TypeError, OverflowError, RecursionError):
            self.unsaved.add(attribute)
            return None

    def _fill_sets(self) -> None:
        while self.sets:
            attribute, values, items = self.sets.pop()
            items += [self.attempt(attribute, self.encode, value) for value in values]

    def save(self, attributes: Mapping[str, Any]) -> dict[str, Any]:
        """Returns the state. Attributes that would not come back as they are stand in it by their names only."""
        state = {name: self.attempt(name, self.encode, attributes[name]) for name in sorted(attributes)}
        shared = list(self.seen.items())
        self._fill_sets()
        table = [found for key, found in shared if key in self.again]
        self.unsaved.update(self.seen[key][0] for key in self.again.difference(dict(shared)))
        if table and not self.unsaved:
            self.numbers.update({id(value): number for number, (_, value) in enumerate(table)})
            self.seen.clear()
            state = {name: self.attempt(name, self.encode, value) for name, value in attributes.items()}
            state[_SHARED] = [self.attempt(name, self._content, value) for name, value in table]
            self._fill_sets()
            self.unsaved.update(name for (name, _), item in zip(table, state[_SHARED]) if not _fits(item, 2))
        self.unsaved.update(name for name in attributes if not _fits(state[name], 1))
        if not self.unsaved:
            return state
        rest = _Graph(self.classes, self.fixed).save({k: v for k, v in attributes.items() if k not in self.unsaved})
        return {**rest, _NOT_SAVED: sorted([*rest.get(_NOT_SAVED, ()), *(f"self.{name}" for name in self.unsaved)])}

    def restore(self, state: dict[str, Any]) -> dict[str, Any]:
        """Returns the attributes of a state that the codec has read."""
        if _NOT_SAVED in state:
            raise _Broken(f"{', '.join(state[_NOT_SAVED])} cannot be saved")
        table = state.pop(_SHARED, [])
        objects = [*table, *reversed(self.fixed)]
        for value in sorted(table, key=lambda each: type(each) in _MUTABLE):  # keys are complete before their dicts
            self._link(value, objects)
        return {name: self._link(value, objects) for name, value in state.items()}

    def _link(self, value: Any, objects: list[Any]) -> Any:
        """Puts the objects in the place of the references within a value."""
        kind = type(value)
        if kind in _SCALARS or isinstance(value, enum.Enum):
            return value
        if kind is _Reference:
            return objects[value.number]
        if isinstance(value, dict):
            pairs = [(self._link(key, objects), self._link(item, objects)) for key, item in value.items()]
            value.clear()
            for key, item in pairs:
                value[key] = item
        elif isinstance(value, (tuple, frozenset)):
            items = [self._link(item, objects) for item in value]
            return tuple.__new__(kind, items) if isinstance(value, tuple) else frozenset(items)
        elif kind in _MUTABLE:
            items = [self._link(item, objects) for item in value]
            value.clear()
            (value.update if kind is set else value.extend)(items)
        else:
            for name, field in self._fields(value, kind).items():
                object.__setattr__(value, name, self._link(field, objects))
        return value


def _compares_identity(value: object) -> bool:
    return not any("__eq__" in vars(kind) for kind in type(value).__mro__[:-1])


def _fits(encoded: Any, depth: int) -> bool:
    """Whether the protocol keeps a value: it limits the depth, and takes items of a set that look alike for one."""
    if type(encoded) is dict:
        items = [item for item in encoded.get("$set", ()) if type(item) is dict]
        if items and len({json.dumps(item, sort_keys=True) for item in items}) < len(items):
            return False
        encoded = list(encoded.values())
    return type(encoded) is not list or (depth <= _MAX_DEPTH and all(_fits(item, depth + 1) for item in encoded))


# --- the files of a node

_CLOCK = "use self.now, or a timer"
_CHANCE = "use self.choose(label, n), or the range of a timer"
_ALONE = "a handler runs alone and to its end: no threads and no processes"
_MACHINE = "use self.send for messages, and self.persist for what must last"
_FORBIDDEN_MODULES = {
    **dict.fromkeys(("time", "datetime"), _CLOCK),
    **dict.fromkeys(("random", "secrets", "uuid"), _CHANCE),
    **dict.fromkeys(("threading", "_thread", "asyncio", "concurrent", "multiprocessing", "subprocess"), _ALONE),
    **dict.fromkeys(("os", "pathlib", "shutil", "tempfile", "socket", "http", "urllib", "signal"), _MACHINE),
}
_FORBIDDEN_FUNCTIONS = {
    "open": _MACHINE,
    "input": _MACHINE,
    "id": "the number of this node is self.id",
    "breakpoint": "use print",
}


class _Forbidden:
    """Takes the place of a module or function that would make runs differ. Only its use is an error."""

    def __init__(self, name: str, advice: str) -> None:
        self._name, self._advice = name, advice

    def __getattr__(self, name: str) -> _Forbidden:
        if name.startswith("__"):
            raise AttributeError(name)
        return _Forbidden(f"{self._name}.{name}", self._advice)

    def __call__(self, *arguments: object, **named: object) -> NoReturn:
        raise _Broken(f"uses {self._name}; {self._advice}")

    __getitem__ = __enter__ = __call__


class _Discarded(io.TextIOBase):
    def write(self, text: str) -> int:
        return len(text)


@functools.cache
def _tolerate_log_files() -> None:
    """Discards a log whose file cannot be opened: a grader has neither the student's directories nor their rights."""
    import logging

    handler: Any = logging.FileHandler
    open_file = handler._open

    def open_or_discard(self: object) -> object:
        try:
            return open_file(self)
        except OSError:
            return _Discarded()

    handler._open = open_or_discard


class _Program:
    """The loaded files of a node, with a copy of all data that its nodes would share."""

    def __init__(self, sources: dict[str, str], kernel: str) -> None:
        self.sources = sources
        self.modules: dict[str, types.ModuleType] = {}
        self.builtins = {**vars(builtins), "__import__": self._import}
        self.builtins.update({name: _Forbidden(name, advice) for name, advice in _FORBIDDEN_FUNCTIONS.items()})
        self.classes: dict[str, Any] = {"Sale": Sale}
        self.namespaces: list[tuple[str, Mapping[str, Any], dict[str, Any]]] = []
        self.mutables: list[tuple[str, Any, str]] = []
        main = next(iter(sources))
        self._load(main)
        for module in self.modules.values():
            self._remember("", vars(module))
        self.kernel = self._kernel(main, kernel)
        graph = _Graph(self.classes, [])
        for name, value, _ in self.mutables:
            graph.attempt(name, graph.encode, value)
        # a copy of these would not equal them, as in `self.role == FOLLOWER`
        self.constants = [value for _, value in graph.seen.values() if _compares_identity(value)]

    def _load(self, file: str) -> types.ModuleType:
        name = file[: -len(".py")]
        if name not in self.modules:
            module = self.modules[name] = sys.modules[name] = types.ModuleType(name)
            vars(module).update(__builtins__=self.builtins, __file__=file)
            exec(compile(self.sources[file], file, "exec", dont_inherit=True), vars(module))
        return self.modules[name]

    def _import(self, name: str, *arguments: Any, **named: Any) -> Any:
        top = name.partition(".")[0]
        if f"{name}.py" in self.sources:
            return self._load(f"{name}.py")
        if top in _FORBIDDEN_MODULES:
            return _Forbidden(top, _FORBIDDEN_MODULES[top])
        if top == "logging":
            _tolerate_log_files()
        return builtins.__import__(name, *arguments, **named)

    def _is_own(self, value: object) -> bool:
        return getattr(value, "__module__", None) in self.modules

    def _remember(self, prefix: str, namespace: Mapping[str, Any]) -> None:
        self.namespaces.append((prefix, namespace, dict(namespace)))
        for name, value in list(namespace.items()):
            if isinstance(value, type):
                if self._is_own(value) and self.classes.get(value.__name__) is not value:
                    self.classes[value.__name__] = value
                    if not issubclass(value, enum.Enum):
                        self._remember(f"{value.__name__}.", vars(value))
            elif isinstance(value, types.FunctionType):
                for default in (*(value.__defaults__ or ()), *(value.__kwdefaults__ or {}).values()):
                    self._watch(f"a default argument of {prefix}{name}", default)
            elif not name.startswith("__"):
                self._watch(prefix + name, value)

    def _watch(self, name: str, value: object) -> None:
        mutable = isinstance(value, (list, set, dict, bytearray, collections.deque, Iterator))
        if mutable or (self._is_own(type(value)) and not isinstance(value, enum.Enum)):
            self.mutables.append((name, value, self._content(value)))

    @staticmethod
    def _content(value: object) -> str:
        return repr((value, getattr(value, "__dict__", None)))

    def changed(self) -> str | None:
        """Returns the name of a global or class attribute that has changed since the files were loaded."""
        for prefix, namespace, before in self.namespaces:
            if namespace != before:
                for name, value in namespace.items():
                    if not name.startswith(("__", "_abc_")) and before.get(name, before) is not value:
                        return prefix + name
                before.update(namespace)  # Python's own entries, such as that of the module copy
        for name, value, content in self.mutables:
            if self._content(value) != content:
                return name
        return None

    def _kernel(self, main: str, wanted: str) -> type[Node]:
        own = [kind for kind in self.classes.values() if issubclass(kind, Node) and f"{kind.__module__}.py" == main]
        if wanted:
            found = [kind for kind in own if kind.__name__ == wanted]
        else:
            found = [kind for kind in own if not any(kind in other.__mro__[1:] for other in own)]
        if len(found) != 1:
            raise _Broken(f"{main} needs one class {wanted + ' ' if wanted else ''}that extends regente.Node")
        kernel: type[Node] = found[0]
        if any(vars(kind).get("__slots__") for kind in kernel.__mro__ if kind is not Node):
            raise _Broken(f"{kernel.__name__} has __slots__, which are not saved: remove them")
        return kernel


def _describe(error: BaseException, sources: dict[str, str]) -> str:
    """Returns one line with the error and its place in the files of the node."""
    places = []
    trace = error.__traceback__
    while trace is not None:
        if trace.tb_frame.f_code.co_filename in sources:
            places.append((trace.tb_frame.f_code.co_filename, trace.tb_lineno or 0))
        trace = trace.tb_next
    if isinstance(error, (_Endless, MemoryError)):
        seen = error.args if isinstance(error, _Endless) else ()
        what, places = "an endless loop: the handler does not return", _loop(list(seen) or places, sources)
    elif isinstance(error, SyntaxError) and error.filename in sources:
        what = f"{type(error).__name__} in Python {sys.version_info[0]}.{sys.version_info[1]}: {error.msg}"
        places = [(error.filename, error.lineno or 0)]
    else:
        what = str(error) if isinstance(error, _Broken) else f"{type(error).__name__}: {error}"
    return _repeatable("{}, line {}: {}".format(*places[-1], what) if places else what)


def _loop(places: list[tuple[str, int]], sources: dict[str, str]) -> list[tuple[str, int]]:
    """Returns the first line of the outermost loop, which does not depend on the moment of the interruption."""
    import ast  # here, because it is rarely needed and takes time to load

    for kind in (ast.While, ast.For, ast.FunctionDef):
        for file, line in places:
            for part in ast.walk(ast.parse(sources[file])):
                if isinstance(part, kind) and part.lineno <= line <= (part.end_lineno or 0):
                    return [(file, part.lineno)]
    return places[:1]


def _places(frame: types.FrameType | None, sources: dict[str, str]) -> list[tuple[str, int]]:
    """Returns the calls of the running handler in the files of the node, the outermost first."""
    places = []
    while frame is not None and frame.f_code is not _Server.serve.__code__:
        if frame.f_code.co_filename in sources:
            places.append((frame.f_code.co_filename, frame.f_lineno or frame.f_code.co_firstlineno))
        frame = frame.f_back
    return places[::-1]


def _definition(name: str, sources: dict[str, str]) -> str:
    """Returns the place, as the start of a message, where a name such as `seen` or `Ring.votes` is defined."""
    import ast

    *owner, last = name.split()[-1].split(".")
    for file, text in sources.items():
        tree = ast.parse(text)
        classes = [part for part in ast.walk(tree) if isinstance(part, ast.ClassDef) and [part.name] == owner]
        for scope in classes if owner else [tree]:
            for part in ast.walk(scope):  # breadth first: a definition comes before the local variables of methods
                if isinstance(part, ast.Name) and part.id == last and isinstance(part.ctx, ast.Store):
                    return f"{file}, line {part.lineno}: "
                if isinstance(part, ast.FunctionDef) and part.name == last:
                    return f"{file}, line {part.lineno}: "
    return ""


# --- warnings

# The handlers by their other spellings and by their names in Java, in lower case and without "on" and underscores.
_MEANT_HANDLERS = {
    **dict.fromkeys(("start", "started", "begin"), "on_start"),
    **dict.fromkeys(("message", "received"), "on_message"),
    **dict.fromkeys(("timer", "timerfired"), "on_timer"),
    **dict.fromkeys(("request", "asked"), "on_request"),
    "durable": "on_durable",
    "persistfailed": "on_persist_failed",
    "linkup": "on_link_up",
    "linkdown": "on_link_down",
}


def _uncalled_methods(kernel: type[Node], sources: dict[str, str]) -> Iterator[str]:
    """Yields a warning for each method that looks like one of Regente's, and that nothing calls."""
    for name in dir(kernel):
        code = getattr(getattr(kernel, name, None), "__code__", None)
        if code is None or code.co_filename not in sources or hasattr(Node, name):
            continue
        if any(re.search(rf"\.{name}\b", text) for text in sources.values()):
            continue
        word = name.lower().replace("_", "").removeprefix("on")
        meant = _MEANT_HANDLERS.get(word)
        place = f"{code.co_filename}, line {code.co_firstlineno}"
        if meant is not None and getattr(kernel, meant) is getattr(Node, meant):
            yield f"{place}: Regente never calls {name}: name it {meant}"
        elif word in ("fields", "save", "restore", "savemore", "restoremore"):
            yield f"{place}: Regente never calls {name}: it saves the attributes of self"


def _newer_syntax(sources: dict[str, str]) -> Iterator[str]:
    """Yields a warning for each file that this Python reads, and the oldest one that may grade it does not."""
    import ast

    for file, text in sources.items():
        try:
            ast.parse(text, feature_version=_OLDEST_PYTHON)
            line = _newer_f_string(text)
        except SyntaxError as error:
            line = error.lineno or 1
        if line:
            oldest = "{}.{}".format(*_OLDEST_PYTHON)
            yield f"{file}, line {line}: Python {oldest} lacks this syntax, and a grader with it would give no points"


def _newer_f_string(text: str) -> int:
    """Returns the line of an f-string with its own quotes, a backslash or a line break in braces; 0 if none has."""
    import tokenize

    quotes: list[str] = []
    for token in tokenize.generate_tokens(io.StringIO(text).readline):
        kind = tokenize.tok_name[token.type]  # before Python 3.12, an f-string is one token
        if kind == "FSTRING_END":
            quotes.pop()
            continue
        outer = quotes[:-1] if kind == "FSTRING_MIDDLE" else quotes
        if any(quote in token.string or "\\" in token.string or (kind == "NL" and len(quote) == 1) for quote in outer):
            return token.start[0]
        if kind == "FSTRING_START":
            quotes.append(token.string.lstrip("fFrR"))
    return 0


# --- the protocol


class _Host:
    """What Regente knows of one node."""

    def __init__(self, server: _Server, setting: dict[str, Any]) -> None:
        self.server = server
        self.id: int = setting["self"]
        self.nodes = tuple(setting["nodes"])
        self.others = tuple(node for node in self.nodes if node != self.id)
        self.neighbours = tuple(setting["neighbours"])
        self.successor = self.nodes[(self.nodes.index(self.id) + 1) % len(self.nodes)]
        self.starts, self.restarted = setting["starts"], setting["restarted"]
        self.timeout, self.heartbeat = setting["timeout"], setting["heartbeat"]
        self.settings = types.MappingProxyType(setting["settings"])
        self.initial_leader: int | None = setting["initialLeader"]
        self.now = 0
        self.leader: int | None = None
        self.led_term: int | None = None
        self.stores: dict[str, list[Any]] | None = None
        self.printed_by_init: list[dict[str, Any]] = []
        self.effects_left = -1  # below 0 outside of a handler

    def do(self, effect: dict[str, Any]) -> None:
        if self.effects_left < 0:
            raise RuntimeError("a node cannot act in __init__: do this in on_start")
        if self.effects_left == 0:
            raise _Endless
        self.effects_left -= 1
        self.server.effects.append(effect)

    def ask(self, effect: dict[str, Any]) -> int:
        self.do(effect)
        return self.server.ask()


class _Printed(io.TextIOBase):
    """Turns what a node prints into effects of the current event."""

    def __init__(self, server: _Server) -> None:
        self.server = server
        self.rest = ""
        self.lines = 0

    def write(self, text: str) -> int:
        *lines, rest = (self.rest + text).split("\n")
        self.rest = rest[:_MAX_TEXT]
        for line in lines[: max(0, _MAX_PRINTED_LINES - self.lines)]:
            self.server.effects.append({"type": "print", "text": _repeatable(line)})
        self.lines += len(lines)
        return len(text)

    def finish(self) -> None:
        if self.rest:
            self.write("\n")
        self.lines = 0


_HANDLERS = {
    "received": ("on_message", ("from", "message")),
    "timer": ("on_timer", ("timer",)),
    "durable": ("on_durable", ("ticket",)),
    "persist-failed": ("on_persist_failed", ("ticket", "reason")),
    "link-up": ("on_link_up", ("peer",)),
    "link-down": ("on_link_down", ("peer",)),
    "asked": ("on_request", ("ask",)),
}


class _Server:
    """Hosts all nodes, and answers one request after the other."""

    program: _Program

    def __init__(self, sources: dict[str, str], kernel: str, graded: bool) -> None:
        self.sources, self.kernel, self.graded = sources, kernel, graded
        self.requests = sys.stdin.buffer
        self.replies = os.fdopen(os.dup(1), "wb")
        os.dup2(2, 1)  # nothing that writes to standard output reaches the protocol
        self.printed = _Printed(self)
        vars(sys).update(stdin=io.StringIO(), stdout=self.printed, stderr=self.printed)
        self.dumps = json.JSONEncoder(separators=(",", ":"), check_circular=False).encode
        self.codec = _Codec({})
        self.encode = self.codec.encode
        self.nodes: dict[int, Node] = {}
        self.effects: list[dict[str, Any]] = []
        self.request = 0
        self.overdue = -1
        self.busy = False
        self.endless: _Endless | None = None
        self.warnings: list[str] = []
        self.warnings_sent = 0

    def serve(self) -> NoReturn:
        signal.signal(signal.SIGINT, self._interrupted)  # Ctrl-C ends Regente, and that ends the input
        with contextlib.suppress(BrokenPipeError):
            for line in self.requests:
                self.request += 1
                self.endless = None
                try:
                    self.busy = True
                    reply = self._handle(line)
                    self.busy = False
                    if self.endless is not None:
                        raise self.endless  # the handler has caught it
                except BaseException as error:
                    self.busy = False
                    reply = self._failed(self.endless or error)
                self.printed.finish()
                self._write(reply)
        os._exit(0)

    def warn(self, text: str) -> None:
        if text not in self.warnings and len(self.warnings) < _MAX_WARNINGS:
            self.warnings.append(text)

    def warn_here(self, text: str) -> None:
        """Warns with the line of the node that runs now."""
        for file, line in _places(sys._getframe(), self.sources)[-1:]:
            self.warn(f"{file}, line {line}: {text}")

    def watch(self) -> None:
        """Interrupts a handler that has used too much processor time. Time on a breakpoint does not count."""
        seen, since = -1, 0.0
        while True:
            time.sleep(0.1)
            if not self.busy or self.request != seen:
                seen, since = self.request, time.process_time()
            elif time.process_time() - since > _MAX_SECONDS:
                self.overdue = seen
                _thread.interrupt_main()

    def _interrupted(self, number: int, frame: types.FrameType | None) -> None:
        if not self.busy or self.overdue != self.request:
            return
        if self.endless is None:
            self.endless = _Endless(*_places(frame, self.sources))
            raise self.endless
        # A bare `except:` has kept the loop running. Nothing can end it, so never return to it.
        self.busy = False
        sys.setrecursionlimit(sys.getrecursionlimit() + len(self.endless.args) + 10)
        with contextlib.suppress(BrokenPipeError):
            self._write(self._failed(self.endless))
        self.serve()

    def _write(self, reply: dict[str, Any]) -> None:
        if len(self.warnings) > self.warnings_sent:
            reply["warnings"], self.warnings_sent = self.warnings[self.warnings_sent :], len(self.warnings)
        reply["effects"], self.effects = self.effects, []
        self.replies.write(self.dumps(reply).encode() + b"\n")
        self.replies.flush()

    def ask(self) -> int:
        self.busy = False
        self._write({})
        answer: int = self.codec.read(self.requests.readline().decode())["answer"]
        self.busy = True
        return answer

    def _load(self) -> None:
        self.program = _Program(self.sources, self.kernel)
        self.codec.classes = self.program.classes

    def _failed(self, error: BaseException) -> dict[str, Any]:
        reply = {"error": _describe(error, self.sources)}
        if hasattr(self, "program") and self.program.changed():
            self._load()  # so that later runs do not depend on this one
        if isinstance(error, (_Endless, MemoryError)):
            self.printed.finish()
            self.effects.clear()  # their number depends on the speed of the machine
        return reply

    def _handle(self, line: bytes) -> dict[str, Any]:
        self.codec.unknown = None
        request = self.codec.read(line.decode())
        kind = request["type"]
        if self.codec.unknown is not None:
            if kind != "received":
                raise _Broken(f"there is no class {self.codec.unknown}")
            self.effects.append({"type": "explain", "key": "unknown-message", "details": {"type": self.codec.unknown}})
        elif kind in _HANDLERS or kind == "started":
            self._event(self.nodes[request["kernel"]], kind, request)
        elif kind == "save":
            return {"state": self._save(self.nodes[request["kernel"]])}
        elif kind == "restore":
            self._restore(request["kernel"], request["state"])
        elif kind == "create":
            self._create(request["kernel"], _Host(self, request["setting"]))
        elif kind == "forget":
            for number in request["kernels"]:
                self.nodes.pop(number, None)
        elif kind == "hello":
            self._load()
            for warning in _uncalled_methods(self.program.kernel, self.sources):
                self.warn(warning)
            for warning in _newer_syntax(self.sources) if self.graded else ():
                self.warn(warning)
            return {"version": _VERSION}
        return {}

    def _new(self, number: int, host: _Host) -> Node:
        node = self.nodes[number] = object.__new__(self.program.kernel)
        node._regente = host
        return node

    def _create(self, number: int, host: _Host) -> None:
        self.program.kernel.__init__(self._new(number, host))
        self._refuse_shared_state()
        self.printed.finish()
        host.printed_by_init, self.effects = self.effects, []

    def _event(self, node: Node, kind: str, request: dict[str, Any]) -> None:
        host = node._regente
        host.now = request["now"]
        host.effects_left = _MAX_EFFECTS + len(host.nodes)
        if kind == "started":
            self._start(node, request["restored"])
        else:
            method, names = _HANDLERS[kind]
            getattr(node, method)(*[request[name] for name in names])
        self._refuse_shared_state()

    def _start(self, node: Node, stores: dict[str, list[Any]]) -> None:
        host = node._regente
        self.effects += host.printed_by_init
        if host.initial_leader == host.id:
            node.lead()
        else:
            node.follow(host.initial_leader)
        host.stores = stores
        node.on_start()
        host.stores = None

    def _refuse_shared_state(self) -> None:
        name = self.program.changed()
        if name is not None:
            advice = "make it an attribute of self in __init__"
            place = _definition(name, self.sources)
            raise _Broken(f"{place}shared state: {name} has changed, and all nodes share it: {advice}")

    def _save(self, node: Node) -> dict[str, Any]:
        host = node._regente
        state = self._graph(node).save(vars(node))
        for name in state.get(_NOT_SAVED, ()):
            advice = "keep a logger in a global variable, and the name of a method instead of the method"
            self.warn(f"{name} cannot be saved. That matters only in a search, which refuses the class: {advice}")
        return {"leader": host.leader, "led term": host.led_term, **state}  # no attribute has these names

    def _graph(self, node: Node) -> _Graph:
        return _Graph(self.codec.classes, [node, *self.program.constants])

    def _restore(self, number: int, state: dict[str, Any]) -> None:
        host = self.nodes[number]._regente
        host.leader, host.led_term, host.stores = state.pop("leader"), state.pop("led term"), None
        node = self._new(number, host)
        vars(node).update(self._graph(node).restore(state))


def _serve(sources: dict[str, str], kernel: str, confined: bool) -> None:
    """Runs until standard input ends. The first of the sources has the node's class, whose name may be empty."""
    server = _Server(sources, kernel, confined)
    _thread.start_new_thread(server.watch, ())
    if confined and sys.platform == "linux":
        import resource

        for limit, most in ((resource.RLIMIT_AS, _MAX_MEMORY), (resource.RLIMIT_NPROC, 0), (resource.RLIMIT_CORE, 0)):
            with contextlib.suppress(ValueError):  # it is lower already
                resource.setrlimit(limit, (most, most))
    server.serve()
