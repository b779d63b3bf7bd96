"""A Celery application. Beat and the worker's forked pool also compete for the active role."""

import os
from typing import Any

from celery import Celery, signals
from celery.schedules import crontab

import baton
import work

app = Celery(broker=os.environ["BROKER"])
app.conf.beat_schedule = {
    "report": {"task": "record", "schedule": 2.0, "args": ["job"]},
    "minute": {"task": "record", "schedule": crontab(), "args": ["minute"]},
}


def record(task: Any, kind: str) -> None:
    work.record(kind, task.request.id, task.request.get("baton_due"))
    work.take_lock()


def start(**_: object) -> None:
    baton.while_active(work.consume)


app.task(name="record", bind=True)(record)
signals.beat_init.connect(start)
signals.worker_process_init.connect(start)
