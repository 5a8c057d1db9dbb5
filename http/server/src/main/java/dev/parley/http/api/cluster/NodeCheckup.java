package dev.parley.http.api.cluster;

import dev.parley.coordination.failure.FailedConnection;
import dev.parley.coordination.failure.FailureCause;
import dev.parley.coordination.gossip.chat.ChatHealth;
import dev.parley.coordination.tls.NodeTls;
import dev.parley.http.api.cluster.peer.PublishedSecret;
import dev.parley.http.api.secret.SecretHealth;
import dev.parley.http.api.settings.Environment;
import dev.parley.http.api.settings.HttpConfig;
import dev.parley.http.audit.AuditLog;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.DamagedTables;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Members;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds what needs an operator on this node. The gauges and {@code parley doctor} share it, so that they agree. Thread-safe. */
public final class NodeCheckup {
    private static final Logger LOG = LoggerFactory.getLogger(NodeCheckup.class);

    // The alerts ParleyLags and ParleyCertificateExpires have the same thresholds.
    private static final int LAG_SECONDS_MAX = 5;
    private static final Duration VALIDITY_MIN = Duration.ofDays(14);

    private final HttpConfig config;
    private final Replica replica;
    private final NodeFacts facts;
    private final ChatHealth chat;
    private final AuditLog audit;
    private final SecretHealth secrets;
    private final LongSupplier epochMillis;
    private final ApplyLag lag;

    public NodeCheckup(
            HttpConfig config,
            MemberStates node,
            AuditLog audit,
            SecretHealth secrets,
            Environment clocks,
            BooleanSupplier stopping) {
        this.config = config;
        this.replica = node.replica();
        this.facts = node.facts();
        this.chat = node.chat();
        this.audit = audit;
        this.secrets = secrets;
        this.epochMillis = clocks.epochMillis();
        this.lag = new ApplyLag(replica, clocks.nanos(), stopping);
    }

    public double lagSeconds() {
        return lag.seconds();
    }

    public ChatHealth chat() {
        return chat;
    }

    public boolean refuses(RefusalReason reason) {
        try {
            return facts.recentRefusals()
                            .filter(recent -> recent.contains(reason))
                            .isPresent()
                    || isInState(reason);
        } catch (DamagedTables unreadable) {
            // The node now stops serving, which has its own reason.
            LOG.atDebug().setCause(unreadable).log("could not check why writes are refused");
            return false;
        }
    }

    private boolean isInState(RefusalReason reason) {
        Replica.Status status = replica.status();
        return switch (reason) {
            case NOT_READY -> !status.accepting();
            case DISK_FULL -> facts.diskShortage().isPresent();
            case DISK_STALLED -> facts.isDiskStalled();
            case LOG_FULL -> facts.isLogFull(status);
            case AUDIT_LOG_FULL -> !audit.hasRoom();
            case CHAT_BROKEN -> chat.isBroken();
            case TOO_FEW_VOTES ->
                status.ready() && replica.view().map(this::lacksMajority).orElse(false);
            case KEY_MISSING ->
                status.ready() && !secrets.recentSummary().missingKeys().isEmpty();
            case ZOOKEEPER_QUOTA, ISSUER_UNAVAILABLE, NODE_FULL, QUOTA_EXCEEDED, UPGRADE_UNFINISHED -> false;
        };
    }

    private boolean lacksMajority(StateView view) {
        try (view) {
            List<Members.Member> members = Members.all(view);
            Set<String> alive = facts.alive();
            long running = members.stream()
                    .map(Members.Member::node)
                    .filter(node -> alive.contains(node) || node.equals(config.node()))
                    .count();
            return !members.isEmpty() && running < Members.storesToTrim(members.size());
        }
    }

    List<NodeFinding> findings() {
        List<NodeFinding> findings = new ArrayList<>();
        facts.connectionFailures().stream()
                .filter(failure -> !isSymptom(failure))
                .forEach(failure -> findings.add(new NodeFinding(
                        "connection", failure.text(), failure.cause().remedy())));
        Stream.of(RefusalReason.values())
                .filter(this::refuses)
                .map(this::explain)
                .forEach(findings::add);
        facts.tableDamage()
                .ifPresent(
                        damage -> findings.add(
                                new NodeFinding(
                                        "tables-damaged",
                                        "has found damage in its tables: " + damage,
                                        "check the node's disk; the node copies the tables as soon as another node is ready. Restore a single node from a backup")));
        checkReplication(findings);
        checkSecurity(findings);
        checkPendingSecrets(findings);
        if (facts.plugins().failures() > 0) {
            findings.add(new NodeFinding(
                    "plugin-failed",
                    "runs without a plug-in that it could not load",
                    "see the node's log file; fix or remove the plug-in, and restart the node"));
        }
        return findings;
    }

