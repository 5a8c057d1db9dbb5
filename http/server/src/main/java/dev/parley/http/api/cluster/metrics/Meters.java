package dev.parley.http.api.cluster.metrics;

import dev.parley.coordination.gossip.chat.ChatHealth;
import dev.parley.coordination.health.StatusBoard;
import dev.parley.coordination.zookeeper.voters.VoterCount;
import dev.parley.http.api.cluster.FailureTolerance;
import dev.parley.http.api.cluster.NodeCheckup;
import dev.parley.http.api.cluster.NodeFacts;
import dev.parley.http.api.cluster.RefusalReason;
import dev.parley.http.api.watch.WatcherRegistry;
import dev.parley.http.audit.AuditLog;
import dev.parley.http.message.Request;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateView;
import dev.parley.store.turns.TurnUsage;
import dev.parley.store.turns.Turns;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.Hooks;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollouts;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** What is measured of this node, for those who collect it. Looked at when asked for, but for requests. Any thread. */
public final class Meters {
    private static final Set<String> TRANSFERS = Set.of("/v1/bulk", "/v1/backup", "/v1/export");

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final Map<Kind, Timer> requests = new ConcurrentHashMap<>();
    private final MultiGauge trimHeldBy;
    private final Replica replica;
    private final ProcessMeters processes;
    private final LimitMeters limits;
    private final LastHour lastHour = new LastHour(new LastHour.Reading(0, 0, 0, 0, 0, 0));

    private volatile Optional<TurnUsage> turnUsage = Optional.empty();

    /** Requests that are counted together. */
    private record Kind(String method, String route, int status) {
        boolean isOfClient() {
            return !route.startsWith("/internal/");
        }
    }

    public Meters(Replica replica, NodeFacts facts, StatusBoard board, WatcherRegistry watches) {
        this.replica = replica;
        status(
                "parley.ready",
                "Whether this node serves writes and linearizable reads (1) or not (0).",
                status -> bit(status.ready()));
        status("parley.leader", "Whether this node is the leader (1) or not (0).", status -> bit(status.leader()));
        status("parley.epoch", "The leader epoch if this node is the leader, otherwise 0.", Replica.Status::epoch);
        status(
                "parley.applied.index",
                "Index of the last log entry that this node has applied.",
                Replica.Status::appliedIndex);
        status("parley.revision", "The current revision on this node.", Replica.Status::revision);
        bytes("parley.log.live", "Size in bytes of the log entries that have not been trimmed.", () -> replica.status()
                .logBytesLive());
        gauge(
                "parley.zookeeper.connected",
                "Whether this node is connected to ZooKeeper (1) or not (0).",
                () -> bit(facts.zookeeper().state().equals("connected")));
        FunctionCounter.builder("parley.zookeeper.digest.mismatches", facts, NodeFacts::zookeeperDigestMismatches)
                .description(
                        "Number of digest mismatches that this node's ZooKeeper server found while it was serving.")
                .register(registry);
        gauge("parley.peers.suspected", "Number of peers that are not responding to probes.", () -> facts.suspected()
                .size());
        gauge(
                "parley.history.conflicts",
                "Number of nodes whose history conflicts with this node's history.",
                () -> facts.historyConflicts().size());
        gauge(
                "parley.subsystems.missing",
                "Number of this node's components that are not working.",
                () -> board.subsystems().missing().size());
        gauge(
                "parley.exposed",
                "Whether other machines can reach this node without TLS or without access control (1) or not (0).",
                () -> bit(facts.isExposed()));
        gauge("parley.plugins.failed", "Number of plug-ins that this node could not load.", () -> facts.plugins()
                .failures());
        voters(facts, "parley.voters", "Number of voters in the embedded ZooKeeper ensemble.", VoterCount::total);
        voters(facts, "parley.voters.live", "Number of voters that are up.", VoterCount::live);
        voters(
                facts,
                "parley.failures.tolerated",
                "Number of additional nodes that can fail without the voters or the members losing"
                        + " their majority.",
                count -> FailureTolerance.of(count, replica, facts));
        gauge("parley.watches", "Number of open watches on this node.", () -> watches.list()
                .size());
        gauge(
                "parley.watch.lag.revisions",
                "Number of revisions by which the slowest watch lags behind.",
                () -> watchLag(replica, watches));
        gauge("parley.rollouts", "Number of configuration roll-outs in progress.", () -> rollouts(replica, true));
        gauge(
                "parley.rollouts.stopped",
                "Number of retained roll-outs that were stopped automatically.",
                () -> rollouts(replica, false));
        gauge(
                "parley.hooks.missed.events",
                "Number of events that hooks have missed since they were last saved.",
                () -> missedEvents(replica));
        bytes("parley.log.max", "Size in bytes at which the log is full.", facts::logBytesMax);
        gauge("parley.format.level", "The format level that the cluster uses.", () -> formatLevel(replica));
        gauge(
                "parley.format.level.supported",
                "The highest format level of this version.",
                () -> EntryCodec.FORMAT_LEVEL);
        seconds(
                "parley.uptime",
                "Seconds since the node's process started.",
                () -> facts.uptime().toMillis() / 1_000.0);
        trimHeldBy = MultiGauge.builder("parley.trim.held.by")
                .description("Set to 1 for each lagging node that prevents the log from being trimmed.")
                .register(registry);
        processes = new ProcessMeters(registry, replica);
        limits = new LimitMeters(registry, replica);
        bytes("parley.tables", "Size in bytes of this node's tables.", () -> (double) facts.tableBytes());
        damaged("state", () -> facts.tableDamage().isPresent());
        DiskMeters.register(registry, facts);
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
    }

