package dev.parley.coordination.failure;

import dev.parley.coordination.failure.FailedConnection.Port;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last failure for each port of each peer and server. Callers report every attempt, and this class logs each cause once a minute.
 * A cause that also occurs in ordinary restarts is reported only after it has lasted for a few seconds. Thread-safe.
 */
public final class ConnectionFailures {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionFailures.class);

    /** A failure that is not repeated expires, because the node may have stopped using that address. */
    static final Duration LIFETIME = Duration.ofSeconds(20);

    static final Duration GRACE = Duration.ofSeconds(5);
    private static final int TARGETS_MAX = 256;
    private static final int DETAIL_CHARS_MAX = 300;

    private record Target(Port port, String address) {}

    private record Streak(FailedConnection last, long firstNanos, long lastNanos) {}

    private final Map<Target, Streak> streaks = new LinkedHashMap<>();
    private final LongSupplier nanos;
    private final RepeatLimit lines;
    private volatile boolean usesOwnServer;

    public ConnectionFailures(LongSupplier nanos) {
        this.nanos = nanos;
        this.lines = new RepeatLimit(Duration.ofMinutes(1), nanos);
    }

    /** Says whether the node's ZooKeeper client connects to a server in this process. */
    public void usesOwnServer(boolean value) {
        usesOwnServer = value;
    }

    public void failed(Port port, String address, Throwable thrown) {
        FailureCause cause = FailureCause.of(thrown);
        Throwable root = FailureCause.chain(thrown).toList().getLast();
        String detail =
                switch (cause) {
                    case TLS, CERTIFICATE_EXPIRED -> Objects.requireNonNullElse(root.getMessage(), "");
                    // The message of an unknown exception may quote the data that was sent.
                    case OTHER -> root.getClass().getSimpleName();
                    default -> "";
                };
        failed(port, address, cause, detail);
    }

    /** @param detail must contain neither credentials nor users' data */
    public void failed(Port port, String address, FailureCause cause, String detail) {
        FailedConnection failure = remember(
                new Target(port, address), cause, detail.substring(0, Math.min(detail.length(), DETAIL_CHARS_MAX)));
        if (isReported(failure)
                && lines.admit(port + " " + address + " " + failure.cause()).isPresent()) {
            log(failure);
        }
    }

    private void log(FailedConnection failure) {
        var line = LOG.atWarn()
                .addKeyValue("cause", failure.cause().label())
                .addKeyValue("seconds", failure.lasted().toSeconds());
        if (usesOwnServer && failure.isClosedByZooKeeper()) {
            line.addKeyValue(
                            "remedy", "check that a majority of the voters is running and can reach each other's ports")
                    .log("this node's own ZooKeeper server is not part of a quorum, and accepts no clients");
        } else {
            line.addKeyValue("remedy", failure.cause().remedy()).log("this node {}", failure.text());
        }
    }

    private synchronized FailedConnection remember(Target target, FailureCause cause, String detail) {
        long now = expire();
        Streak before = streaks.get(target);
        // A rejected handshake often looks like a reset connection, which must not displace the real cause.
        if (before != null
                && !before.last().cause().occursInRestarts()
                && (cause == FailureCause.CLOSED || cause == FailureCause.OTHER)) {
            return before.last();
        }
        long first = before == null ? now : before.firstNanos();
        var failure =
                new FailedConnection(target.port(), target.address(), cause, detail, Duration.ofNanos(now - first));
        if (before != null || streaks.size() < TARGETS_MAX) {
            streaks.put(target, new Streak(failure, first, now));
        }
        return failure;
    }

    public synchronized void succeeded(Port port, String address) {
        streaks.remove(new Target(port, address));
    }

    /** Forgets the failures at all addresses, for ports at which single successes cannot be observed. */
    public synchronized void succeeded(Port port) {
        streaks.keySet().removeIf(target -> target.port() == port);
    }

    public synchronized List<FailedConnection> current() {
        expire();
        return streaks.values().stream()
                .map(Streak::last)
                .filter(ConnectionFailures::isReported)
                .toList();
    }

    private long expire() {
        long now = nanos.getAsLong();
        streaks.values().removeIf(streak -> now - streak.lastNanos() > LIFETIME.toNanos());
        return now;
    }

    private static boolean isReported(FailedConnection failure) {
        return !failure.cause().occursInRestarts() || failure.lasted().compareTo(GRACE) >= 0;
    }
}
