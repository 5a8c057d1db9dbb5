package dev.parley.client.instance;

import dev.parley.client.instance.ConfigVersion.Origin;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The JSON in which a process leaves its undelivered rejections of roll-outs to the next one. */
final class StoredRejections {
    private StoredRejections() {}

    static JsonNode encode(List<Rejection> rejections) {
        ArrayNode all = JsonNodeFactory.instance.arrayNode();
        for (Rejection rejection : rejections) {
            // The next process finds out by itself whether the stable values still fail.
            if (!rejection.version().isStable) {
                ObjectNode json = all.addObject().put("reason", rejection.reason());
                write(rejection.version(), json.putObject("version"));
                if (rejection.running() != null) {
                    write(rejection.running(), json.putObject("running"));
                }
            }
        }
        return all;
    }

    private static void write(ConfigVersion version, ObjectNode json) {
        json.put("etag", version.etag)
                .put("legacy", version.origin != Origin.POLL)
                .put("stable", version.isStable)
                .put("revision", version.revision);
        version.rollouts.forEach(json.putArray("rollouts")::add);
    }

    /** Also reads the format of 1.0, an object with a reason for each roll-out's id. Leaves out what is damaged. */
    static List<Rejection> decode(JsonNode stored) {
        List<Rejection> rejections = new ArrayList<>();
        for (Map.Entry<String, JsonNode> old : stored.properties()) {
            if (old.getKey().matches("[0-9]{1,18}")) {
                var version =
                        new ConfigVersion(Origin.LEGACY, "", false, 0, Map.of(), Set.of(Long.valueOf(old.getKey())));
                rejections.add(new Rejection(version, null, old.getValue().asString("")));
            }
        }
        for (JsonNode json : stored) {
            if (json.has("version")) {
                ConfigVersion version = read(json.path("version"));
                ConfigVersion running = json.has("running") ? read(json.path("running")) : null;
                boolean isLate = json.path("version").equals(json.path("running"));
                rejections.add(new Rejection(
                        version, isLate ? version : running, json.path("reason").asString("")));
            }
        }
        return rejections;
    }

    private static ConfigVersion read(JsonNode json) {
        Set<Long> rollouts = new HashSet<>();
        json.path("rollouts").forEach(id -> rollouts.add(id.asLong(0)));
        return new ConfigVersion(
                json.path("legacy").asBoolean(false) ? Origin.LEGACY : Origin.POLL,
                json.path("etag").asString("").replaceAll("[^!-~]", ""),
                json.path("stable").asBoolean(false),
                json.path("revision").asLong(0),
                Map.of(),
                rollouts);
    }
}