    /** The node's own server closes each connection for as long as it has no quorum, whatever the cause. */
    private boolean isSymptom(FailedConnection failure) {
        return failure.port() == FailedConnection.Port.CLIENT
                && failure.cause() == FailureCause.CLOSED
                && facts.zookeeper().mode().equals("embedded");
    }

    private NodeFinding explain(RefusalReason reason) {
        NodeFinding general = reason.finding();
        if (reason == RefusalReason.DISK_FULL) {
            return facts.diskShortage()
                    .map(disk -> new NodeFinding(general.kind(), general.what() + ": " + disk.text(), disk.remedy()))
                    .orElse(general);
        }
        String problem = replica.status().problem();
        String why = problem.isEmpty() ? facts.waitingFor() : problem;
        return reason == RefusalReason.NOT_READY && !why.isEmpty()
                ? new NodeFinding(general.kind(), general.what() + ": " + why, general.remedy())
                : general;
    }

    private void checkReplication(List<NodeFinding> findings) {
        Replica.Status status = replica.status();
        if (!facts.historyConflicts().isEmpty()) {
            findings.add(new NodeFinding(
                    "history-conflict",
                    "has found a node with a different history",
                    "before you change anything, run parley doctor with that node as its --endpoint"));
        }
        if (facts.zookeeperDigestMismatches() > 0) {
            findings.add(new NodeFinding(
                    "digest-mismatch",
                    "has found since its start that its ZooKeeper server's data differs from the leader's",
                    "see the messages from ZooKeeper in docs/troubleshooting.md"));
        }
        if (status.logBytesLive() > facts.logBytesMax() / 2 && !facts.isLogFull(status)) {
            findings.add(new NodeFinding(
                    "log-grows",
                    "reports that the log is more than half full",
                    RefusalReason.LOG_FULL.finding().remedy()));
        }
        double seconds = status.ready() ? lagSeconds() : 0;
        if (seconds > LAG_SECONDS_MAX) {
            findings.add(new NodeFinding(
                    "lag",
                    "took " + (long) seconds + "s to catch up with the cluster",
                    "if this persists, check the node's processors, disk and connection to ZooKeeper"));
        }
    }

    private void checkPendingSecrets(List<NodeFinding> findings) {
        try {
            List<String> missing =
                    replica.status().ready() ? secrets.recentSummary().missingForPending() : List.of();
            if (!missing.isEmpty()) {
                findings.add(new NodeFinding(
                        "review-key-missing",
                        "lacks the key " + String.join(" and ", missing) + ", without which an open review cannot be"
                                + " approved",
                        "run parley config secrets to find the review; reject it and request a new one, or add the"
                                + " key to config.key-file and restart the node"));
            }
        } catch (DamagedTables unreadable) {
            // The damage has its own finding.
            LOG.atDebug().setCause(unreadable).log("could not check the keys of pending secrets");
        }
    }

    private void checkSecurity(List<NodeFinding> findings) {
        Instant now = Instant.ofEpochMilli(epochMillis.getAsLong());
        config.tls()
                .map(NodeTls::expiry)
                .filter(expiry -> expiry.isBefore(now.plus(VALIDITY_MIN)))
                .ifPresent(expiry -> findings.add(new NodeFinding(
                        "certificate",
                        "depends on a certificate that " + (expiry.isBefore(now) ? "expired" : "expires") + " at "
                                + expiry,
                        "renew the certificate or its CA; a running node loads the new files. To renew a certificate"
                                + " from parley cert create, run that command with the same --out")));
        config.tls()
                .map(tls -> tls.links().peersOfRemovedAuthorities())
                .filter(peers -> !peers.isEmpty())
                .ifPresent(peers -> findings.add(new NodeFinding(
                        "removed-ca",
                        "still has links that were opened with certificates of a CA that has since been removed, from "
                                + String.join(", ", peers),
                        "restart the nodes one at a time; that also ends the connections between their ZooKeeper"
                                + " servers, which outlive their CA too")));
        if (facts.acceptsPublishedSecret()) {
            findings.add(new NodeFinding("published-secret", PublishedSecret.FINDING, PublishedSecret.REMEDY));
        }
        if (facts.isExposed()) {
            findings.add(new NodeFinding(
                    "exposed",
                    "refuses clients from other machines, because it lacks TLS or enforced access control",
                    "see docs/operating/security.md, or set http.allow-plaintext if the network is trusted"));
        }
        if (audit.dropped() > 0) {
            findings.add(new NodeFinding(
                    "audit-incomplete",
                    "has left " + audit.dropped() + " requests out of its audit log since its start",
                    RefusalReason.AUDIT_LOG_FULL.finding().remedy()));
        }
    }
}
