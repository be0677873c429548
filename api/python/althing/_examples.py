"""A version's examples, checked as far as that is possible without running its model."""

import json
import math
import sys
import warnings
from collections.abc import Mapping
from typing import Any

from . import _values
from ._errors import InvalidInput
from ._files import File
from ._records import Json

_EXAMPLES = "reference-answers.json"
_LARGEST_EXAMPLES = 16 << 20
_MANY_EXAMPLES = 5_000
_LARGEST = {"FP16": 65504.0, "FP32": 3.4028235e38}


def as_file(examples: Mapping[str, Any], schema: Json, own: Json | None) -> File:
    """`own` is what an ONNX file declares, and None for other formats. If `schema` is that, the examples correct it."""
    if not isinstance(examples, Mapping) or set(examples) - {"tolerance", "batch"} != {"inputs", "outputs"}:
        raise InvalidInput('give examples as {"inputs": rows, "outputs": answers}, and "tolerance" or "batch" if needed')
    if own is not None and any(not each["shape"] for each in own.get("inputs", [])):
        raise InvalidInput("a model with a scalar input cannot have examples; leave them out, or export that input with one value for each row")
    sides = {side: _by_name(side, examples[side], schema) for side in ("inputs", "outputs")}
    missing = [each["name"] for each in schema["inputs"] if each["name"] not in sides["inputs"]]
    if missing:
        raise InvalidInput(f"the examples lack the inputs {missing}; give inputs as a dict, such as dict(data_frame)")
    counts = [(name, len(rows)) for side in sides.values() for name, rows in side.items()]
    if len({count for _, count in counts}) > 1:
        raise InvalidInput(f"the examples have different numbers of rows, {counts}; give one row for each example")
    for each in schema["inputs"]:
        name, datatype = each["name"], str(each.get("datatype"))
        if datatype == "BOOL":
            sides["inputs"][name] = _values.booleans(sides["inputs"][name])
        elif datatype != "BYTES":
            sides["inputs"][name] = _values.numbers(sides["inputs"][name], "INT" in datatype)
    data = _values.encode(sides | _settings(examples))
    if len(data) > _LARGEST_EXAMPLES:
        raise InvalidInput("the examples take more than the 16 MiB that agents read; give fewer rows")
    if counts and counts[0][1] > _MANY_EXAMPLES:
        warnings.warn(
            f"each region compares all {counts[0][1]} examples before it serves the version, and after each restart of its agent."
            " That can take minutes; a few hundred rows are enough",
            stacklevel=3,
        )
    if own is not None:
        written = json.loads(data)
        sides = {side: written[side] for side in sides}
        _require_fit(sides, schema)
        _require_answers(sides)
        for output in schema["outputs"]:
            seen = {tuple(_lengths(row)) for row in sides["outputs"].get(output["name"], [])}
            if len(seen) == 1:
                _settle_width(output, seen.pop(), schema, own)
    return File(_EXAMPLES, "json", data)


def _settings(examples: Mapping[str, Any]) -> dict[str, Any]:
    tolerance, batch = examples.get("tolerance", 0), examples.get("batch", 1)
    if not isinstance(tolerance, int | float) or isinstance(tolerance, bool) or not 0 <= tolerance < math.inf:
        raise InvalidInput(f"the examples' tolerance must be a number from 0 on, not {tolerance!r}")
    if type(batch) is not int or not 0 < batch < 2**31:
        raise InvalidInput(f"the examples' batch must be a whole number from 1 on, not {batch!r}")
    return {name: examples[name] for name in ("tolerance", "batch") if name in examples}


def _require_fit(sides: Json, schema: Json) -> None:
    for side, fault_of in (("inputs", _input_fault), ("outputs", _output_fault)):
        for tensor in schema[side]:
            for number, row in enumerate(sides[side].get(tensor["name"], []), 1):
                values = _flat(row)
                fault = "holds a dict; give its values as a list" if dict in map(type, values) else fault_of(tensor, row, values)
                if fault:
                    names = [each["name"] for each in schema[side]]
                    raise InvalidInput(f"in example {number}, '{tensor['name']}' {fault}. The model's {side} are {names}")


