"""A client of an Althing cluster. docs/reference/python.md is its manual; begin with `Client`."""

from ._client import Client
from ._errors import (
    AlreadyExists,
    AlthingError,
    Incomplete,
    InvalidInput,
    NotFound,
    NotNow,
    NotPermitted,
    OutcomeUnknown,
    Refused,
    RolloutFailed,
    TimedOut,
    Unavailable,
    Unconfirmed,
    VersionKept,
)
from ._records import Alarm, Model, RegionPart, Rollback, Rollout, Serving, Version

__all__ = [
    "Alarm",
    "AlreadyExists",
    "AlthingError",
    "Client",
    "Incomplete",
    "InvalidInput",
    "Model",
    "NotFound",
    "NotNow",
    "NotPermitted",
    "OutcomeUnknown",
    "Refused",
    "RegionPart",
    "Rollback",
    "Rollout",
    "RolloutFailed",
    "Serving",
    "TimedOut",
    "Unavailable",
    "Unconfirmed",
    "Version",
    "VersionKept",
]
