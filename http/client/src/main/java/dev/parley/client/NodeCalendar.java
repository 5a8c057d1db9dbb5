package dev.parley.client;

import dev.parley.client.failover.ClientRequest;
import dev.parley.client.failover.NodeResponse;
import dev.parley.client.failover.RequestTimeouts;
import java.time.Instant;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Asks {@code GET /v1/calendar}. */
final class NodeCalendar implements JobCalendar {
    @Override
    public RecurringJob.Turn ask(Nodes nodes, Schedule schedule, Optional<Instant> from) {
        RequestTimeouts timeouts = nodes.timeouts();
        ClientRequest request = ClientRequest.get("/v1/calendar?schedule=" + ClientRequest.encode(schedule.expression())
                        + "&zone=" + ClientRequest.encode(schedule.zone().getId())
                        + from.map(time -> "&from=" + time.getEpochSecond()).orElse(""))
                .withNodeTimeout(timeouts);
        NodeResponse response = Nodes.call(() -> nodes.failover().sendToUpgraded(request, timeouts));
        JsonNode times = NodeReply.parsed(response.body());
        return new RecurringJob.Turn(required(times, "now"), time(times, "due"), required(times, "next"));
    }

    private static Instant required(JsonNode times, String field) {
        return time(times, field)
                .orElseThrow(() -> new ParleyException(
                        ParleyException.Outcome.NOT_APPLIED,
                        "the server is not a Parley node: its calendar lacks " + field));
    }

    private static Optional<Instant> time(JsonNode times, String field) {
        return times.optional(field)
                .filter(JsonNode::isIntegralNumber)
                .map(time -> Instant.ofEpochSecond(time.asLong(0)));
    }
}
