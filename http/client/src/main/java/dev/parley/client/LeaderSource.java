package dev.parley.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.parley.client.failover.ClientRequest;
import dev.parley.client.failover.Failover;
import dev.parley.client.failover.SseConnection;
import java.io.IOException;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Follows the value of an election's leader. Each stream begins with the current leader, so a new stream needs no position. */
final class LeaderSource implements LiveValue.Source<Optional<String>> {
    private static final long RECONNECT_DELAY_MILLIS = 100;

    private final Nodes nodes;
    private final String path;
    private volatile Optional<SseConnection> stream = Optional.empty();

    LeaderSource(Nodes nodes, String election) {
        this.nodes = nodes;
        this.path = LockRequest.Kind.ELECTION.path(election);
    }

    /** Reads the leader once, without a stream. */
    Optional<String> read() {
        return leaderIn(nodes.send(ClientRequest.get(path)).json());
    }

    private static Optional<String> leaderIn(JsonNode election) {
        JsonNode leader = election.path("leader");
        return leader.isObject() ? Optional.of(leader.path("value").asString("")) : Optional.empty();
    }

    @Override
    public Optional<String> open() {
        Optional<String> leader = read();
        stream = Optional.of(new SseConnection(nodes.failover(), path + "/watch", nodes.timeouts()));
        return leader;
    }

    @Override
    public Optional<Optional<String>> next() {
        try {
            while (true) {
                SseConnection.Event event = stream.orElseThrow().next();
                if (event.name().isEmpty()) {
                    return Optional.of(leaderIn(NodeReply.parsed(event.data().getBytes(UTF_8))));
                }
            }
        } catch (IOException ended) {
            Failover.pause(RECONNECT_DELAY_MILLIS, false);
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        stream.ifPresent(SseConnection::close);
    }
}
