"""Reads the tensors and the weights' files of a model from its bytes. The numbers are those of onnx.proto."""

import mmap
from collections.abc import Iterator
from pathlib import PurePosixPath

from ._errors import InvalidInput
from ._records import Json

Buffer = bytes | mmap.mmap

DATATYPES = {
    1: "FP32", 2: "UINT8", 3: "INT8", 4: "UINT16", 5: "INT16", 6: "INT32", 7: "INT64",
    8: "BYTES", 9: "BOOL", 10: "FP16", 11: "FP64", 12: "UINT32", 13: "UINT64",
}  # fmt: skip
_VARINT, _BYTES = 0, 2
_FIXED = {1: 8, 5: 4}
# The messages that can name a file of weights, and which of their fields hold which of them.
_SHAPELESS_INPUT = "agents take such an input for a scalar, so export the model with its shape"
_SHAPELESS_OUTPUT = "give schema=, or use `althing version register`, which runs the model"
_PARTS = {
    "model": {7: "graph", 20: "training", 25: "function"},
    "training": {1: "graph", 2: "graph"},
    "graph": {1: "node", 5: "tensor", 15: "sparse"},
    "function": {7: "node", 11: "attribute"},
    "node": {5: "attribute"},
    "attribute": {5: "tensor", 6: "graph", 10: "tensor", 11: "graph", 22: "sparse", 23: "sparse"},
    "sparse": {1: "tensor", 2: "tensor"},
    "tensor": {13: "place"},
}


class Malformed(Exception):
    """The bytes are no ONNX model."""


class _Message:
    """A protobuf message within a buffer. Only what is asked for is read."""

    def __init__(self, data: Buffer, start: int, end: int) -> None:
        self._data, self._start, self._end = data, start, end

    def _varint(self, at: int) -> tuple[int, int]:
        value = 0
        for place in range(at, min(at + 10, self._end)):
            value |= (self._data[place] & 0x7F) << 7 * (place - at)
            if self._data[place] < 0x80:
                return value, place + 1
        raise Malformed

    def _fields(self, number: int) -> Iterator[int | _Message]:
        at = self._start
        while at < self._end:
            tag, at = self._varint(at)
            value: int | _Message = 0
            if tag & 7 == _VARINT:
                value, at = self._varint(at)
            elif tag & 7 == _BYTES:
                length, at = self._varint(at)
                value, at = _Message(self._data, at, at + length), at + length
            elif tag & 7 in _FIXED:
                at += _FIXED[tag & 7]
            else:
                raise Malformed
            if at > self._end or tag >> 3 == 0:
                raise Malformed
            if tag >> 3 == number:
                yield value

    def all(self, number: int) -> list[_Message]:
        return [each for each in self._fields(number) if isinstance(each, _Message)]

    def one(self, number: int) -> _Message:
        return next(iter(self.all(number)), _Message(self._data, 0, 0))

    def number(self, number: int, default: int) -> int:
        return next((each for each in self._fields(number) if isinstance(each, int)), default)

    def count_numbers(self, number: int) -> int:
        """Of a repeated integer field, packed or not."""
        return sum(1 if isinstance(each, int) else sum(b < 0x80 for b in each.raw()) for each in self._fields(number))

    def mentions(self, word: bytes) -> bool:
        return self._data.find(word, self._start, self._end) >= 0

    def raw(self) -> bytes:
        return self._data[self._start : self._end]

    def text(self, number: int) -> str:
        return self.one(number).raw().decode(errors="replace")


class Model:
    """Its methods raise `Malformed`."""

    def __init__(self, data: Buffer) -> None:
        self._model = _Message(data, 0, len(data))
        self._graph = self._model.one(7)
        if not self._graph.all(11) or not self._graph.all(12):
            raise Malformed

    def weight_files(self) -> list[str]:
        names = set()
        unread = [("model", self._model)]
        while unread:
            kind, message = unread.pop()
            if kind == "place":
                if message.text(1) == "location":
                    names.add(PurePosixPath(message.text(2)).as_posix())
            # a forest's attributes have millions of fields
            elif message.mentions(b"location"):
                unread += [(part, each) for number, part in _PARTS[kind].items() for each in message.all(number)]
        return sorted(names)

    def schema(self) -> Json:
        """As the gateway serves the model: with any number of rows, and ZipMap's maps as a table."""
        constants = {weights.text(8) for weights in self._graph.all(5)}
        inputs = [self._tensor(each, _SHAPELESS_INPUT) for each in self._graph.all(11) if each.text(1) not in constants]
        outputs = [self._tensor(each, _SHAPELESS_OUTPUT) for each in self._graph.all(12)]
        batches = {tuple(tensor["shape"][:1]) for tensor in inputs}
        by_rows = len(batches) == 1 and all(tuple(each["shape"][:1]) in {*batches, (-1,)} for each in outputs)
        # some exporters declare one row for an output, and give as many as were asked
        mistaken = [each for each in outputs if (-1,) in batches and -1 not in each["shape"]]
        for tensor in inputs + outputs if by_rows else mistaken:
            if tensor["shape"]:
                tensor["shape"][0] = -1
        return {"inputs": inputs, "outputs": outputs}

    def _tensor(self, value: _Message, if_shapeless: str) -> Json:
        name, kind = value.text(1), value.one(2)
        if kind.one(4).one(1).all(5):
            return {"name": name, "datatype": "FP32", "shape": [-1, self._classes()]}
        datatype = DATATYPES.get(kind.one(1).number(1, 0))
        if datatype is None:
            raise InvalidInput(
                f"the model's '{name}' is no tensor of numbers, booleans or texts, so the gateway cannot serve it;"
                " export the model with such tensors"
            )
        if not kind.one(1).all(2):
            raise InvalidInput(f"the model declares no shape for '{name}'; {if_shapeless}")
        lengths = [dimension.number(1, -1) for dimension in kind.one(1).one(2).all(1)]
        return {"name": name, "datatype": datatype, "shape": [n if 0 < n < 1 << 63 else -1 for n in lengths]}

    def _classes(self) -> int:
        """How many the model's ZipMaps have; -1 unless they agree."""
        maps = [node for node in self._graph.all(1) if node.text(4) == "ZipMap"]
        counts = {sum(len(labels.all(9)) + labels.count_numbers(8) for labels in node.all(5)) for node in maps}
        if 0 in counts:
            raise InvalidInput("the model's ZipMap has no classes; export it with options={'zipmap': False}")
        return counts.pop() if len(counts) == 1 else -1
