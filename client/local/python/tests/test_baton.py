"""Runs as the command of the only member of a group. LocalClientsIT starts it."""

import asyncio
import os
import signal
import subprocess
import sys
import threading
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, suppress
from datetime import UTC, datetime
from unittest import mock

import baton
import guide

TIMEOUT = 60


def python(code: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        [sys.executable, "-c", code], capture_output=True, text=True, timeout=TIMEOUT, check=False
    )


def revoke(name: str) -> None:
    """Has LocalClientsIT release the lock as an operator."""
    print(f"revoke {name}", flush=True)


def now() -> datetime:
    return datetime.now(UTC).replace(microsecond=0)


class BlockingTest(unittest.TestCase):
    def test_the_role_is_exclusive_unless_it_is_shared(self) -> None:
        with baton.active() as grant, self.assertRaises(baton.Refused), baton.active(wait=0):
            pass
        self.assertEqual(grant.slot, 0)
        with baton.active(shared=True) as one, baton.active(shared=True, wait=TIMEOUT) as other:
            self.assertEqual(one.epoch, other.epoch)

    def test_a_busy_lock_is_refused(self) -> None:
        with baton.lock("py/a+b") as first:
            with self.assertRaises(baton.Refused) as refusal, baton.lock("py/a+b", wait=0):
                pass
            self.assertEqual(refusal.exception.code, "lock-busy")
        with baton.lock("py/a+b") as second:
            self.assertGreater(second.epoch, first.epoch)

    def test_threads_share_one_lock_object(self) -> None:
        lock, epochs = baton.lock("py-shared", wait=TIMEOUT), list[int]()

        def hold(_: int) -> None:
            with lock as grant:
                self.assertEqual((lock.epoch, lock.lost.is_set()), (grant.epoch, False))
                epochs.append(grant.epoch)

        with ThreadPoolExecutor(3) as pool:
            list(pool.map(hold, range(9)))
        self.assertEqual((len(epochs), epochs), (9, sorted(set(epochs))))

    def test_a_worker_releases_a_lock_object_that_its_parent_has_created(self) -> None:
        result = python(
            "import baton, os\n"
            "lock = baton.lock('py-preload')\n"
            "if os.fork(): os._exit(os.waitstatus_to_exitcode(os.wait()[1]))\n"
            "with lock: pass\n"
            "with baton.lock('py-preload', wait=0): pass"
        )
        self.assertEqual(result.returncode, 0, result.stderr)

    def test_a_due_time_runs_once(self) -> None:
        due = now()
        with baton.once("py-succeeds", due=due) as run:
            self.assertEqual((run.due, run.attempt), (due, 1))
        with self.assertRaises(baton.Refused), baton.once("py-succeeds", due=due):
            pass

    def test_an_exception_fails_the_run(self) -> None:
        with self.assertRaises(KeyError), baton.once("py-fails", due=now()):
            raise KeyError("out of paper")

    def test_the_caller_learns_that_a_run_did_not_count(self) -> None:
        with self.assertRaises(baton.Lost), baton.once("py-revoked", due=now()) as run:
            revoke("py-revoked")
            self.assertTrue(run.lost.wait(TIMEOUT))

    def test_heartbeats_keep_a_grant(self) -> None:
        with baton.lock("py-long", heartbeat=2) as grant:
            self.assertFalse(grant.ending.wait(3))

    def test_a_forked_child_neither_holds_nor_releases_a_grant(self) -> None:
        result = python(
            "import baton, os, sys\n"
            "with baton.lock('py-fork') as grant:\n"
            "    if os.fork() == 0: sys.exit(0 if grant.lost.is_set() else 1)\n"
            "    assert os.wait()[1] == 0 and not grant.ending.is_set()"
        )
        self.assertEqual(result.returncode, 0, result.stderr)

    def test_an_exit_waits_for_background_work(self) -> None:
        for patch in ("", "import gevent.monkey; gevent.monkey.patch_all()\n"):
            result = python(
                f"import baton\n{patch}import threading, time\n"
                "began = threading.Event()\n"
                "def work(grant): began.set(); grant.ending.wait(); time.sleep(.2); print('done')\n"
                "baton.while_active(work); baton.while_active(work); began.wait()"
            )
            self.assertEqual((result.returncode, result.stdout, result.stderr), (0, "done\n", ""))

    def test_an_interrupted_wait_is_withdrawn(self) -> None:
        with baton.lock("py-interrupted"), self.assertRaises(KeyboardInterrupt):
            signal.signal(signal.SIGALRM, signal.default_int_handler)
            signal.setitimer(signal.ITIMER_REAL, 0.2)
            with baton.lock("py-interrupted"):
                pass
        with baton.lock("py-interrupted", wait=TIMEOUT):
            pass

    def test_a_watch_shows_the_reported_readiness(self) -> None:
        with closing(baton.watch()) as statuses:
            for ready, shown in ((False, "unhealthy"), (True, "ready")):
                baton.set_ready(ready, None if ready else "cache is cold")
                next(s for s in statuses if [m["readiness"] for m in s["members"]] == [shown])

    def test_the_snippets_of_the_guide_do_their_work(self) -> None:
        guide.lock_and_job()
        self.assertEqual([type(call) for call in guide.calls], [int, datetime])

    def test_the_program_of_the_guide_works_until_it_is_stopped(self) -> None:
        command = [sys.executable, "-m", "guide_work"]
        with (
            mock.patch.dict(os.environ, BATON_SOCKET="", BATON_LOCAL="1"),
            subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as program,
        ):
            assert program.stdout
            line = program.stdout.readline()
            program.terminate()
        self.assertEqual((line, program.returncode), ("working under epoch 1\n", -signal.SIGTERM))

    def test_a_program_that_ends_right_after_while_active_is_warned(self) -> None:
        with baton.active():
            result = python("import baton; baton.while_active(print)")
        self.assertIn("keep the main thread running", result.stderr)

    def test_an_unavailable_api_is_not_logged_as_failed_work(self) -> None:
        command = [sys.executable, "-m", "guide_work"]
        with (
            mock.patch.dict(os.environ, BATON_SOCKET="no-such-socket"),
            subprocess.Popen(command, stderr=subprocess.PIPE, text=True) as program,
        ):
            assert program.stderr
            line = program.stderr.readline()
            program.terminate()
        self.assertIn("Cannot request the active role: no-such-socket", line)

    def test_local_mode_is_explicit(self) -> None:
        with mock.patch.dict(os.environ, BATON_SOCKET=""):
            with self.assertRaisesRegex(baton.Error, "BATON_LOCAL=1"):
                baton.while_active(print)
            os.environ["BATON_LOCAL"] = "1"
            with baton.active(), baton.lock("a"), baton.once("b", every=60) as run:
                self.assertTrue(run.due and 0 <= time.time() - run.due.timestamp() < 120)
            self.assertEqual(next(baton.watch())["role"], "active")

    def test_a_socket_overrides_local_mode(self) -> None:
        local = mock.patch.dict(os.environ, BATON_LOCAL="1")
        with local, baton.lock("py"), self.assertRaises(baton.Refused), baton.lock("py", wait=0):
            pass


