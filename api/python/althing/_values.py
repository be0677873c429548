"""Python's, NumPy's, pandas' and PyTorch's values as JSON, without importing any of these libraries."""

import json
import os
import re
import warnings
from collections.abc import Mapping
from datetime import date, timedelta
from decimal import Decimal
from enum import Enum
from numbers import Integral, Real
from pathlib import Path
from typing import Any
from uuid import UUID

from ._errors import InvalidInput

# tolist() would make 0.949999988079071 of 0.95, and nanoseconds of a time
_LOSSY = ("float32", "float16", "datetime", "timedelta")
_NUMBER = re.compile(r"[-+]?(\d+\.?\d*|\.\d+)([eE][-+]?\d+)?")


def is_missing(value: Any) -> bool:
    """None, or an empty cell of a table."""
    return value is None or type(value).__name__ in ("NAType", "NaTType") or (isinstance(value, Real) and value != value)


def plain_name(value: Any) -> Any:
    """A name, such as that of a version or a run; warns if YAML or a table has made a number of it."""
    value = value.value if isinstance(value, Enum) else value
    if isinstance(value, Real) and not isinstance(value, Integral) and not is_missing(value):
        words = f"the name {value!s} is a float, which makes 2.1 of 2.10, and 7.0 of 7; give it as text. In pandas, read the column with dtype=str"
        warnings.warn(words, skip_file_prefixes=(str(Path(__file__).parent) + os.sep,))
    return value


def bare(value: Any) -> Any:
    """A mapping whose keys are attributes too, as a dict: it would seem to have the methods of tables and arrays."""
    return dict(value) if isinstance(value, Mapping) and hasattr(type(value), "__getattr__") else value


def plain(value: Any) -> Any:
    """Arrays, series and tables as lists, row by row, and their scalars as Python's."""
    # scikit-learn's encoders have a class, such as numpy.float64, as a parameter
    if isinstance(value, type):
        return value
    value = bare(value)
    if hasattr(value, "tolist"):
        return value.tolist()
    if hasattr(value, "to_numpy"):
        # columns of several kinds of numbers would all become floats, which round large ids
        kinds = {getattr(each, "kind", None) for each in getattr(value, "dtypes", ())}
        return (value.to_numpy(dtype=object) if len(kinds) > 1 and kinds <= set("iuf") else value.to_numpy()).tolist()
    return value


def numbers(rows: Any, whole: bool) -> Any:
    """With booleans as 0 and 1. With `whole`, 1.0 is 1: pandas makes floats of a column that has had a gap."""
    rows = plain(rows)
    if isinstance(rows, (list, tuple)):
        return [each if type(each) is float and not whole else numbers(each, whole) for each in rows]
    return int(rows) if isinstance(rows, bool) or (whole and isinstance(rows, float) and rows.is_integer()) else rows


def booleans(rows: Any) -> Any:
    """With 0.0 and 1.0 as booleans."""
    rows = plain(rows)
    if isinstance(rows, (list, tuple)):
        return [booleans(each) for each in rows]
    return bool(rows) if isinstance(rows, float) and rows in (0, 1) else rows


def encode(value: Any) -> bytes:
    """NaN stays NaN, which examples may hold."""
    try:
        return json.dumps(value, default=_converted, separators=(",", ":")).encode()
    except TypeError as error:
        raise InvalidInput(f"a dict cannot be sent ({error}); in an example, give its values as a list") from None


def without_nan(body: Mapping[str, Any]) -> bytes:
    """A request, in which the registry takes no NaN."""
    data = encode(body)
    for field, value in json.loads(data).items():
        try:
            json.dumps(value, allow_nan=False)
        except ValueError:
            raise InvalidInput(f"{field} has a NaN or Infinity, as from a table's empty cell; give a text, or leave it out") from None
    return data


def urgent_reason(reason: str | bytes | BaseException) -> str:
    """An emergency must not fail for a long traceback, whose beginning and end say most."""
    text = f"{type(reason).__name__}: {reason}" if isinstance(reason, BaseException) else reason
    if isinstance(text, (bytes, bytearray)):
        text = text.decode(errors="replace").strip() or "(no output)"
    if not isinstance(text, str):
        return text
    # the registry counts in UTF-16, and refuses half a surrogate pair
    units = text.encode("utf-8", "backslashreplace").decode().encode("utf-16-le")
    parts = [units[:980], units[-980:]] if len(units) > 2000 else [units]
    return " ... ".join(part.decode("utf-16-le", "ignore") for part in parts)


