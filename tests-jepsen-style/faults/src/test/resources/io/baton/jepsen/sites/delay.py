"""Delays IP packets in user space, so that the kernel does not need netem.

delay.py forward DEVICE MILLIS   returns each packet of a TUN device to the kernel after the delay
delay.py measure HOST...         prints the shortest round trip to each host, in milliseconds
"""

import collections
import fcntl
import os
import select
import socket
import struct
import sys
import time

TUNSETIFF = 0x400454CA
IFF_TUN_NO_PI = 0x1001
CLOSED_PORT = 9


def forward(device, seconds):
    """Runs until standard input is closed."""
    tun = os.open("/dev/net/tun", os.O_RDWR)
    fcntl.ioctl(tun, TUNSETIFF, struct.pack("16sH22x", device.encode(), IFF_TUN_NO_PI))
    queue = collections.deque()
    while True:
        timeout = max(0, queue[0][0] - time.monotonic()) if queue else None
        readable = select.select([tun, sys.stdin], [], [], timeout)[0]
        if sys.stdin in readable:
            return
        if readable:
            queue.append((time.monotonic() + seconds, os.read(tun, 65536)))
        while queue and queue[0][0] <= time.monotonic():
            os.write(tun, queue.popleft()[1])


def round_trip(host):
    """A refused connection takes exactly one round trip."""
    start = time.monotonic()
    try:
        socket.create_connection((host, CLOSED_PORT), timeout=60).close()
    except ConnectionRefusedError:
        pass
    return time.monotonic() - start


if sys.argv[1] == "forward":
    forward(sys.argv[2], int(sys.argv[3]) / 1000)
else:
    for peer in sys.argv[2:]:
        print(1000 * min(round_trip(peer) for _ in range(3)))
