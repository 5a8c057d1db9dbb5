package dev.parley.http.cli.shared.client;

import dev.parley.client.failover.NodeResponse;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.io.IOException;
import java.net.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** What a node answered that did what it was asked to. */
public record NodeAnswer(HttpHeaders headers, byte[] body) {
    public static NodeAnswer read(NodeResponse answer) throws IOException {
        return new NodeAnswer(answer.headers(), answer.stream().readAllBytes());
    }

    public Optional<String> header(String name) {
        return headers.firstValue(name);
    }

    public String text() {
        return new String(body, StandardCharsets.UTF_8);
    }

    /** @throws CommandFailure when it is none, as another program than a node may answer */
    public JsonNode json() {
        try {
            return Endpoint.JSON.readTree(body);
        } catch (JacksonException malformed) {
            throw new CommandFailure(
                            ExitCode.FAILED, "the response is not JSON; check that the endpoint is a Parley node")
                    .asInconclusive();
        }
    }

    /** The revision that the node read or wrote. */
    public long revision() {
        return headers.firstValueAsLong("Parley-Revision")
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.FAILED, "the response has no revision; check that the endpoint is a Parley node"));
    }

    /** The time on the node's clock, to the second. */
    public Optional<Instant> date() {
        try {
            return header("Date")
                    .map(DateTimeFormatter.RFC_1123_DATE_TIME::parse)
                    .map(Instant::from);
        } catch (DateTimeException malformed) {
            return Optional.empty();
        }
    }
}
