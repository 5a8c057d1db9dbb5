package dev.parley.client.memory;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Serves the entries of the configuration. Every change that meets its conditions is committed at once. */
final class MemoryConfig {
    private final MemoryKeyspace entries;
    private final AtomicLong revision;
    private final Map<String, String> doubtsByPath = new HashMap<>();

    MemoryConfig(MemoryKeyspace entries, AtomicLong revision) {
        this.entries = entries;
        this.revision = revision;
    }

    void declareDoubtful(String path, String kind) {
        doubtsByPath.put(path, kind);
    }

    MemoryResponse serveEntry(MemoryRequest request) {
        if (request.is("GET")) {
            JsonNode entry = entries.get(request.rest());
            if (entry.isMissingNode()) {
                throw new MemoryRefusal(404, "no-such-path");
            }
            return MemoryResponse.ok(entry.path("value")).with("ETag", entry.path("mod_revision"));
        }
        ObjectNode change = MemoryResponse.object().put("path", request.rest());
        if (request.is("PUT")) {
            change.set("value", request.json());
        }
        return commit(request, List.of(change));
    }

    MemoryResponse serveRelease(MemoryRequest request) {
        JsonNode release = request.json();
        long since = release.at("/unchanged/since").asLong(0);
        for (JsonNode prefix : release.at("/unchanged/prefixes")) {
            if (!entries.eventsAfter(since, MemoryResponse.object().set("prefix", prefix))
                    .isEmpty()) {
                throw new MemoryRefusal(412, "precondition-failed");
            }
        }
        return commit(request, release.path("changes"));
    }

    /** As a node does, refuses to watch a part of an entry. */
    Supplier<String> watch(ObjectNode query) {
        String watched = query.path(query.has("path") ? "path" : "prefix").asString("");
        for (int slash = watched.indexOf('/'); slash >= 0; slash = watched.indexOf('/', slash + 1)) {
            String above = watched.substring(0, slash);
            if (entries.get(above).path("value").isContainer()) {
                String detail =
                        above + " is stored as one entry, so a watch of anything below it sees no change. Watch "
                                + above + " instead.";
                throw new MemoryRefusal(
                        409, "path-conflict", MemoryResponse.object().put("detail", detail));
            }
        }
        return entries.watch(query);
    }

    private MemoryResponse commit(MemoryRequest request, Iterable<JsonNode> changes) {
        NavigableSet<String> paths = new TreeSet<>();
        entries.select(MemoryResponse.object())
                .forEach(entry -> paths.add(entry.path("path").asString("")));
        for (JsonNode change : changes) {
            String path = change.path("path").asString("");
            request.checkPrecondition(entries.get(path).path("mod_revision").asLong(0));
            checkDoubt(request, path);
            if (change.has("value")) {
                paths.add(path);
            } else {
                paths.remove(path);
            }
        }
        if (paths.stream().anyMatch(path -> Objects.requireNonNullElse(paths.ceiling(path + "/"), "")
                .startsWith(path + "/"))) {
            throw new MemoryRefusal(409, "path-conflict");
        }
        revision.incrementAndGet();
        for (JsonNode change : changes) {
            if (change.has("value")) {
                entries.put(change);
            } else {
                entries.delete(change);
            }
        }
        return MemoryResponse.ok(MemoryResponse.object());
    }

    private void checkDoubt(MemoryRequest request, String path) {
        String kind = doubtsByPath.get(path);
        if (kind != null && !List.of(request.parameter("allow").split(",", -1)).contains(kind)) {
            ObjectNode problem = MemoryResponse.object()
                    .put("allow", kind)
                    .put("detail", "The test has declared a change of " + path + " doubtful.");
            throw new MemoryRefusal(409, "doubtful-change", problem);
        }
    }
}
