"""Runs in local mode on the oldest supported Python. ClientPackagesIT starts it."""

import asyncio
import unittest

import baton

TIMEOUT = 60


class CancellationTest(unittest.IsolatedAsyncioTestCase):
    async def test_each_block_of_one_lock_object_is_cancelled_when_its_grant_is_lost(self) -> None:
        lock = baton.lock("schema")
        for _ in range(2):
            with self.assertRaises(baton.Lost):
                async with lock as grant:
                    self.assertFalse(lock.lost.is_set())
                    grant._end(lost=True)
                    await asyncio.sleep(TIMEOUT)

    async def test_a_shutdown_that_coincides_with_the_end_of_the_role_is_not_lost(self) -> None:
        began = asyncio.Event()

        async def work(grant: baton.Grant) -> None:
            grant._end(lost=False)
            try:
                await asyncio.sleep(TIMEOUT)
            finally:
                if not began.is_set():
                    began.set()
                    task.cancel()
                    await asyncio.sleep(0)

        task = asyncio.create_task(baton.async_while_active(work))
        await began.wait()
        await asyncio.wait([task], timeout=TIMEOUT)
        self.assertTrue(task.cancelled())

    async def test_every_kind_of_timeout_ends_what_the_block_has_started(self) -> None:
        with self.assertRaises(asyncio.TimeoutError):
            async with baton.lock("schema") as grant:
                await asyncio.wait_for(asyncio.sleep(TIMEOUT), 0)
        self.assertTrue(grant._started.cancelled)


if __name__ == "__main__":
    unittest.main(verbosity=2)
