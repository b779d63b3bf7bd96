import asyncio

import baton


async def work(grant: baton.Grant) -> None:
    print("active under epoch", grant.epoch, flush=True)
    await asyncio.Event().wait()


asyncio.run(baton.async_while_active(work))
