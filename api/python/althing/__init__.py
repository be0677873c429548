"""A client of an Althing cluster. docs/PYTHON.md is its manual; begin with `Client`."""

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
from ._records import RegionPart, Rollback, Rollout, Version

__all__ = [
    "AlreadyExists",
    "AlthingError",
    "Client",
    "Incomplete",
    "InvalidInput",
    "NotFound",
    "NotNow",
    "NotPermitted",
    "OutcomeUnknown",
    "Refused",
    "RegionPart",
    "Rollback",
    "Rollout",
    "RolloutFailed",
    "TimedOut",
    "Unavailable",
    "Unconfirmed",
    "Version",
    "VersionKept",
]