    public LimitMeters limits() {
        return limits;
    }

    /** Adds the lag, the health of the chat, and the reasons for which writes are refused to the metrics. */
    public void checkup(NodeCheckup checkup) {
        ChatHealth chat = checkup.chat();
        damaged("chat", chat::isDamaged);
        gauge(
                "parley.chat.purge.overdue",
                "Whether this node has failed for an hour to purge removed chat messages (1) or not (0).",
                () -> bit(chat.isPurgeOverdue()));
        seconds(
                "parley.clock.behind",
                "Seconds by which this node's clock is behind the most advanced clock among its peers.",
                () -> chat.clockBehind().toMillis() / 1_000.0);
        seconds(
                "parley.apply.lag",
                "Seconds that this node takes to confirm that it is up to date.",
                checkup::lagSeconds);
        for (RefusalReason reason : RefusalReason.values()) {
            Gauge.builder("parley.writes.refused", () -> bit(checkup.refuses(reason)))
                    .description("Whether this node refuses some kind of write for this reason (1) or not (0).")
                    .tag("reason", reason.label())
                    .register(registry);
        }
    }

    /** Adds the waits of long requests to the metrics. */
    public void turns(Turns turns) {
        turnUsage = Optional.of(turns.usage());
        gauge("parley.turns.waiting", "Number of long requests that are waiting for a turn.", turns::waiting);
        FunctionCounter.builder("parley.turns.wait", turns.usage(), TurnUsage::waitedSeconds)
                .description("Seconds that long requests have spent waiting for a turn.")
                .baseUnit("seconds")
                .register(registry);
        FunctionCounter.builder("parley.turns.refused", turns.usage(), TurnUsage::refusals)
                .description("Number of long requests that were refused because too many were waiting.")
                .register(registry);
    }

    Optional<TurnUsage.Recent> recentTurns() {
        return turnUsage.flatMap(TurnUsage::recent);
    }

    /** Adds the number of keys to the metrics. */
    public void countKeys(LongSupplier nanos) {
        gauge("parley.keys", "Number of keys in the key-value store.", new KeyCounter(replica, nanos)::keys);
    }

    /** From now on also tells how long the certificate of this node is valid. */
    public void certificate(Supplier<Instant> expiry, LongSupplier epochMillis) {
        seconds(
                "parley.tls.expiry",
                "Seconds until the earliest expiry of a certificate that this node depends on.",
                () -> (expiry.get().toEpochMilli() - epochMillis.getAsLong()) / 1_000.0);
    }

    /** From now on also tells how much of the audit log was lost. */
    public void audit(AuditLog log) {
        FunctionCounter.builder("parley.audit.dropped", log, AuditLog::dropped)
                .description("Number of requests that could not be recorded in the audit log.")
                .register(registry);
    }

    /**
     * A request was answered, or its answer begun.
     *
     * @param route as the reference writes it; empty when there is none
     * @param nanos since it came, without what it waited for on purpose, see {@link Request#waits}
     */
    public void answered(String method, String route, int status, long nanos) {
        requests.computeIfAbsent(new Kind(method, route, status), this::timer).record(nanos, TimeUnit.NANOSECONDS);
    }

    /** The number of answered requests, without the requests of other nodes, which go on in an idle cluster. */
    public long clientRequests() {
        return requests.entrySet().stream()
                .filter(entry -> entry.getKey().isOfClient())
                .mapToLong(entry -> entry.getValue().count())
                .sum();
    }

