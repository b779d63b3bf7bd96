"""A Celery beat scheduler that sends each due task from only one member of a Baton group.

    baton run jobs --api -- celery -A tasks beat --scheduler baton_celery:Scheduler

Install the package baton-client, or copy this file and baton.py. Beat runs on every member.
Baton's record of each job replaces the schedule file, which would be stale after a failover.
"""

from contextlib import suppress
from typing import Any

from celery import beat, schedules

import baton


class Scheduler(beat.Scheduler):  # type: ignore[misc]  # Celery has no type hints.
    """Claims a job with the name of the entry, and adds the header `baton_due` to the task."""

    def apply_async(
        self, entry: Any, producer: Any = None, advance: bool = True, **kwargs: Any
    ) -> Any:
        claim = _claim(entry)
        entry = self.reserve(entry) if advance else entry
        with suppress(baton.Refused), claim as run:
            headers = {**entry.options.get("headers", {}), "baton_due": f"{run.due:%FT%T.%fZ}"}
            options = {**entry.options, "headers": headers}
            sent = self.Entry(**dict(entry, options=options))
            return super().apply_async(sent, producer, advance=False, **kwargs)
        return None


def _claim(entry: Any) -> baton.Grant:
    """Derives a due time that does not depend on when this process was started."""
    schedule = entry.schedule
    if isinstance(schedule, schedules.crontab):
        last_run, delta, _ = schedule.remaining_delta(entry.last_run_at)
        return baton.once(entry.name, due=last_run + delta)
    if isinstance(schedule, schedules.schedule):
        return baton.once(entry.name, every=schedule.seconds)
    raise TypeError(f"{entry.name}: Baton supports only crontab and interval schedules")
