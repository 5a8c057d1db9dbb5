package dev.parley.consistency.scenario;

import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.run.TestContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Leases that are renewed in the background as Parley's clients renew theirs: through one node, until that node fails a request. */
final class RenewedLeases implements AutoCloseable {
    private static final Duration TTL = Duration.ofSeconds(10);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration SILENCE_MAX = Duration.ofSeconds(2);

    private final TestContext context;
    private final List<NodeClient> nodes;
    private final List<String> ids;
    private volatile Optional<String> failure = Optional.empty();
    private volatile boolean isRenewing = true;

    /** The leases belong to the user of the given clients, and the suite's own user renews them. */
    RenewedLeases(TestContext context, Crowd owner, int count) {
        this.context = context;
        nodes = context.nodes().stream()
                .map(node -> node.withTimeout(SILENCE_MAX))
                .toList();
        ids = Stream.generate(() -> grant(owner)).limit(count).toList();
    }

    private String grant(Crowd owner) {
        String id = owner.write("POST", "/v1/leases", "{\"ttl\":\"" + TTL.toSeconds() + "s\"}")
                .get("id")
                .asText();
        Thread.startVirtualThread(() -> renew(id));
        return id;
    }

    private void renew(String id) {
        int node = 0;
        while (isRenewing) {
            Reply reply = nodes.get(node).send("POST", "/v1/leases/" + id + ":keepalive");
            if (reply.status() == 404 || reply.status() == 500) {
                failure = Optional.of("A renewal of the lease " + id + " through "
                        + nodes.get(node).name() + " got " + reply.describe());
                return;
            }
            if (!reply.success()) {
                node = (node + 1) % nodes.size();
            }
            LockSupport.parkNanos((reply.success() ? INTERVAL : INTERVAL.dividedBy(10)).toNanos());
        }
    }

    List<String> ids() {
        return ids;
    }

    /** Stops the renewals, and reports a violation if one of them has failed. */
    @Override
    public void close() {
        isRenewing = false;
        failure.ifPresent(sentence -> context.reportViolation("lost-lease", sentence + "."));
    }
}
