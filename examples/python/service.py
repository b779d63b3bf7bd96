"""A minimal service that uses member.py. Usage: service.py ENDPOINTS GROUP MEMBER [WORK]

While the member is active, the service repeatedly appends a timestamp and its epoch to the file WORK.
"""

import os
import signal
import sys
import threading
import time

from member import Lease, Member

workers: list[threading.Thread] = []


def work(lease: Lease) -> None:
    with open(sys.argv[4] if sys.argv[4:] else os.devnull, "a", buffering=1, encoding="ascii") as out:
        while True:
            # Read the time first, so that each timestamp is from before the lease ended.
            timestamp = time.monotonic_ns()
            if not lease.is_active():
                return
            print(timestamp, lease.epoch, file=out)
            time.sleep(0.005)


def on_active(lease: Lease) -> None:
    print(f"active under epoch {lease.epoch}", flush=True)
    workers.append(threading.Thread(target=work, args=(lease,)))
    workers[-1].start()


def on_passive(lease: Lease) -> None:
    workers.pop().join()
    print(f"passive after epoch {lease.epoch}", flush=True)


if __name__ == "__main__":
    endpoints, group, name = sys.argv[1:4]
    member = Member(endpoints.split(","), group, name, on_active, on_passive)
    signal.signal(signal.SIGTERM, lambda *_: member.close())
    member.run()