    /** Measures what {@link #lastHour} tells until the end. */
    public void keepLastHour(LongSupplier epochMillis, CountDownLatch end) {
        lastHour.keep(() -> read(epochMillis.getAsLong()), end);
    }

    LastHour lastHour() {
        return lastHour;
    }

    /** Neither requests of other nodes count, which go on when there is no work, nor those that last as long as what they carry. */
    private LastHour.Reading read(long atMillis) {
        long count = 0;
        double micros = 0;
        for (Map.Entry<Kind, Timer> entry : requests.entrySet()) {
            Kind kind = entry.getKey();
            if (kind.isOfClient() && !TRANSFERS.contains(kind.route())) {
                count += entry.getValue().count();
                micros += entry.getValue().totalTime(TimeUnit.MICROSECONDS);
            }
        }
        Replica.Status status = replica.status();
        Runtime memory = Runtime.getRuntime();
        return new LastHour.Reading(
                atMillis,
                count,
                (long) micros,
                status.revision(),
                status.logBytesLive(),
                memory.totalMemory() - memory.freeMemory());
    }

    private Timer timer(Kind kind) {
        return Timer.builder("parley.http.requests")
                .description("Time until a response is sent or starts streaming, excluding waits that the client"
                        + " requested, such as long polls.")
                .tags("method", kind.method(), "route", kind.route(), "status", Integer.toString(kind.status()))
                .register(registry);
    }

    String scrape() {
        List<MultiGauge.Row<?>> rows = replica.status().trimHeldBy().stream()
                .<MultiGauge.Row<?>>map(node -> MultiGauge.Row.of(Tags.of("node", node), 1))
                .toList();
        trimHeldBy.register(rows, true);
        processes.refresh();
        limits.refresh();
        // On a virtual thread Java's BufferedWriter copies all it holds for each character, 17 MB for one answer.
        return CompletableFuture.supplyAsync(registry::scrape).join();
    }

    private void damaged(String tables, BooleanSupplier isDamaged) {
        Gauge.builder("parley.tables.damaged", () -> bit(isDamaged.getAsBoolean()))
                .description("Whether these tables have damage that has not been repaired (1) or not (0).")
                .tag("tables", tables)
                .register(registry);
    }

    private void status(String name, String what, ToDoubleFunction<Replica.Status> value) {
        gauge(name, what, () -> value.applyAsDouble(replica.status()));
    }

    private void voters(NodeFacts facts, String name, String what, ToDoubleFunction<VoterCount> value) {
        gauge(name, what, () -> facts.voters().count().map(value::applyAsDouble).orElse(Double.NaN));
    }

    private void gauge(String name, String what, DoubleSupplier value) {
        Gauge.builder(name, value::getAsDouble).description(what).register(registry);
    }

    private void bytes(String name, String what, DoubleSupplier value) {
        Gauge.builder(name, value::getAsDouble)
                .description(what)
                .baseUnit("bytes")
                .register(registry);
    }

    private void seconds(String name, String what, DoubleSupplier value) {
        Gauge.builder(name, value::getAsDouble)
                .description(what)
                .baseUnit("seconds")
                .register(registry);
    }

    /** Those under way, or those that clients stopped. */
    private static double rollouts(Replica replica, boolean underWay) {
        long[] count = {0};
        replica.view().ifPresent(newest -> {
            try (StateView view = newest) {
                Rollouts.visit(view, view.position().revision(), rollout -> {
                    count[0] += (underWay ? rollout.isUnderWay() : rollout.state() == Rollout.State.STOPPED) ? 1 : 0;
                    return true;
                });
            }
        });
        return count[0];
    }

    private static double missedEvents(Replica replica) {
        return replica.view()
                .map(view -> {
                    try (view) {
                        return (double) Hooks.all(view, view.position().revision()).stream()
                                .mapToLong(hook -> Hooks.missed(view, hook.id()).count())
                                .sum();
                    }
                })
                .orElse(Double.NaN);
    }

    private static double bit(boolean set) {
        return set ? 1 : 0;
    }

    private static double watchLag(Replica replica, WatcherRegistry watches) {
        long newest = replica.status().revision();
        return watches.list().stream()
                .mapToLong(watcher -> Math.max(0, newest - watcher.deliveredRevision()))
                .max()
                .orElse(0);
    }

    private static double formatLevel(Replica replica) {
        return replica.view()
                .map(view -> {
                    try (view) {
                        return (double) ClusterState.formatLevel(view);
                    }
                })
                .orElse(Double.NaN);
    }
}
