"""The files of a version, checked before any is sent."""

from __future__ import annotations

import hashlib
import io
import json
import math
import mmap
import os
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any, BinaryIO

from . import _onnx, _values
from ._errors import InvalidInput
from ._records import Json

_EXAMPLES = "reference-answers.json"
_LARGEST_EXAMPLES = 16 << 20
_LARGEST = 4 << 30
_BLOCK = 1 << 18


class File:
    """It is read once for its digest and once to be sent, and may be larger than the memory."""

    def __init__(self, name: str, format: str, content: Path | bytes) -> None:
        self.name, self.format, self._content = name, format, content
        digest = hashlib.sha256()
        with self.open() as stream:
            self.size = stream.seek(0, os.SEEK_END)
            if not 0 < self.size <= _LARGEST:
                raise InvalidInput(f"{name} has {self.size} bytes; a file must have from 1 byte to 4 GiB")
            stream.seek(0)
            while block := stream.read(_BLOCK):
                digest.update(block)
        self.digest = digest.hexdigest()

    def open(self) -> BinaryIO:
        if isinstance(self._content, bytes):
            return io.BytesIO(self._content)
        try:
            return self._content.open("rb")
        except OSError as error:
            raise InvalidInput(f"{self._content} cannot be read: {error.strerror}") from None

    def blocks(self) -> Iterator[bytes]:
        left = self.size
        with self.open() as stream:
            while left and (block := stream.read(min(left, _BLOCK))):
                left -= len(block)
                yield block
            if left or stream.read(1):
                raise InvalidInput(f"{self.name} changed while it was sent; register it when it is written")

    def artifact(self) -> Json:
        return {"name": self.name, "format": self.format, "digest": self.digest, "size": self.size}


def of_model(source: object, format: str, schema: Json | None) -> tuple[list[File], Json]:
    """The model's files, and the given schema or else the one that its file declares."""
    content = _content(source)
    name = content.name if isinstance(content, Path) else "model"
    if format.lower() != "onnx":
        if schema is None:
            raise InvalidInput(f"a {format} file does not say what it reads and writes; give schema=")
        return [File(name, format, content)], schema
    model = File(name if name.endswith(".onnx") else "model.onnx", format, content)
    try:
        if isinstance(content, bytes):
            weights, schema = _described(content, schema)
        else:
            with model.open() as stream, mmap.mmap(stream.fileno(), 0, access=mmap.ACCESS_READ) as mapped:
                weights, schema = _described(mapped, schema)
    except _onnx.Malformed:
        raise InvalidInput(
            f"{content if isinstance(content, Path) else 'the content'} is no ONNX model, or only a part of one; export"
            " the model to ONNX, or give format= and schema= if another server runs it"
        ) from None
    return [model, *(File(each, format, _beside(content, each)) for each in weights)], schema


def _content(source: object) -> Path | bytes:
    if isinstance(source, (bytes, bytearray, memoryview)):
        return bytes(source)
    if not isinstance(source, (str, os.PathLike)):
        raise InvalidInput(
            f"a {type(source).__name__} is neither a path nor bytes; export the model to ONNX, and give its file or"
            " its SerializeToString()"
        )
    path = Path(os.path.expanduser(source))
    if not os.path.isfile(path):
        remedy = "; `althing version register` takes a directory" if os.path.isdir(path) else ""
        raise InvalidInput(f"{path.absolute()} is no file{remedy}")
    return path


def _described(data: _onnx.Buffer, schema: Json | None) -> tuple[list[str], Json]:
    model = _onnx.Model(data)
    for each in [*(schema or {}).get("inputs", []), *(schema or {}).get("outputs", [])]:
        if isinstance(each, Mapping) and each.get("datatype") not in ("BF16", *_onnx.DATATYPES.values()):
            known = ", ".join(_onnx.DATATYPES.values())
            raise InvalidInput(f"'{each.get('name')}' has the datatype {each.get('datatype')!r}; write one of {known}")
    return model.weight_files(), schema or model.schema()


def _beside(model: Path | bytes, name: str) -> Path:
    """The maker of a model could name any file of this machine."""
    if isinstance(model, bytes):
        raise InvalidInput(f"the model keeps weights in '{name}'; give the path of its file, with that one beside it")
    folder = model.parent.resolve()
    weights = folder / name
    if not os.path.isfile(weights) or weights != weights.resolve() or folder not in weights.parents or "/." in "/" + name:
        raise InvalidInput(
            f"{model} keeps weights in '{name}', which is missing, hidden, a link or outside its directory; nothing"
            " was sent. If it belongs to the model, copy it beside the model"
        )
    return weights