class AsyncTest(unittest.IsolatedAsyncioTestCase):
    async def test_the_guides_task_asks_for_the_role_again(self) -> None:
        grants: asyncio.Queue[baton.Grant] = asyncio.Queue()
        with mock.patch.object(guide, "serve", grants.put):
            task = guide.start_role()
        async with asyncio.timeout(TIMEOUT):
            self.assertIsNot(await grants.get(), await grants.get())
        task.cancel()
        await asyncio.wait([task])

    async def test_the_caller_can_stop_a_thread_after_the_cancelled_block(self) -> None:
        stop, loop = threading.Event(), asyncio.get_running_loop()

        def batch() -> None:
            loop.call_soon_threadsafe(timeout.reschedule, 0)
            stop.wait(TIMEOUT)

        with self.assertRaises(TimeoutError):
            async with asyncio.timeout(None) as timeout, baton.lock("py-thread"):
                await asyncio.to_thread(batch)
        with self.assertRaises(baton.Refused), baton.lock("py-thread", wait=0):
            stop.set()
        stop.set()
        async with baton.lock("py-thread", wait=TIMEOUT):
            pass

    async def test_a_block_that_returns_keeps_its_grant_for_a_call_that_timed_out(self) -> None:
        loop, results = asyncio.get_running_loop(), list[str]()

        def batch() -> None:
            loop.call_soon_threadsafe(timeout.reschedule, 0)
            grant.ending.wait(TIMEOUT)
            results.append("lost" if grant.lost.is_set() else "held")

        async with baton.lock("py-timed-out") as grant:
            with suppress(TimeoutError):
                async with asyncio.timeout(None) as timeout:
                    await asyncio.to_thread(batch)
        self.assertEqual(results, ["held"])

    async def test_a_block_that_returns_leaves_what_it_has_started_alone(self) -> None:
        stop, loop = threading.Event(), asyncio.get_running_loop()
        loop.set_default_executor(ThreadPoolExecutor(1))
        async with baton.lock("py-background"):
            call = loop.run_in_executor(None, stop.wait, TIMEOUT)
            child = await asyncio.create_subprocess_exec("sleep", "600")
        stop.set()
        child.kill()
        self.assertEqual((await call, await child.wait()), (True, -signal.SIGKILL))

    async def test_a_timeout_inside_the_block_is_not_taken_for_a_loss(self) -> None:
        with self.assertRaises(TimeoutError):
            async with baton.lock("py-timeout"), asyncio.timeout(0):
                await asyncio.sleep(TIMEOUT)

    async def test_a_cancellation_at_any_moment_leaks_nothing(self) -> None:
        threads = threading.active_count()
        for micros in range(0, 10_000, 200):
            for grant in (baton.lock("py-cancelled"), baton.active()):
                with suppress(TimeoutError):
                    async with asyncio.timeout(micros / 1e6), grant:
                        await asyncio.sleep(TIMEOUT)
        async with baton.lock("py-cancelled", wait=TIMEOUT), baton.active(wait=TIMEOUT):
            self.assertLess(threading.active_count(), threads + 20)


if __name__ == "__main__":
    unittest.main(verbosity=2)