def _input_fault(tensor: Json, row: Any, values: list[Any]) -> str | None:
    wanted, lengths, datatype = list(tensor["shape"][1:]), _lengths(row), tensor["datatype"]
    if not values:
        return "is empty; leave that example out"
    if _ragged(row):
        return "has lists of different lengths"
    sent = lengths + [1] * (len(wanted) - len(lengths))
    if len(sent) != len(wanted) or any(length not in (-1, given) for length, given in zip(wanted, sent)):
        return f"has the shape {lengths}, and the model reads {wanted}"
    if datatype == "BYTES":
        kind, wrong = "text", [each for each in values if not isinstance(each, str)]
    elif datatype == "BOOL":
        kind, wrong = "boolean", [each for each in values if each not in (False, True)]
    elif "INT" in datatype:
        count = 1 << int(datatype.partition("INT")[2])
        held = range(count) if datatype.startswith("U") else range(-count // 2, count // 2)
        kind, wrong = f"whole number of {datatype}", [each for each in values if type(each) is not int or each not in held]
    else:
        largest = _LARGEST.get(datatype, sys.float_info.max)
        given = [each for each in values if each is not None]
        kind, wrong = f"number of {datatype}", [each for each in given if isinstance(each, str) or abs(each) > largest]
    return f"holds {wrong[0]!r}, which is no {kind}; convert it, or fill in a missing cell" if wrong else None


def _output_fault(tensor: Json, row: Any, values: list[Any]) -> str | None:
    """The shapes that files declare for outputs are often wrong."""
    fractions = any(isinstance(each, float) and 0.001 < each % 1 < 0.999 for each in values)
    if tensor["datatype"] in ("INT64", "BYTES") and fractions:
        return "holds fractions, and the model answers classes there; give predict(X), or a dict by name with all columns"
    if "INT" in tensor["datatype"] and any(isinstance(each, str) and not each.lstrip("-").isdigit() for each in values):
        return "holds a text, and the model answers numbers there; give the classes as it was trained on them"
    return None


def _settle_width(output: Json, lengths: tuple[int, ...], schema: Json, own: Json) -> None:
    """Regions refuse a wrong number of dimensions. The file's wrong width stays, since the served version has it too."""
    name, told = output["name"], list(output["shape"][1:])
    words = f"'{name}' has the shape {output['shape']}, and the examples have rows of {math.prod(lengths)}"
    if output["shape"][:1] != [-1]:
        # after squeeze(), an output has no dimension of rows
        if schema is own and not output["shape"] and all(each["shape"][:1] == [-1] for each in schema["inputs"]):
            output["shape"] = [-1, *(length for length in lengths if length > 1)]
            return
        batches = {length for each in schema["inputs"] for length in each["shape"][:1]}
        if any(math.prod(output["shape"]) == batch * math.prod(lengths) for batch in batches):
            return
    if -1 in told:
        if any(-1 in each["shape"][1:] for each in schema["inputs"]):
            return
    elif math.prod(lengths) == math.prod(told):
        return
    elif schema is own and len(lengths) > len(told):
        output["shape"] = [-1, *lengths]
        if output["datatype"] not in ("INT64", "BYTES"):
            warnings.warn(f"{words}, so it is registered as {output['shape']}. If it is flat, give schema=", stacklevel=4)
        else:
            warnings.warn(f"{words}. Unless the model gives several classes for a row, the rollout will fail; give predict(X)", stacklevel=4)
        return
    elif any(each["name"] == name and each["shape"][1:] != told for each in own.get("outputs", [])):
        raise InvalidInput(f"{words}; give the true width in schema=")
    warnings.warn(
        f"{words}. If they lack columns of the answer, the rollout will fail. If the file declares a wrong width, a later"
        " version with another width is not refused; see docs/guides/onnx.md",
        stacklevel=4,
    )


def _lengths(row: Any) -> list[int]:
    return [len(row), *_lengths(row[0])] if isinstance(row, list) and row else []


def _ragged(row: Any) -> bool:
    return isinstance(row, list) and (len({tuple(_lengths(each)) for each in row}) > 1 or any(map(_ragged, row)))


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
    if not names:
        raise InvalidInput(f"the schema has no {side}; a schema= replaces the file's whole schema, so it needs inputs and outputs")
    columns = list(given.columns) if hasattr(_values.bare(given), "columns") else []
    # the table of an only tensor X may have the columns X, Y and Z
    several = len(names) > 1 and (side == "inputs" or any(column in names for column in columns))
    if columns and (several or columns == names):
        given = {column: given[column] for column in columns}
    named = given if isinstance(given, Mapping) else dict.fromkeys(names[:1], given)
    if not named or not set(named) <= set(names):
        raise InvalidInput(f"the examples have the {side} {list(named)}, and the model has {names}; use its names")
    tensors = {name: _values.plain(rows) for name, rows in named.items()}
    for name, rows in tensors.items():
        if not isinstance(rows, (list, tuple)) or not rows:
            raise InvalidInput(f"the examples have no rows of '{name}'; give a list or a dense array")
    return tensors
