#!/usr/bin/env python3
"""Measures which faults of its lease store a leader survives, and how long a failover takes.

    store_outages.py API_SERVER_PORT POSTGRESQL_PORT

Both servers listen on 127.0.0.1 and ask for no password: `kubectl proxy`, and a PostgreSQL that trusts the user
postgres. Each cell of the table has its own processes and its own relay to the store, and all run side by side.
A fault begins at the worst moment, when a renewal reaches the relay, and grows until the leader is lost.
"""

import asyncio
import contextlib
import os
import re
import statistics
import sys
import tempfile
import time
import uuid
from dataclasses import dataclass
from pathlib import Path

HOME = Path(__file__).resolve().parent.parent
REGENTE = os.environ.get("REGENTE", str(HOME / "regente"))
OTHERS = HOME / "benchmarks/other-libraries/target"
TRIALS = 2
KILLS = 3
FAULTS = ["reset", "held", "lost", "slow", "kill"]
LEADS = re.compile(rb'"event":"(elected|leads)"|this node leads')
STOPS = re.compile(rb'"event":"revoked"|: stopping ')
JOINED = re.compile(rb'"event":"(started|joined)"|follows|this node leads')


@dataclass(frozen=True)
class Row:
    """A row of the table: a program, and the durations in seconds of the faults to inject."""

    name: str
    store: str
    lease: float
    words: str
    outages: tuple[float, ...]
    latencies: tuple[float, ...]
    instances: int = 1


NODE = "node --events json"
ROWS = [
    Row("Kubernetes", "kubernetes", 15, NODE, (7, 9, 10, 11), (3, 3.7, 4.5, 6)),
    Row("Kubernetes, `run`", "kubernetes", 15, "run", (5, 7, 8, 9), (3, 3.7, 4.5, 6)),
    Row("fabric8", "kubernetes", 15, "", (9, 11, 13, 20), (3, 3.7, 4.5, 6)),
    Row("Kubernetes, `tokens`, 90 s", "kubernetes", 90, NODE + " --safety tokens --lease 90s", (70,), (22,), 2),
    Row("database", "database", 3.6, NODE, (0.5, 1, 1.5, 2), (0.2, 0.4, 0.5, 0.7)),
    Row("database, `run`", "database", 15, "run", (3, 5, 6, 7), (1, 2, 3, 3.7)),
]


class Relay:
    """Passes bytes to the store and back, with one fault at a time."""

    def __init__(self, store: str, port: int) -> None:
        self.port = port
        self.renewal = b"holderIdentity" if store == "kubernetes" else b"election"
        self.fault = ""
        self.size = 0.0
        self.begun = asyncio.Event()
        self.began = 0.0
        self.requests = 0

    def arm(self, fault: str, size: float) -> None:
        self.fault, self.size = fault, size
        self.begun.clear()

    def seconds_left(self, fault: str) -> float:
        return self.began + self.size - time.monotonic() if self.fault == fault and self.begun.is_set() else 0

    def is_fault_active(self) -> bool:
        if self.fault == "lost":
            return self.size > 0
        return max(self.seconds_left("reset"), self.seconds_left("held")) > 0

    async def serve(self, client: asyncio.StreamReader, to_client: asyncio.StreamWriter) -> None:
        store, to_store = await asyncio.open_connection("127.0.0.1", self.port)
        both = [
            asyncio.create_task(self.forward_requests(client, to_store)),
            asyncio.create_task(self.forward_replies(store, to_client)),
        ]
        with contextlib.suppress(asyncio.CancelledError):  # the end of the run
            await asyncio.wait(both, return_when=asyncio.FIRST_COMPLETED)
        for task in both:
            task.cancel()
        to_client.close()
        to_store.close()
        await asyncio.gather(*both, return_exceptions=True)

    async def forward_requests(self, client: asyncio.StreamReader, to_store: asyncio.StreamWriter) -> None:
        while data := await client.read(65536):
            self.requests += data.count(b" HTTP/1.1\r\n")
            if self.fault and self.renewal in data and not self.begun.is_set():
                self.began = time.monotonic()
                self.begun.set()
            if self.seconds_left("reset") > 0:
                return
            if self.fault == "lost" and self.begun.is_set() and self.size > 0:
                self.size -= 1
                await client.read()  # until the client gives up
                return
            to_store.write(data)

    async def forward_replies(self, store: asyncio.StreamReader, to_client: asyncio.StreamWriter) -> None:
        due = 0.0
        while data := await store.read(65536):
            slow = self.size if self.fault == "slow" and self.begun.is_set() else 0
            due = max(due + 0.001, time.monotonic() + max(slow, self.seconds_left("held")))
            asyncio.get_running_loop().call_later(due - time.monotonic(), self.deliver, to_client, data)
        await asyncio.sleep(due + 0.001 - time.monotonic())

    @staticmethod
    def deliver(to_client: asyncio.StreamWriter, data: bytes) -> None:
        if not to_client.is_closing():
            to_client.write(data)


