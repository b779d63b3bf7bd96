"""Runs fenced transactions with one driver. FenceProgram.java describes the commands."""

import functools
import os
import re
import sys
from collections.abc import Mapping
from contextlib import nullcontext, suppress
from typing import Any
from urllib.parse import urlsplit

import baton

DRIVER = sys.argv[1]


def connect(url: str) -> Any:
    if DRIVER == "django":
        return connect_django(url)
    if DRIVER == "sqlalchemy":
        from sqlalchemy import NullPool, create_engine

        return create_engine(url.replace(":", "+psycopg2:", 1), poolclass=NullPool).connect()
    if DRIVER == "psycopg3":
        import psycopg

        return psycopg.connect(url, row_factory=psycopg.rows.dict_row, prepare_threshold=None)
    import psycopg2.extras

    connection = psycopg2.connect(url, cursor_factory=psycopg2.extras.RealDictCursor)
    connection.autocommit = DRIVER == "psycopg2_autocommit"
    return connection


def connect_django(url: str) -> Any:
    import django
    from django.conf import settings
    from django.db import connection

    if not settings.configured:
        settings.configure(DATABASES={"default": {"ENGINE": "django.db.backends.postgresql"}})
        django.setup()
    parts = urlsplit(url)
    connection.settings_dict.update(
        NAME="postgres", USER=parts.username, HOST=parts.hostname, PORT=parts.port
    )
    return connection


@functools.cache
def ledger_model() -> Any:
    if DRIVER == "django":
        from django.db import models

        meta = type("Meta", (), {"app_label": "tests", "db_table": "ledger"})
        epoch = models.BigIntegerField(primary_key=True)
        return type("Entry", (models.Model,), {"__module__": "", "Meta": meta, "epoch": epoch})
    from sqlalchemy import BigInteger, Column, orm

    columns = {"__tablename__": "ledger", "epoch": Column(BigInteger, primary_key=True)}
    return type("Entry", (orm.declarative_base(),), columns)


def insert_with_model(connection: Any, epoch: int) -> None:
    if DRIVER == "django":
        ledger_model().objects.create(epoch=epoch)
        return
    from sqlalchemy.orm import Session

    with Session(connection) as session, session.begin():
        session.add(ledger_model()(epoch=epoch))


def execute(connection: Any, sql: str) -> object:
    insert = re.fullmatch(r"INSERT INTO ledger VALUES \((\d+)\)", sql)
    if insert and DRIVER in ("django", "sqlalchemy"):
        insert_with_model(connection, int(insert[1]))
        return None
    if DRIVER == "sqlalchemy":
        result = connection.exec_driver_sql(sql)
        return result.scalar() if result.returns_rows else None
    block: Any = nullcontext()
    if DRIVER == "django":
        from django.db import transaction

        block = transaction.atomic(savepoint=False)  # Model.delete() does the same.
    with block, connection.cursor() as cursor:
        cursor.execute(sql)
        row = cursor.fetchone() if cursor.description else None
    return next(iter(row.values() if isinstance(row, Mapping) else row or [None]))


def perform(connection: Any, step: str) -> object:
    if step == "pause":
        print("paused", flush=True)
        return sys.stdin.readline().strip()
    if step == "throw":
        raise ValueError("thrown")
    if step in ("commit()", "rollback()"):
        return getattr(connection, step.removesuffix("()"))()
    if step.startswith("try "):
        with suppress(Exception):
            perform(connection, step.removeprefix("try "))
        return None
    return execute(connection, step)


def run(connection: Any, mode: str, steps: list[str]) -> object:
    if mode == "plain":
        value = perform(connection, steps[0])
        connection.commit()
        return value
    if mode == "nested":
        with baton.fence(connection, baton.from_environment()):
            return run(connection, "fenced", steps)
    with baton.fence(connection, baton.from_environment()):
        return [perform(connection, step) for step in steps][-1]


def serve() -> None:
    connection: Any = None
    connected = ""
    for line in sys.stdin:
        mode, url, resource, epoch, member, *steps = line.rstrip("\n").split("\t")
        os.environ.update(BATON_RESOURCE=resource, BATON_EPOCH=epoch, BATON_MEMBER=member)
        if url != connected:
            if connection:
                connection.close()
            connection, connected = connect(url), url
        try:
            print("ok", run(connection, mode, steps), flush=True)
        except Exception as error:
            code = error.code if isinstance(error, baton.Error) else "error"
            assert isinstance(error, baton.Fenced) == (code == "fenced")
            print(code, *str(error).split(), flush=True)


def pay(connection: Any, grant: baton.Grant | baton.Token) -> None:
    with baton.fence(connection, grant):
        connection.execute("INSERT INTO ledger VALUES (%s)", [grant.epoch])


if len(sys.argv) == 2:
    serve()
elif "BATON_SOCKET" in os.environ:
    for request in (baton.active(slot=1), baton.lock("ledger"), baton.once(DRIVER, every=3600)):
        with request as held:
            pay(connect(sys.argv[2]), held)
else:
    pay(connect(sys.argv[2]), baton.from_environment())
