"""The snippets of docs/guides/other-languages.md, which test_baton.py runs."""

from contextlib import suppress

import baton

calls: list[object] = []
process_batch = migrate = send_report = calls.append


async def serve(epoch: int) -> None:
    calls.append(epoch)


def consume(grant: baton.Grant) -> None:
    while not grant.ending.wait(1):
        process_batch(grant.epoch)


def lock_and_job() -> None:
    with baton.lock("schema", wait=60) as grant:
        migrate(grant.epoch)

    with suppress(baton.Refused), baton.once("report", every=3600) as run:
        send_report(run.due)


async def role() -> None:
    async with baton.active() as grant:
        await serve(grant.epoch)