class Cluster:
    """The processes and the relay that measure one cell of the table."""

    def __init__(self, row: Row, directory: Path, starting: asyncio.Lock) -> None:
        self.row, self.directory, self.starting = row, directory, starting
        self.name = "bench-" + uuid.uuid4().hex[:8]
        self.relay = Relay(row.store, int(sys.argv[1 if row.store == "kubernetes" else 2]))
        self.processes: list[asyncio.subprocess.Process] = []
        self.readers: list[asyncio.Task[None]] = []
        self.leaders: asyncio.Queue[asyncio.subprocess.Process] = asyncio.Queue()
        self.lost = asyncio.Event()
        self.reason = ""

    async def open(self, instances: int) -> asyncio.subprocess.Process:
        """Starts the relay and the instances, and returns the leader."""
        server = await asyncio.start_server(self.relay.serve, "127.0.0.1", 0)
        self.port = server.sockets[0].getsockname()[1]
        (self.directory / self.name).write_text(
            f"apiVersion: v1\nkind: Config\nclusters: [{{name: c, cluster: {{server: 'http://127.0.0.1:{self.port}'}}}}]"
            "\nusers: [{name: u, user: {}}]\ncurrent-context: c"
            "\ncontexts: [{name: c, context: {cluster: c, user: u, namespace: default}}]\n"
        )
        for _ in range(instances):
            await self.start()
        return await self.leaders.get()

    def command(self) -> list[str]:
        if not self.row.words:
            java = ["java", "-Xmx96m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Dhttp2.disable=true"]
            java += ["-cp", f"{OTHERS}/classes:{OTHERS}/lib/*", "dev.regente.comparison.Fabric8Elector"]
            return [*java, "1", "1=none:0", "", "0", "0", f"kubernetes:{self.name}", f"{self.row.lease * 1000:.0f}"]
        words = [REGENTE, *self.row.words.split(), "--cluster", self.name, "--bind", "127.0.0.1:0"]
        if self.row.store == "database":
            words += ["--database", f"jdbc:postgresql://127.0.0.1:{self.port}/postgres?user=postgres&sslmode=disable"]
        else:
            words += ["--kubernetes"] + (["--key", str(self.directory / "key")] if self.row.instances > 1 else [])
        return words + (["--", "sleep", "3600"] if self.row.words == "run" else [])

    async def start(self) -> None:
        async with self.starting:  # JVMs that start together would disturb each other
            process = await asyncio.create_subprocess_exec(
                *self.command(),
                env={**os.environ, "KUBECONFIG": str(self.directory / self.name)},
                stdin=asyncio.subprocess.PIPE,
                stdout=asyncio.subprocess.PIPE,
                stderr=asyncio.subprocess.STDOUT,
            )
            joined = asyncio.Event()
            self.processes.append(process)
            self.readers.append(asyncio.create_task(self.read(process, joined)))
            await wait_for_event(joined, 60)

    async def read(self, process: asyncio.subprocess.Process, joined: asyncio.Event) -> None:
        assert process.stdout is not None
        async for line in process.stdout:
            if JOINED.search(line):
                joined.set()
            if LEADS.search(line):
                self.leaders.put_nowait(process)
            if STOPS.search(line):
                self.lost.set()
                self.reason = line.decode().strip()

    def close(self) -> None:
        for process in self.processes:
            if process.returncode is None:
                process.kill()


