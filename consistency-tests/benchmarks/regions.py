"""A simulated network of distant hosts on one Linux machine. It needs root, `ip` and /dev/net/tun.

Each host is a network namespace whose only link is a TUN device. A router process moves the packets between these devices and delays
them, because not every kernel has netem. The hosts cannot reach anything but each other.
"""
import collections
import contextlib
import ctypes
import fcntl
import multiprocessing
import os
import select
import struct
import subprocess
import time
from collections.abc import Iterator

CLONE_NEWNET = 0x40000000
TUNSETIFF = 0x400454CA
IFF_TUN_WITHOUT_HEADER = 0x1001
NOBODY = 0
LIBC = ctypes.CDLL(None, use_errno=True)


def address(host: int) -> str:
    return f"198.18.0.{host}"


def current_namespace() -> int:
    return os.open("/proc/thread-self/ns/net", os.O_RDONLY)


def require_success(result: int) -> None:
    if result != 0:
        raise OSError(ctypes.get_errno(), "a network namespace could not be created or entered, which needs root")


class Regions:
    """Hosts are numbered from 1. The host in `silent.value` neither sends nor receives, and `round_trip.value` is in seconds."""

    def __init__(self, hosts: list[int]) -> None:
        processes = multiprocessing.get_context("fork")
        self.silent = processes.RawValue("i", NOBODY)
        self.round_trip = processes.RawValue("d", 0)
        self._outside = current_namespace()
        self._namespaces: dict[int, int] = {}
        self._devices: dict[int, int] = {}
        for host in hosts:
            self._add(host)
        processes.Process(target=self._route, daemon=True).start()

    def _add(self, host: int) -> None:
        require_success(LIBC.unshare(CLONE_NEWNET))
        self._namespaces[host] = current_namespace()
        self._devices[host] = os.open("/dev/net/tun", os.O_RDWR)
        fcntl.ioctl(self._devices[host], TUNSETIFF, struct.pack("16sH22x", b"uplink", IFF_TUN_WITHOUT_HEADER))
        for command in ("link set lo up", f"address add {address(host)}/24 dev uplink", "link set uplink txqueuelen 10000 up"):
            subprocess.run(["ip", *command.split()], check=True)
        require_success(LIBC.setns(self._outside, CLONE_NEWNET))

    @contextlib.contextmanager
    def inside(self, host: int) -> Iterator[None]:
        """Sockets and processes that the calling thread creates in this block belong to the host."""
        require_success(LIBC.setns(self._namespaces[host], CLONE_NEWNET))
        try:
            yield
        finally:
            require_success(LIBC.setns(self._outside, CLONE_NEWNET))

    def _route(self) -> None:
        delayed: collections.deque[tuple[float, int, bytes]] = collections.deque()
        while True:
            timeout = max(0.0, delayed[0][0] - time.monotonic()) if delayed else None
            for device in select.select(list(self._devices.values()), [], [], timeout)[0]:
                packet = os.read(device, 2048)
                is_ipv4, source, destination = packet[0] >> 4 == 4, packet[15], packet[19]
                if is_ipv4 and destination in self._devices and self.silent.value not in (source, destination):
                    delayed.append((time.monotonic() + self.round_trip.value / 2, self._devices[destination], packet))
            while delayed and delayed[0][0] <= time.monotonic():
                os.write(*delayed.popleft()[1:])