def _converted(value: Any) -> Any:
    # as databases give ids and amounts
    if isinstance(value, UUID):
        return str(value)
    if isinstance(value, Decimal):
        return int(value) if value.is_finite() and value == int(value) else float(value)
    converted = plain(value)
    if type(converted) is type(value):
        raise InvalidInput(
            f"a {type(value).__name__} cannot be sent; give numbers, texts, lists or dense arrays, without pandas' NA"
        )
    return converted


def texts(values: Mapping[str, Any]) -> dict[str, str]:
    """Metrics and parameters, which the registry keeps as texts."""
    # a Series' own items() turns float32 into Python's floats
    found = {str(name.value if isinstance(name, Enum) else name).strip(): _text(value) for name, value in _by_name(values).items()}
    if "" in found:
        raise InvalidInput("a metric or parameter has no name; give each one a name")
    return found


def _by_name(values: Mapping[str, Any]) -> dict[str, Any]:
    # dict() would take the columns of a Polars table with two rows for pairs
    if hasattr(bare(values), "to_dicts"):
        raise InvalidInput("give a dict in place of the table, such as table.row(0, named=True)")
    if isinstance(values, (list, tuple)) and any(isinstance(each, Mapping) for each in values):
        raise InvalidInput("give one dict in place of the list of dicts")
    return dict(values)


def metrics(values: Mapping[str, Any]) -> dict[str, str]:
    """With an array of one number as that number, since searches compare only numbers."""
    numbers = {name: _single(_builtin(_element(value))) for name, value in _by_name(values).items()}
    found = {name: text.strip() for name, text in texts(numbers).items()}
    others = [name for name, text in found.items() if not _NUMBER.fullmatch(text)]
    if others:
        warnings.warn(f"searches cannot compare the metrics {others}; give one finite number for each", stacklevel=3)
    return found


def _element(value: Any) -> Any:
    """The only cell of a pandas Series or table, in its own precision."""
    shape = value.shape if hasattr(bare(value), "iloc") else None
    return value.iloc[0] if shape == (1,) else value.iloc[0, 0] if shape == (1, 1) else value


def _single(value: Any) -> Any:
    return _single(value[0]) if isinstance(value, (list, tuple)) and len(value) == 1 else value


def _text(value: Any) -> str:
    text = str(_builtin(value))
    # a memory address would make each run's request another one
    return text if isinstance(value, str) else re.sub(r" at 0x[0-9a-fA-F]+", "", text)


def _key(name: Any) -> Any:
    """A set becomes a list, which cannot be a key."""
    built = _builtin(name)
    try:
        hash(built)
    except TypeError:
        return str(built)
    return built


def _builtin(value: Any) -> Any:
    """With Python's own types at every depth, whose texts do not change with a library's release."""
    if isinstance(value, type):
        return value
    if isinstance(value, Enum) and isinstance(value, (str, Real)):
        return value.value
    if isinstance(value, (date, timedelta)):
        return str(value)
    value = bare(value)
    if type(value).__name__ == "matrix":
        value = value.getA()
    dtype = str(getattr(value, "dtype", "")) if hasattr(value, "tolist") else ""
    if getattr(value, "shape", None) == () and dtype.startswith(_LOSSY):
        return float(str(value)) if dtype.startswith("float") else str(value)
    if dtype == "torch.float32" and value.shape == ():
        return float(f"{value.tolist():.7g}") if value.tolist() % 1 else value.tolist()
    labels = list(value.keys()) if dtype and hasattr(value, "keys") else []
    numbered = all(isinstance(label, Real) and label == place for place, label in enumerate(labels))
    if isinstance(value, dict) or (not numbered and len(set(labels)) == len(labels)):
        return {_key(name): _builtin(each) for name, each in dict(value).items()}
    if dtype.startswith(_LOSSY):
        value = list(value.to_numpy() if dtype.startswith("float") and hasattr(value, "to_numpy") else value)
    if isinstance(value, (set, frozenset)):
        value = sorted(value, key=str)
    if type(value) in (list, tuple):
        return type(value)(_builtin(each) for each in value)
    return plain(value)
