"""Labels and business metrics, which go to an agent and not to the registry."""

import math
import warnings
from collections.abc import Iterable
from decimal import Decimal
from typing import Any

from . import _values
from ._cluster import Cluster
from ._errors import InvalidInput, NotPermitted, OutcomeUnknown, Refused, Unavailable
from ._http import NotSent, Unanswered, exchange

_SECONDS = 30
_LARGEST = 16 << 20
# The agent's only 503. A proxy's may come after it has passed the labels on.
_NO_ROOM = "the bodies of other requests"


def send(cluster: Cluster, model: str, labels: Any, agent: str, token: str | None) -> dict[str, int]:
    """Sends them once: an item that names a user could meet that user's next request the second time."""
    cluster.follow()
    url = _address(cluster, agent)
    items = [{"model": model, **item} for item in _items(labels)]
    for item in items:
        if hasattr(_values.bare(item.get("values")), "to_dict"):
            item["values"] = item["values"].to_dict()
    if any(item["model"] != model for item in items):
        raise InvalidInput(f"a label names another model than {model}; drop the column or key 'model'")
    if any("requestId" in item and "unit" in item for item in items):
        raise InvalidInput("a label has both a requestId and a unit; drop the column, level or key 'unit'")
    body = _values.encode({"labels": items})
    if len(body) > _LARGEST:
        raise InvalidInput("these labels take more than the 16 MiB that an agent takes; send fewer at a time")
    bearer = cluster.operations_token(token, cluster.region_at(url))
    headers = {"Content-Type": "application/json", "Authorization": "Bearer " + bearer}
    seconds = _SECONDS + len(items) // 2000
    try:
        answer = exchange("POST", url + "/v1/feedback", headers, body, seconds, cluster.authorities, to_agent=True)
    except NotSent as error:
        raise Unavailable(f"no label was sent to the agent at {url}: {error}; see `althing status`") from None
    except Unanswered as error:
        raise _unknown(url, str(error)) from None
    if answer.status == 202 and (answer.json or not items) and all(type(count) is int for count in answer.json.values()):
        return answer.json
    said = answer.json.get("error")
    guess = "send fewer labels at a time" if answer.status == 413 else "is this the operations port of an agent?"
    why = f"{url} answers HTTP {answer.status}: {said or guess}"
    if answer.status == 503 and str(said).startswith(_NO_ROOM):
        raise Unavailable(f"{why}; no label was taken, try again")
    if answer.status in (408, 429):
        raise Unavailable(f"{url} answers HTTP {answer.status}, as a proxy at its limit does; no label was taken, try again")
    if answer.status >= 500 or answer.status == 202:
        raise _unknown(url, f"HTTP {answer.status}")
    if answer.status in (401, 403):
        remedy = "give the agent's operations token as token=... or in ALTHING_OPERATIONS_TOKEN"
        raise NotPermitted(f"{why}; {remedy}", {"status": answer.status})
    raise Refused(f"{_gaps(items) or why}; no label was taken", {"status": answer.status})


def _gaps(items: list[dict[str, Any]]) -> str:
    """The agent cannot parse a body with NaN, so it names no item."""
    gaps = [(place, item) for place, item in enumerate(items) if not _finite(item)]
    if not gaps:
        return ""
    place, first = gaps[0]
    return (
        f"labels[{place}] ({first.get('requestId', first.get('unit'))}) has NaN or Infinity, as have {len(gaps)} of"
        f" {len(items)} items in all; leave those rows out, as with dropna()"
    )


def _finite(value: Any) -> bool:
    value = _values.plain(value)
    if isinstance(value, (dict, list, tuple)):
        return all(map(_finite, value.values() if isinstance(value, dict) else value))
    return not isinstance(value, (float, Decimal)) or math.isfinite(value)


def _items(labels: Any) -> list[dict[str, Any]]:
    labels = _values.bare(labels)
    index = getattr(labels, "index", None)
    index_name = getattr(index, "name", None)
    names = getattr(index, "names", None) or [index_name]
    levels = [name for name in names if name in ("requestId", "unit")]
    if hasattr(labels, "to_dicts"):
        return list(labels.to_dicts())
    if hasattr(labels, "columns") and hasattr(labels, "to_dict"):
        missing = [] if "requestId" in labels.columns else [name for name in levels if name not in labels.columns]
        kept = missing + (["model"] if "model" in names and "model" not in labels.columns else [])
        rows = list((labels.reset_index(kept) if kept else labels).to_dict("records"))
        if missing and len(kept) < len(names) and len({tuple(row[name] for name in kept) for row in rows}) < len(rows):
            raise InvalidInput(f"several rows of the index {list(names)} have the same {missing[0]}; give one label for each")
        return rows
    if levels and getattr(index, "nlevels", 1) > 1:
        return _items(labels.to_frame("label"))
    if hasattr(labels, "items"):
        if "requestId" in labels or "unit" in labels:
            return [dict(labels.items())]
        if "label" in labels and type(labels) is dict and len(labels) <= 3:
            warnings.warn("'label' is taken for a request's id; a single item needs the key 'requestId' or 'unit'", stacklevel=4)
        if index_name is None and getattr(index, "inferred_type", None) == "integer" and len(labels):
            warnings.warn(
                "the Series' index has no name and may be row numbers, but is taken for the requests' ids;"
                " give frame.set_index('requestId')['label']",
                stacklevel=4,
            )
        by = "unit" if index_name == "unit" else "requestId"
        return [{by: name, "label": label} for name, label in labels.items()]
    if isinstance(labels, Iterable):
        items = list(labels)
        if all(isinstance(item, dict) for item in items):
            return items
    raise InvalidInput('give labels by their requests\' ids, as dict(zip(ids, labels)), or as [{"requestId": ...}]')


def _address(cluster: Cluster, agent: str) -> str:
    if "://" in agent:
        return agent.rstrip("/").removesuffix("/v1/feedback")
    if agent not in cluster.operations:
        hint = f". For an address, write to='http://{agent}'" if ":" in agent else ""
        raise InvalidInput(f"there is no region '{agent}' in {cluster.file}; it has {', '.join(cluster.operations)}{hint}")
    url = cluster.operations[agent]
    if url is None:
        raise InvalidInput(f"{cluster.file} has no `operations` for {agent}; give that port as to='http://HOST:7703'")
    return url


def _unknown(url: str, why: str) -> OutcomeUnknown:
    return OutcomeUnknown(
        f"the labels may have taken effect at {url} ({why}). Items with a requestId can be sent again; they count once"
    )
