package dev.parley.http.cli.shared.request;

import dev.parley.client.failover.Failover;
import dev.parley.client.failover.RequestFailure;
import dev.parley.client.failover.RequestTimeouts;
import dev.parley.client.failover.SseConnection;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.FailureMessages;
import dev.parley.http.cli.shared.client.NodeRequest;
import dev.parley.http.cli.shared.client.SharedJson;
import dev.parley.http.cli.shared.output.WaitNotice;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.Terminal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Follows a stream of events that has no revisions to resume from. If the stream breaks off and there is another endpoint or a newer
 * token, it is opened again, and the events that the new node replays are skipped.
 */
public final class ServerSentEvents {
    /** More than a node replays of its events or of a process's output. */
    private static final int REPLAYED_MAX = 20_000;

    private static final long RECONNECT_DELAY_MILLIS = 500;

    private final Endpoint endpoint;
    private final Terminal terminal;
    private final int remembered;

    /** Digests of the most recent events, each with the number of the connection that delivered it. */
    private final LinkedHashMap<UUID, Integer> recent = new LinkedHashMap<>();

    private ServerSentEvents(Endpoint endpoint, Terminal terminal, int remembered) {
        this.endpoint = endpoint;
        this.terminal = terminal;
        this.remembered = remembered;
    }

    /**
     * Passes the data of each unnamed event to {@code receiver}, until the node ends the stream with the event {@code end}.
     *
     * @param path encoded
     * @param count the number of events after which to stop early
     * @throws CommandFailure if the stream breaks off and no other node continues it
     */
    public static void read(
            Endpoint endpoint, Terminal terminal, String path, long count, Consumer<JsonNode> receiver) {
        new ServerSentEvents(endpoint, terminal, REPLAYED_MAX).follow(path, count, receiver);
    }

    /** Like {@link #read}, for a stream that begins with the current state and may return to an earlier state. */
    public static void readStates(
            Endpoint endpoint, Terminal terminal, String path, long count, Consumer<JsonNode> receiver) {
        new ServerSentEvents(endpoint, terminal, 1).follow(path, count, receiver);
    }

    private void follow(String path, long count, Consumer<JsonNode> receiver) {
        Failover failover = endpoint.failover(terminal);
        long left = count;
        for (int connection = 0; left > 0; connection++) {
            Map<String, String> token = endpoint.credentials(terminal);
            try (SseConnection stream = open(failover, path, connection)) {
                while (left > 0) {
                    SseConnection.Event event = stream.next();
                    if (event.name().equals("end")) {
                        return;
                    }
                    JsonNode data = SharedJson.read(event.data().getBytes(StandardCharsets.UTF_8));
                    if (event.name().isEmpty() && isNew(data, connection)) {
                        receiver.accept(data);
                        terminal.requireWritten();
                        left--;
                    }
                }
            } catch (IOException broken) {
                // A node closes a stream whose token has expired.
                if (!token.equals(endpoint.credentials(terminal))) {
                    continue;
                }
                String message = "the stream ended because " + broken.getMessage();
                if (endpoint.nodes(terminal).size() == 1) {
                    throw new CommandFailure(ExitCode.UNAVAILABLE, message);
                }
                terminal.err().println("parley: " + message + "; reconnecting");
            }
        }
    }

    @SuppressWarnings("try") // The notice only needs to be closed.
    private SseConnection open(Failover failover, String path, int connection) {
        endpoint.installTls(terminal);
        try (var notice = WaitNotice.start(terminal, "a response from one of " + endpoint.nodes(terminal))) {
            Failover.pause(connection == 0 ? 0 : RECONNECT_DELAY_MILLIS, false);
            return new SseConnection(failover, path, RequestTimeouts.onePass(NodeRequest.ANSWERS_WITHIN));
        } catch (RequestFailure failure) {
            throw FailureMessages.of(failure);
        }
    }

    private boolean isNew(JsonNode data, int connection) {
        // The revision at which a node happens to read a state is not part of the state.
        JsonNode content = data instanceof ObjectNode object ? object.deepCopy().without("revision") : data;
        String identity = data.path("id").asString(content.toString());
        Integer earlier = recent.putLast(UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8)), connection);
        if (recent.size() > remembered) {
            recent.pollFirstEntry();
        }
        return earlier == null || earlier == connection;
    }
}