async def wait_for_event(event: asyncio.Event, seconds: float) -> bool:
    try:
        return await asyncio.wait_for(event.wait(), seconds)
    except asyncio.TimeoutError:
        return False


async def largest_fault_survived(cluster: Cluster, fault: str) -> str:
    """Returns the largest fault that the leader survived in all trials, and the next size."""
    row = cluster.row
    sizes = {"slow": row.latencies, "lost": (1, 2, 3) if row.lease < 90 else (2,)}.get(fault, row.outages)
    largest = 0.0
    for size in sizes:
        for _ in range(1 if fault == "slow" else TRIALS):
            await asyncio.sleep(3)
            cluster.lost.clear()
            cluster.relay.arm(fault, size)
            await cluster.relay.begun.wait()
            while cluster.relay.is_fault_active() and not await wait_for_event(cluster.lost, 0.1):
                pass
            ends = max(cluster.relay.began + row.lease, time.monotonic() + 4) + 1
            timeout = max(30, 2 * row.lease) if fault == "slow" else ends - time.monotonic()
            if await wait_for_event(cluster.lost, timeout):
                return f"{largest:g} (not {size:g})"
            cluster.relay.arm("", 0)
        largest = size
    return f"{largest:g} or more"


async def measure_failover(cluster: Cluster, leader: asyncio.subprocess.Process) -> str:
    """Returns the seconds from a kill to the next leader, and the requests in an idle minute."""
    await asyncio.sleep(20)
    before = cluster.relay.requests
    await asyncio.sleep(60)
    requests = cluster.relay.requests - before
    seconds = []
    for trial in range(KILLS):
        while not cluster.leaders.empty():
            leader = cluster.leaders.get_nowait()
        killed = time.monotonic()
        leader.kill()
        leader = await cluster.leaders.get()
        seconds.append(time.monotonic() - killed)
        await cluster.start()
        await asyncio.sleep(15 + 0.7 * trial)
    return f"{statistics.median(seconds):.2f} ({max(seconds):.2f}) | {requests or ''}"


async def main(directory: Path) -> None:
    await (await asyncio.create_subprocess_exec(REGENTE, "key", directory / "key", stdout=sys.stderr)).wait()
    starting = asyncio.Lock()
    cells = [(Cluster(row, directory, starting), fault) for row in ROWS for fault in FAULTS]

    async def measure(cluster: Cluster, fault: str, leader: asyncio.subprocess.Process) -> str:
        if fault == "kill":
            result = await measure_failover(cluster, leader)
        else:
            result = await largest_fault_survived(cluster, fault)
        cluster.close()
        print(f"{cluster.row.name}, {fault}: {result} {cluster.reason}", file=sys.stderr, flush=True)
        return result

    try:
        leaders = await asyncio.gather(*(c.open(3 if fault == "kill" else c.row.instances) for c, fault in cells))
        print("every cluster has a leader; injecting faults now", file=sys.stderr, flush=True)
        results = await asyncio.gather(*(measure(c, fault, leader) for (c, fault), leader in zip(cells, leaders)))
    finally:
        for cluster, _ in cells:
            cluster.close()
            await asyncio.gather(*(process.wait() for process in cluster.processes))
    print("| | reset connections, s | held answers, s | lost requests | latency, s | failover, s | requests |")
    for i, row in enumerate(ROWS):
        print("|", row.name, "|", " | ".join(results[i * len(FAULTS) : (i + 1) * len(FAULTS)]), "|")


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    with tempfile.TemporaryDirectory() as temporary:
        asyncio.run(main(Path(temporary)))
