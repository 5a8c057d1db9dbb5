package dev.parley.http.cli.request;

import com.fasterxml.jackson.databind.JsonNode;
import dev.parley.http.cli.client.Endpoint;
import dev.parley.http.cli.client.NodeRequest;
import dev.parley.http.cli.console.CommandFailure;
import dev.parley.http.cli.console.ExitCode;
import dev.parley.http.cli.console.Terminal;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads a node's stream of server-sent events, each of which has one line of JSON as its data. */
public final class ServerSentEvents {
    private static final String NAME = "event: ";
    private static final String DATA = "data: ";

    private ServerSentEvents() {}

    /**
     * Passes the data of each unnamed event to {@code receiver}, until the node ends the stream with the event {@code end}.
     *
     * @param path encoded
     * @param count the number of events after which to stop early
     * @throws CommandFailure if the stream breaks off. It is not reopened on another node, which would repeat events.
     */
    public static void read(
            Endpoint endpoint, Terminal terminal, String path, long count, Consumer<JsonNode> receiver) {
        // A client that accepts nothing but events would receive a 503 as an event rather than as an error.
        Map<String, String> headers =
                Endpoint.withProof(terminal, Map.of("Accept", "text/event-stream, application/json;q=0.5"));
        Consumer<JsonNode> printer = event -> {
            receiver.accept(event);
            terminal.requireWritten();
        };
        new NodeRequest(endpoint.nodes(terminal), "GET", path, new byte[0], headers)
                .send(terminal, response -> read(response.getInputStream(), count, printer), Endpoint::refused)
                .ifPresent(cause -> {
                    throw new CommandFailure(ExitCode.UNAVAILABLE, "the stream ended because " + cause);
                });
    }

    /** Returns the cause if the stream broke off. */
    private static Optional<String> read(InputStream stream, long count, Consumer<JsonNode> receiver) {
        var lines = new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8));
        String name = "";
        String data = "";
        long received = 0;
        try {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith(NAME)) {
                    name = line.substring(NAME.length());
                } else if (line.startsWith(DATA)) {
                    data = line.substring(DATA.length());
                } else if (line.isEmpty() && !data.isEmpty()) {
                    if (name.isEmpty()) {
                        receiver.accept(Endpoint.readJson(data.getBytes(StandardCharsets.UTF_8)));
                        received++;
                    }
                    if (received == count || name.equals("end")) {
                        return Optional.empty();
                    }
                    if (name.equals("closing")) {
                        return Optional.of("the node is stopping");
                    }
                    name = "";
                    data = "";
                }
            }
            return Optional.of("the node closed the connection");
        } catch (IOException broken) {
            return Optional.of("the connection to the node was lost");
        }
    }
}
