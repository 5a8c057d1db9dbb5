package dev.parley.client.memory;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Serves the layers of applications to bindings, and remembers what each binding has made of them. */
final class MemoryApplications {
    private static final String SHARED = "application";

    private record Verdict(String application, long revision, Optional<String> rejection) {}

    private record Leaf(List<String> path, JsonNode value) {}

    private final MemoryKeyspace entries;
    private final Map<String, Verdict> verdictsBySession = new HashMap<>();

    MemoryApplications(MemoryKeyspace entries) {
        this.entries = entries;
    }

    MemoryResponse serve(MemoryRequest request, MemoryCluster cluster) throws InterruptedException {
        if (request.parameter("as").equals("tree")) {
            return MemoryResponse.ok(merge(layers(request).path("layers")));
        }
        String etag = request.header("If-None-Match");
        long known = etag.isEmpty() ? -1 : Long.parseLong(etag);
        noteVerdict(request, known);
        boolean hasChanged = cluster.await(() -> entries.lastChange() != known, request.hold());
        return (hasChanged ? MemoryResponse.ok(layers(request)) : MemoryResponse.empty(304))
                .with("ETag", entries.lastChange())
                .with("Parley-Stable", true);
    }

    /** A poll that the client has cancelled may arrive late, so it must neither revive a session nor replace a newer verdict. */
    private void noteVerdict(MemoryRequest request, long known) {
        String session = request.header("Parley-Session");
        String said = request.header("Parley-Verdict");
        String reason = URLDecoder.decode(request.header("Parley-Reason"), UTF_8);
        var verdict =
                new Verdict(request.rest(), known, said.equals("rejected") ? Optional.of(reason) : Optional.empty());
        if (said.equals("leaving") || session.isEmpty()) {
            verdictsBySession.remove(session);
        } else if (known < 0) {
            verdictsBySession.putIfAbsent(session, verdict);
        } else if (!said.equals("trying")) {
            verdictsBySession.computeIfPresent(session, (same, last) -> last.revision() > known ? last : verdict);
        }
    }

    boolean haveAllReported(String application) {
        return verdictsOf(application).allMatch(verdict -> verdict.revision() == entries.lastChange());
    }

    List<String> rejections(String application) {
        return verdictsOf(application)
                .flatMap(verdict -> verdict.rejection().stream())
                .distinct()
                .toList();
    }

    private Stream<Verdict> verdictsOf(String application) {
        return verdictsBySession.values().stream()
                .filter(verdict -> application.equals(SHARED) || application.equals(verdict.application()));
    }

    /** Lists the shared layers even if they are empty, so that a binding does not warn of a profile which the test has left out. */
    private ObjectNode layers(MemoryRequest request) {
        ObjectNode response = MemoryResponse.object().put("revision", entries.lastChange());
        ArrayNode layers = response.putArray("layers");
        for (String profile : ("_base," + request.parameter("profiles")).split(",", -1)) {
            for (String owner : List.of(SHARED, request.rest())) {
                String prefix = owner + "/" + profile + "/";
                ObjectNode layer = MemoryResponse.object().put("prefix", prefix);
                ObjectNode values = layer.putObject("entries");
                // As on a node, the entry that was changed last wins between db/pool and db.pool.
                entries.select(layer).stream()
                        .sorted(Comparator.comparingLong(
                                entry -> entry.path("mod_revision").asLong(0)))
                        .forEach(entry -> values.set(
                                entry.path("path").asString("").substring(prefix.length()), entry.path("value")));
                if (owner.equals(SHARED) || !values.isEmpty()) {
                    layers.add(layer);
                }
            }
        }
        return response;
    }

    private static ObjectNode merge(JsonNode layers) {
        Map<String, Leaf> leavesByName = new TreeMap<>();
        for (JsonNode layer : layers) {
            layer.path("entries")
                    .properties()
                    .forEach(entry -> flatten(List.of(entry.getKey().split("/", -1)), entry.getValue(), leavesByName));
        }
        ObjectNode tree = MemoryResponse.object();
        leavesByName.values().forEach(leaf -> insert(tree, leaf.path(), leaf.value()));
        return tree;
    }

    private static void flatten(List<String> path, JsonNode value, Map<String, Leaf> leavesByName) {
        if (value.properties().isEmpty()) {
            leavesByName.put(String.join(".", path), new Leaf(path, value.deepCopy()));
        }
        for (Map.Entry<String, JsonNode> member : value.properties()) {
            flatten(Stream.concat(path.stream(), Stream.of(member.getKey())).toList(), member.getValue(), leavesByName);
        }
    }

    /** A name below another value keeps its dots, as in a node's tree. */
    private static void insert(ObjectNode tree, List<String> path, JsonNode value) {
        String first = path.get(0);
        if (path.size() == 1 || (tree.has(first) && !tree.path(first).isObject())) {
            tree.set(String.join(".", path), value);
        } else {
            insert(tree.withObjectProperty(first), path.subList(1, path.size()), value);
        }
    }
}
