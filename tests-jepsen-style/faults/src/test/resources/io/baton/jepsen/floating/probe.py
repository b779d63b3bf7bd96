"""probe.py INTERFACE SOURCE_IPV4 IPV4 IPV6: asks every 20 ms who has the two addresses, by ARP and neighbor solicitation.

Prints "probe NUMBER MONOTONIC_NANOS" and "reply NUMBER IPV4|IPV6 MAC". Each probe asks for its replies at a hardware
address that contains the probe's number, so even a late reply is attributed to the right probe, and announcements are
never mistaken for replies. The bridge does not know these hardware addresses, and floods the replies.
"""

import contextlib
import itertools
import os
import signal
import socket
import struct
import sys
import time

INTERVAL_NANOS = 20_000_000
REPLY_MAC_PREFIX = b"\x06\xba"
SOURCE_IPV6 = socket.inet_pton(socket.AF_INET6, "fe80::ba")
ETH_P_IP, ETH_P_ARP, ETH_P_IPV6 = 0x0800, 0x0806, 0x86DD
ARP_REQUEST, ARP_REPLY, SOLICITATION, ADVERTISEMENT = 1, 2, 135, 136
SOL_PACKET, PACKET_STATISTICS = 263, 6


def arp_request(mac, reply_mac, source, target):
    header = struct.pack("!HHHBBH", ETH_P_ARP, 1, ETH_P_IP, 6, 4, ARP_REQUEST)
    return b"\xff" * 6 + mac + header + reply_mac + source + bytes(6) + target


def solicitation(mac, reply_mac, target):
    group = socket.inet_pton(socket.AF_INET6, "ff02::1:ff00:0")[:13] + target[13:]
    body = struct.pack("!B7x16sBB6s", SOLICITATION, target, 1, 1, reply_mac)
    pseudo_header = SOURCE_IPV6 + group + struct.pack("!II", len(body), socket.IPPROTO_ICMPV6)
    checksum = struct.pack("!H", -int.from_bytes(pseudo_header + body, "big") % 0xFFFF)
    header = struct.pack("!HIHBB", ETH_P_IPV6, 6 << 28, len(body), socket.IPPROTO_ICMPV6, 255) + SOURCE_IPV6 + group
    return b"\x33\x33" + group[12:] + mac + header + body[:2] + checksum + body[4:]


def open_socket(interface, protocol):
    result = socket.socket(socket.AF_PACKET, socket.SOCK_RAW)
    result.bind((interface, protocol))
    result.setblocking(False)
    return result


def print_replies(source, family, is_reply):
    with contextlib.suppress(BlockingIOError):
        while True:
            frame = source.recv(128)
            if frame.startswith(REPLY_MAC_PREFIX) and is_reply(frame):
                print("reply", int.from_bytes(frame[2:6], "big"), family, frame[6:12].hex(":"))
    _, dropped = struct.unpack("II", source.getsockopt(SOL_PACKET, PACKET_STATISTICS, 8))
    if dropped:
        sys.exit(f"probe.py: the {family} socket dropped {dropped} frames")


def main(interface, source, ipv4, ipv6):
    source, ipv4, ipv6 = socket.inet_aton(source), socket.inet_aton(ipv4), socket.inet_pton(socket.AF_INET6, ipv6)
    arp, ndp = open_socket(interface, ETH_P_ARP), open_socket(interface, ETH_P_IPV6)
    mac = arp.getsockname()[4]
    # An advertisement goes to the hardware address of the latest solicitation. One CPU handles the probes in order.
    cpus = sorted(os.sched_getaffinity(0))
    os.sched_setaffinity(0, [cpus[os.getpid() % len(cpus)]])
    with contextlib.suppress(PermissionError):
        os.sched_setscheduler(0, os.SCHED_FIFO, os.sched_param(1))
    for number in itertools.count():
        reply_mac = REPLY_MAC_PREFIX + struct.pack("!I", number)
        print("probe", number, time.monotonic_ns())
        arp.send(arp_request(mac, reply_mac, source, ipv4))
        ndp.send(solicitation(mac, reply_mac, ipv6))
        print_replies(arp, "IPV4", lambda frame: frame[28:32] == ipv4 and frame[21] == ARP_REPLY)
        print_replies(ndp, "IPV6", lambda frame: frame[62:78] == ipv6 and frame[54] == ADVERTISEMENT)
        sys.stdout.flush()
        time.sleep((INTERVAL_NANOS - time.monotonic_ns() % INTERVAL_NANOS) / 1e9)


if __name__ == "__main__":
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)
    main(*sys.argv[1:])
