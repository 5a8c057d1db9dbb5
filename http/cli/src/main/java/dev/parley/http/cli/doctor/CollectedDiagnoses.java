package dev.parley.http.cli.doctor;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import tools.jackson.databind.JsonNode;

/**
 * The responses to {@code GET /v1/diagnosis} of the asked node and of the peers that it reaches. Each may be a problem instead.
 */
record CollectedDiagnoses(Response own, List<Response> peers) {
    /** One node's response, and the time on this machine's clock before the request and after the response. */
    record Response(String node, JsonNode body, long sentMillis, long receivedMillis) {}

    /** @param get returns the response to a path, or the problem with which it was refused */
    static CollectedDiagnoses collect(Function<String, JsonNode> get, LongSupplier epochMillis) {
        long sent = epochMillis.getAsLong();
        JsonNode body = get.apply("/v1/diagnosis");
        var own = new Response(body.path("node").asString(""), body, sent, epochMillis.getAsLong());
        List<Response> peers = new ArrayList<>();
        for (JsonNode peer : body.path("peers")) {
            if (peer.path("reachable").asBoolean(false)) {
                String node = peer.path("id").asString("");
                long forwarded = epochMillis.getAsLong();
                JsonNode response = get.apply("/v1/members/" + node + "/diagnosis");
                peers.add(new Response(node, response, forwarded, epochMillis.getAsLong()));
            }
        }
        return new CollectedDiagnoses(own, peers);
    }

    boolean hasResponded(String node) {
        return peers.stream()
                .anyMatch(peer -> peer.node().equals(node) && peer.body().has("findings"));
    }

    /** Whether the asked node reaches peers that cannot reach it. Such a node hears nothing from them, and takes them for down. */
    boolean isAskedNodeUnreachable() {
        return own.body().path("findings").valueStream().anyMatch(finding -> finding.path("kind")
                .asString("")
                .equals("unreachable"));
    }
}
