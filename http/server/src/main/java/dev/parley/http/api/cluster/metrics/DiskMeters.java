package dev.parley.http.api.cluster.metrics;

import dev.parley.coordination.health.DiskStatus;
import dev.parley.http.api.cluster.NodeFacts;
import dev.parley.store.disk.DiskCalls;
import dev.parley.store.disk.FileKind;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The metrics of this node's disk. */
final class DiskMeters {
    /** From 1 ms to 8 s, the buckets of etcd's {@code etcd_disk_wal_fsync_duration_seconds}. */
    private static final Duration[] BUCKETS =
            IntStream.range(0, 14).mapToObj(i -> Duration.ofMillis(1L << i)).toArray(Duration[]::new);

    private static final Set<FileKind> NEVER_SYNCED = EnumSet.of(FileKind.LOG, FileKind.PROCESS_OUTPUT);

    private DiskMeters() {}

    static void register(MeterRegistry registry, NodeFacts facts) {
        facts.diskMonitor().ifPresent(disk -> {
            for (FileKind kind : FileKind.values()) {
                register(registry, kind, disk.callsOf(kind));
            }
        });
        flag(
                registry,
                facts,
                "parley.disk.stalled",
                "Whether this node's disk has stalled (1) or not (0).",
                disk -> disk.state().isStalled());
        flag(
                registry,
                facts,
                "parley.zookeeper.leader",
                "Whether this node's ZooKeeper server is the leader (1) or not (0).",
                disk -> disk.ledEpoch().isPresent());
        Gauge.builder("parley.zookeeper.unwritten", facts::unwrittenBytes)
                .description(
                        "Size of the committed transactions that this node's ZooKeeper server has not written yet.")
                .baseUnit("bytes")
                .register(registry);
        FunctionCounter.builder("parley.log.lines.dropped", facts, NodeFacts::droppedLogLines)
                .description("Number of lines that were dropped because the log file or standard error was too slow.")
                .register(registry);
    }

    private static void register(MeterRegistry registry, FileKind kind, DiskCalls calls) {
        Gauge.builder("parley.disk.oldest.call", () -> calls.oldestUnfinished().toMillis() / 1_000.0)
                .description("Age of the oldest unfinished write or fsync.")
                .baseUnit("seconds")
                .tag("files", kind.label())
                .register(registry);
        if (!NEVER_SYNCED.contains(kind)) {
            Timer fsyncs = Timer.builder("parley.disk.fsync")
                    .description("Duration of fsyncs.")
                    .tag("files", kind.label())
                    .serviceLevelObjectives(BUCKETS)
                    .register(registry);
            calls.onSync(nanos -> fsyncs.record(nanos, TimeUnit.NANOSECONDS));
        }
    }

    private static void flag(
            MeterRegistry registry, NodeFacts facts, String name, String description, Predicate<DiskStatus> isSet) {
        Gauge.builder(name, () -> facts.ownDisk().filter(isSet).isPresent() ? 1 : 0)
                .description(description)
                .register(registry);
    }
}
