"""The file work.py of docs/guides/other-languages.md, which test_baton.py runs."""

import signal

import baton


def consume(grant: baton.Grant) -> None:
    while not grant.ending.wait(1):
        print("working under epoch", grant.epoch, flush=True)


if __name__ == "__main__":
    baton.while_active(consume)  # starts a thread, and returns
    signal.pause()
