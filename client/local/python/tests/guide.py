"""The snippets of docs/guides/other-languages.md, which test_baton.py runs."""

import asyncio
from contextlib import suppress

import baton

calls: list[object] = []
migrate = send_report = calls.append


async def serve(grant: baton.Grant) -> None:
    calls.append(grant.epoch)


def lock_and_job() -> None:
    with baton.lock("schema", wait=60) as grant:
        migrate(grant.epoch)

    with suppress(baton.Refused), baton.once("report", every=3600) as run:
        send_report(run.due)


def start_role() -> asyncio.Task[None]:
    task = asyncio.create_task(baton.async_while_active(serve))
    return task