def of_examples(examples: Mapping[str, Any], schema: Json, format: str = "onnx") -> File:
    if not isinstance(examples, Mapping) or set(examples) != {"inputs", "outputs"}:
        raise InvalidInput('give examples as {"inputs": rows, "outputs": answers}')
    sides = {side: _by_name(side, examples[side], schema) for side in ("inputs", "outputs")}
    missing = [each["name"] for each in schema["inputs"] if each["name"] not in sides["inputs"]]
    if missing:
        raise InvalidInput(f"the examples lack the inputs {missing}; give inputs as a dict, such as dict(data_frame)")
    counts = [(name, len(rows)) for side in sides.values() for name, rows in side.items()]
    if len({count for _, count in counts}) > 1:
        raise InvalidInput(f"the examples have different numbers of rows, {counts}; give one row for each example")
    for each in schema["inputs"]:
        if each.get("datatype") not in ("BOOL", "BYTES"):
            sides["inputs"][each["name"]] = _values.numbers(sides["inputs"][each["name"]])
    data = _values.encode(sides)
    if len(data) > _LARGEST_EXAMPLES:
        raise InvalidInput(f"the examples take {len(data) >> 20} MiB, and agents read 16 MiB; give fewer rows")
    if format.lower() == "onnx":
        sides = json.loads(data)
        _require_fit(sides, schema)
        _require_answers(sides)
    return File(_EXAMPLES, "json", data)


def _require_fit(sides: Json, schema: Json) -> None:
    for side, fault_of in (("inputs", _input_fault), ("outputs", _output_fault)):
        for tensor in schema[side]:
            for number, row in enumerate(sides[side].get(tensor["name"], []), 1):
                values = _flat(row)
                fault = "holds a dict; give its values as a list" if dict in map(type, values) else fault_of(tensor, values)
                if fault:
                    names = [each["name"] for each in schema[side]]
                    raise InvalidInput(f"in example {number}, '{tensor['name']}' {fault}. The model's {side} are {names}")


def _input_fault(tensor: Json, values: list[Any]) -> str | None:
    shape = tensor.get("shape")
    if shape and all(isinstance(n, int) and n > 0 for n in shape[1:]) and len(values) != math.prod(shape[1:]):
        return f"has {len(values)} values, and the model reads {math.prod(shape[1:])}"
    if tensor["datatype"] == "BYTES" and not all(isinstance(each, str) for each in values):
        return "holds something other than a text; fill in missing cells"
    if "INT" in tensor["datatype"] and _has_no_number(values):
        return "lacks a whole number; fill in missing cells"
    return None


def _output_fault(tensor: Json, values: list[Any]) -> str | None:
    """The shapes that files declare for outputs are often wrong."""
    fractions = any(isinstance(each, float) and each % 1 > 0 for each in values)
    if tensor["datatype"] in ("INT64", "BYTES") and len(values) > 1 and fractions:
        return "holds fractions, and the model answers classes there; give outputs as a dict by name"
    return None


def _flat(row: Any) -> list[Any]:
    return [value for each in row for value in _flat(each)] if isinstance(row, list) else [row]


def _require_answers(sides: Json) -> None:
    """Agents do not ask this. NaN for a missing input is a refusal of the request, and no failure."""
    rows = list(zip(zip(*sides["inputs"].values()), zip(*sides["outputs"].values())))
    failing = sum(_has_no_number(answer) and not _has_no_number(question) for question, answer in rows)
    if failing * 100 > len(rows):
        raise InvalidInput(
            f"the answers to {failing} of {len(rows)} examples hold NaN or an infinite number, and callers would get"
            " 500 for them; mask scores with a large number, and export the model again"
        )


def _has_no_number(value: Any) -> bool:
    if isinstance(value, (list, tuple)):
        return any(_has_no_number(each) for each in value)
    return value is None or (isinstance(value, float) and not math.isfinite(value))


def _by_name(side: str, given: Any, schema: Json) -> dict[str, Any]:
    if not all(isinstance(each, Mapping) and "name" in each for each in schema.get(side, [])):
        raise InvalidInput(f"each of the schema's {side} needs a name, a datatype and a shape")
    names = [each["name"] for each in schema.get(side, [])]
    named = given if isinstance(given, Mapping) else dict.fromkeys(names[:1], given)
    if not named or not set(named) <= set(names):
        raise InvalidInput(f"the examples have the {side} {list(named)}, and the model has {names}; use its names")
    tensors = {name: _values.plain(rows) for name, rows in named.items()}
    for name, rows in tensors.items():
        if not isinstance(rows, (list, tuple)) or not rows:
            raise InvalidInput(f"the examples have no rows of '{name}'; give a list or a dense array")
    return tensors
