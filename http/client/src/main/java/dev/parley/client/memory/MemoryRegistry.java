package dev.parley.client.memory;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Serves the members of groups, and supervised singletons, which stay pending because there is no node to run them. */
final class MemoryRegistry {
    private final Map<String, JsonNode> membersByPath = new HashMap<>();
    private final Map<String, JsonNode> singletons = new HashMap<>();
    private final Set<String> kinds = new TreeSet<>(Set.of("callback", "command", "cron", "heartbeat"));
    private boolean knowsAllKinds;

    void declarePlugInKinds(List<String> plugInKinds) {
        kinds.addAll(plugInKinds);
        knowsAllKinds = true;
    }

    MemoryResponse serveGroup(MemoryRequest request) {
        if (request.is("GET")) {
            return members(request.rest() + "/members/");
        }
        if (request.is("PUT")) {
            membersByPath.put(request.rest(), request.json());
        } else {
            membersByPath.remove(request.rest());
        }
        return MemoryResponse.empty(204);
    }

    private MemoryResponse members(String prefix) {
        ObjectNode group = MemoryResponse.object();
        ArrayNode members = group.putArray("members");
        membersByPath.forEach((path, data) -> {
            if (path.startsWith(prefix)) {
                members.addObject()
                        .put("member", path.substring(prefix.length()))
                        .set("data", data);
            }
        });
        return MemoryResponse.ok(group);
    }

    MemoryResponse serveSingleton(MemoryRequest request) {
        JsonNode specification = request.json();
        String name = specification.path("name").asString(request.rest());
        if (request.is("POST")) {
            MemoryRules.checkName(name, 422, "specification-faulty");
            MemoryRules.require(
                    !knowsAllKinds || kinds.contains(specification.path("kind").asString("")),
                    422,
                    "specification-faulty",
                    "The kind must be one of " + String.join(", ", kinds) + ".");
            if (!singletons.computeIfAbsent(name, absent -> specification).equals(specification)) {
                throw new MemoryRefusal(409, "name-taken");
            }
        }
        if (!singletons.containsKey(name)) {
            throw new MemoryRefusal(404, "no-such-process");
        }
        if (request.is("DELETE")) {
            singletons.remove(name);
        }
        return MemoryResponse.ok(MemoryResponse.object().put("name", name).put("state", "pending"));
    }
}
