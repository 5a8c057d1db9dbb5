package dev.parley.http.api.cluster;

import dev.parley.coordination.failure.FailedConnection;
import dev.parley.coordination.gossip.chat.ChatHealth;
import dev.parley.coordination.health.DiskStatus;
import dev.parley.coordination.health.StatusBoard;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.api.settings.HttpConfig;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.replica.Replica.Status;
import io.javalin.http.Context;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** {@code /v1/status}, {@code /livez} and {@code /readyz}: this node, as it sees itself. */
public final class StatusResource implements Resource {
    /** Probes written for etcd send these parameters, which do not apply to the checks of a node. */
    private static final List<String> IGNORED_BY_PROBES = List.of("verbose", "exclude");

    private final HttpConfig config;
    private final NodeFacts facts;
    private final BooleanSupplier stopping;
    private final StatusBoard board;
    private final ChatHealth chat;
    private final ReadinessLatch readiness = new ReadinessLatch();

    public StatusResource(
            HttpConfig config, NodeFacts facts, BooleanSupplier stopping, StatusBoard board, ChatHealth chat) {
        this.config = config;
        this.facts = facts;
        this.stopping = stopping;
        this.board = board;
        this.chat = chat;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.local("/livez", RouteRights.PUBLIC, AuditClass.NONE)
                        .get("check whether the node is alive", this::alive),
                Route.local("/readyz", RouteRights.PUBLIC, AuditClass.NONE)
                        .get("check whether the node is ready", this::ready),
                Route.local("/v1/status", RouteRights.CLUSTER, AuditClass.CONTROL)
                        .get("read the node's status", this::status));
    }

    private Answer alive(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        request.params(List.of(), IGNORED_BY_PROBES);
        return Answer.json(
                200, new JsonWriter(16).object().name("alive").bool(true).end());
    }

    private Answer ready(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Params params = request.params(List.of("consistency"), IGNORED_BY_PROBES);
        boolean stale = ReadLevel.of(params).stale();
        Status status = request.replica().status();
        boolean ready = !leaves() && (stale ? status.staleReady() : readiness.isReady(status) && !hasSteppedAside());
        if (!ready) {
            throw notReady(why(status), missing(status, stale));
        }
        if (!stale && !chat.isReady()) {
            throw notReady("The node is still copying the chat from the other members.", List.of("chat"));
        }
        JsonWriter json = new JsonWriter(64);
        json.object().name("ready").bool(true).name("missing").array().endArray();
        facts.diskShortage().ifPresent(shortage -> DiskReport.write(json, shortage));
        return Answer.json(200, json.end());
    }

    private Problem notReady(String why, List<String> missing) {
        return Problem.of(ProblemType.NOT_READY, why)
                .with(json -> json.name("ready").bool(false))
                .with(json -> {
                    json.name("missing").array();
                    missing.forEach(json::text);
                    json.endArray();
                })
                .with(json -> json.name("zookeeper").text(facts.zookeeper().state()));
    }

    /** Stopping, or asked to take no new work. */
    private boolean leaves() {
        return stopping.getAsBoolean() || board.isDraining();
    }

    private boolean hasSteppedAside() {
        return facts.ownDisk()
                .filter(disk -> disk.state() == DiskStatus.State.STEPPED_ASIDE)
                .isPresent();
    }

    /** A deposed leader's last report can outlive the election, so the highest epoch counts. */
    private Optional<String> zooKeeperLeader() {
        Set<String> suspected = facts.suspected();
        return board.reports().disks().current().entrySet().stream()
                .filter(report -> report.getValue().ledEpoch().isPresent() && !suspected.contains(report.getKey()))
                .max(Comparator.comparingLong(
                        report -> report.getValue().ledEpoch().orElseThrow()))
                .map(Map.Entry::getKey);
    }

    private List<String> missing(Status status, boolean stale) {
        List<String> missing = new ArrayList<>();
        if (!stale && facts.isDiskStalled()) {
            missing.add("persistence");
        }
        if (!stale && !facts.zookeeper().state().equals("connected")) {
            missing.add("cluster");
        }
        if (!(stale ? status.staleReady() : status.ready())) {
            missing.add("store");
        }
        if (leaves()) {
            missing.add("gateway");
        }
        return missing;
    }

    private String why(Status status) {
        if (board.isDraining() && !stopping.getAsBoolean()) {
            return "The node is being drained.";
        }
        if (stopping.getAsBoolean()) {
            return "The node is stopping.";
        }
        if (facts.isDiskStalled() && status.problem().isEmpty()) {
            return "The node's disk has stalled.";
        }
        return status.problem().isEmpty()
                ? "The store is not ready yet."
                : "The store is broken: " + status.problem() + ".";
    }

    private Answer status(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        request.params(List.of());
        Status status = request.replica().status();
        NodeFacts.ZooKeeper zookeeper = facts.zookeeper();
        JsonWriter json = new JsonWriter(512);
        json.object().name("node").text(config.node());
        json.name("cluster").text(config.cluster());
        json.name("version").text(config.version());
        json.name("role").text(status.leader() ? "leader" : "follower");
        json.name("ready").bool(status.ready());
        json.name("applied_index").number(status.appliedIndex());
        json.name("revision").number(status.revision());
        json.name("log_bytes").number(status.logBytesLive());
        if (facts.isLogFull(status)) {
            json.name("log_full").bool(true);
        }
        json.name("zookeeper").object();
        json.name("state").text(zookeeper.state()).name("mode").text(zookeeper.mode());
        zooKeeperLeader().ifPresent(leader -> json.name("leader").text(leader));
        facts.entryBytesMax().ifPresent(bytes -> json.name("entry_bytes_max").number(bytes));
        json.end();
        facts.voters().count().ifPresent(voters -> VoterJson.write(json, voters, request.replica(), facts));
        if (facts.voters().overridesPeers()) {
            json.name("peers_overridden").bool(true);
        }
        facts.formatLevelMax().ifPresent(level -> json.name("format_level_max").number(level));
        json.name("uptime_seconds").number(facts.uptime().toSeconds());
        json.name("trim_held_by").array();
        status.trimHeldBy().forEach(json::text);
        json.endArray();
        facts.rebuild().ifPresent(rebuild -> {
            json.name("rebuild").object().name("state").text(rebuild.state());
            json.name("why").text(rebuild.why());
            if (!rebuild.from().isEmpty()) {
                json.name("from").text(rebuild.from());
                json.name("bytes").number(rebuild.bytes());
                json.name("bytes_total").number(rebuild.bytesTotal());
            }
            json.end();
        });
        List<HistoryConflict> conflicts = facts.historyConflicts();
        if (!conflicts.isEmpty()) {
            json.name("history_conflicts").array();
            conflicts.forEach(conflict -> conflict.writeTo(json));
            json.endArray();
        }
        if (!facts.setAside().isEmpty()) {
            json.name("set_aside").array();
            facts.setAside().forEach(json::text);
            json.endArray();
        }
        facts.diskShortage().ifPresent(shortage -> DiskReport.write(json, shortage));
        facts.ownDisk().ifPresent(disk -> DiskJson.write(json, disk));
        writeFailures(json, facts.connectionFailures());
        if (!facts.waitingFor().isEmpty()) {
            json.name("waiting_for").text(facts.waitingFor());
        }
        if (!status.problem().isEmpty()) {
            json.name("problem").text(status.problem());
        }
        return Answer.json(200, json.end());
    }

    private static void writeFailures(JsonWriter json, List<FailedConnection> failures) {
        if (failures.isEmpty()) {
            return;
        }
        json.name("failures").array();
        for (FailedConnection failure : failures) {
            json.object().name("port").text(failure.port().label());
            json.name("address").text(failure.address());
            json.name("cause").text(failure.cause().label());
            json.name("seconds").number(failure.lasted().toSeconds());
            json.name("what").text(failure.text());
            json.name("remedy").text(failure.cause().remedy()).end();
        }
        json.endArray();
    }
}
