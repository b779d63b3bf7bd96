"""A service that appends what happens to it to a file: its start, each signal, and the end of its shutdown.

Usage: service.py FILE SECONDS_UNTIL_HANDLERS_ARE_INSTALLED SECONDS_TO_STOP
"""
import os
import signal
import sys
import time


def record(event):
    with open(sys.argv[1], "a") as file:
        file.write(event + "\n")


def stop(number, frame):
    record("stopping")
    time.sleep(float(sys.argv[3]))
    record("stopped")
    sys.exit(0)


record(f"started {os.getpid()}")
time.sleep(float(sys.argv[2]))
for handled in signal.SIGHUP, signal.SIGQUIT, signal.SIGUSR1, signal.SIGUSR2, signal.SIGWINCH:
    signal.signal(handled, lambda number, frame: record(signal.Signals(number).name))
signal.signal(signal.SIGTERM, stop)
record("serving")
while True:
    time.sleep(0.1)
