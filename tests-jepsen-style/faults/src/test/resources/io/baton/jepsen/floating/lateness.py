"""Measures how late the kernel removes an address whose lifetime has ended. The last line is the maximum in seconds.

The kernel checks all addresses of a network namespace whenever one of them changes or expires, and then waits at least
a second before the next check. Each series therefore runs in its own thread and network namespace.
"""

import contextlib
import ctypes
import itertools
import os
import random
import socket
import statistics
import struct
import subprocess
import threading
import time
from concurrent.futures import ThreadPoolExecutor

LIFETIMES_SECONDS = range(1, 11)
ROUNDS = 3
# The measured address, and the other address.
ADDRESSES = {"IPv4": ("192.0.2.1", "198.51.100.1"), "IPv6": ("2001:db8:1::1", "2001:db8:2::1")}
# What the other address does, and how many milliseconds before the expiry. A check in the last 20 ms removes the address.
DISTURBANCES = [(None, 0), ("changes", 30), ("changes", 60), ("changes", 300), ("expires", 100), ("expires", 300)]

CLONE_NEWNET = 0x40000000
NLMSG_ERROR, RTM_NEWADDR, RTM_DELADDR = 2, 20, 21
NLM_F_REQUEST, NLM_F_REPLACE, NLM_F_CREATE = 0x1, 0x100, 0x400
RTMGRP_IPV4_IFADDR, RTMGRP_IPV6_IFADDR = 0x10, 0x100
IFA_LOCAL, IFA_CACHEINFO, IFA_F_NODAD = 2, 6, 2
FOREVER = 0xFFFFFFFF


class Interface:
    """An interface in a new network namespace, which the calling thread enters."""

    def __init__(self, version):
        if ctypes.CDLL(None, use_errno=True).unshare(CLONE_NEWNET) != 0:
            raise OSError(ctypes.get_errno(), "cannot create a network namespace")
        commands = "link add eth0 type veth peer name eth1\n"
        for name in ("eth0", "eth1"):
            commands += f"link set {name} addrgenmode none\nlink set {name} up\n"
        subprocess.run(["ip", "-batch", "-"], input=commands, text=True, check=True)
        self.family, self.prefix = (socket.AF_INET, 24) if version == "IPv4" else (socket.AF_INET6, 64)
        self.index = socket.if_nametoindex("eth0")
        self.netlink = socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, socket.NETLINK_ROUTE)
        self.netlink.bind((0, RTMGRP_IPV4_IFADDR | RTMGRP_IPV6_IFADDR))
        self.netlink.settimeout(30)

    def set_address(self, address, lifetime_seconds):
        packed = socket.inet_pton(self.family, address)
        body = struct.pack("BBBBI", self.family, self.prefix, IFA_F_NODAD, 0, self.index)
        body += struct.pack("HH", 4 + len(packed), IFA_LOCAL) + packed
        body += struct.pack("HHIIII", 20, IFA_CACHEINFO, lifetime_seconds, lifetime_seconds, 0, 0)
        flags = NLM_F_REQUEST | NLM_F_REPLACE | NLM_F_CREATE
        self.netlink.send(struct.pack("IHHII", 16 + len(body), RTM_NEWADDR, flags, 0, 0) + body)

    def await_removal(self, address):
        while True:
            message = self.netlink.recv(4096)
            (kind,) = struct.unpack_from("H", message, 4)
            if kind == NLMSG_ERROR:
                raise OSError(-struct.unpack_from("i", message, 16)[0], "cannot set an address")
            if kind == RTM_DELADDR and socket.inet_pton(self.family, address) in message:
                return


def measure(version, disturbance, lifetime, ready):
    """Returns the lateness of each round in seconds."""
    address, other = ADDRESSES[version]
    action, lead_millis = disturbance
    interface = Interface(version)
    ready.wait()
    # Otherwise this thread's scheduling delay would count as the kernel's.
    with contextlib.suppress(PermissionError):
        os.sched_setscheduler(0, os.SCHED_FIFO, os.sched_param(1))
    results = []
    for number in range(ROUNDS):
        if number % 2:
            # This round measures an address that was renewed.
            interface.set_address(address, 3)
        # The kernel rounds its timers, so vary the phase.
        time.sleep(random.random())
        if action == "expires":
            interface.set_address(other, lifetime)
            time.sleep(lead_millis / 1000)
        interface.set_address(address, lifetime)
        expiry = time.monotonic() + lifetime
        if action == "changes":
            time.sleep(lifetime - lead_millis / 1000)
            interface.set_address(other, FOREVER)
        interface.await_removal(address)
        results.append(time.monotonic() - expiry)
    return results


def main():
    series = list(itertools.product(ADDRESSES, DISTURBANCES, LIFETIMES_SECONDS))
    ready = threading.Barrier(len(series), timeout=120)
    with ThreadPoolExecutor(len(series)) as threads:
        results = dict(zip(series, threads.map(lambda key: measure(*key, ready), series)))
    print("| Family | Another address | Expiries | Earliest | Median | Latest | Lifetime of the latest |")
    print("| --- | --- | ---: | ---: | ---: | ---: | ---: |")
    for version, disturbance in itertools.product(ADDRESSES, DISTURBANCES):
        row = [(late, lifetime) for lifetime in LIFETIMES_SECONDS for late in results[version, disturbance, lifetime]]
        label = "{} {} ms earlier".format(*disturbance) if disturbance[0] else "none"
        figures = " | ".join(f"{pick(late for late, _ in row):.3f} s" for pick in (min, statistics.median, max))
        print(f"| {version} | {label} | {len(row)} | {figures} | {max(row)[1]} s |")
    print(max(map(max, results.values())))


if __name__ == "__main__":
    main()
