package dev.parley.http.cli.doctor;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Checks that every ready member can open the stored secrets. Each node has its own key file, so each one is asked. */
public final class SecretsCheck {
    /** A user of {@code parley dev} or {@code parley cluster} has never set {@code config.key-file}. */
    public static final String KEY_FILE = "The key file is the file that config.key-file names in a node's"
            + " configuration, or config.key in the data directory of parley dev and parley cluster";

    private SecretsCheck() {}

    /** @param get returns the response to a path, or the problem with which it was refused */
    public static List<Diagnosis> of(String ownNode, Function<String, JsonNode> get) {
        JsonNode health = get.apply("/v1/health");
        if (!health.has("secrets")) {
            return List.of();
        }
        List<Diagnosis> findings = new ArrayList<>();
        ofNode("node " + ownNode, health).ifPresent(findings::add);
        for (JsonNode member : health.path("nodes")) {
            String node = member.path("id").asString("");
            if (!node.equals(ownNode) && member.path("state").asString("").equals("ready")) {
                ofNode("node " + node, get.apply("/v1/members/" + node + "/health"))
                        .ifPresent(findings::add);
            }
        }
        return findings;
    }

    /** @param health that node's response to {@code /v1/health} */
    public static Optional<Diagnosis> ofNode(String subject, JsonNode health) {
        JsonNode secrets = health.path("secrets");
        if (secrets.path("unopenable").asInt(0) == 0) {
            return Optional.empty();
        }
        String what = subject + " cannot open " + secrets.path("unopenable") + " of " + secrets.path("stored")
                + " stored secrets";
        String missing = secrets.path("missing_keys")
                .valueStream()
                .map(JsonNode::asString)
                .collect(Collectors.joining(" and "));
        return Optional.of(
                missing.isEmpty()
                        ? Diagnosis.error(what, "run parley config secrets to see which secrets are affected, and why")
                        : Diagnosis.error(
                                what + ", because it lacks the key " + missing,
                                "add the key to its config.key-file and restart the node; parley config secrets lists the secrets. "
                                        + KEY_FILE));
    }
}
