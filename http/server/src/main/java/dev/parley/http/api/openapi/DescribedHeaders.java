package dev.parley.http.api.openapi;

import dev.parley.http.api.route.Route;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Knows which headers a request takes and an answer has: by its route, and by what the notes add. */
final class DescribedHeaders {
    private DescribedHeaders() {}

    static List<String> ofRequest(Route route, String method, JsonNode notes) {
        List<String> names = new ArrayList<>();
        boolean read = method.equals("GET");
        if (read ? hasTag(route) : route.conditional()) {
            names.addAll(List.of("If-Match", "If-None-Match"));
        }
        if (route.agreed() && !read) {
            names.addAll(List.of("Idempotency-Key", "Parley-Author", "Parley-Comment"));
        }
        if (route.fencing() == Route.Fencing.HONORED && !read) {
            names.add("Parley-Fence");
        }
        if (route.events() && read) {
            names.add("Last-Event-ID");
            if (!notes.has("200")) {
                names.add("Accept");
            }
        }
        notes.path("headers").forEach(name -> names.add(name.asString("")));
        return names;
    }

    /** @param levels whether the client chooses how current the answer must be */
    static List<String> ofAnswer(Route route, String method, String status, JsonNode notes, boolean levels) {
        List<String> names = new ArrayList<>();
        if (route.agreed()) {
            names.add("Parley-Revision");
            if (!method.equals("GET")) {
                names.add("Idempotent-Replay");
            }
        }
        if (levels) {
            names.addAll(List.of("Parley-Consistency", "Age"));
        }
        if (hasTag(route) && !status.equals("204")) {
            names.add("ETag");
        }
        if (status.equals("302")
                || notes.has("201")
                        && !status.equals("200")
                        && !notes.path(status).asString("").equals("StillQueued")) {
            names.add("Location");
        }
        notes.path("answer headers").forEach(name -> names.add(name.asString("")));
        return names;
    }

    /** Whether it is about one thing, whose revision is the {@code ETag}. */
    static boolean hasTag(Route route) {
        return route.conditional() && route.template().endsWith(">");
    }
}
