package dev.parley.http.api.openapi;

import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights.Openness;
import dev.parley.http.message.HeapShare;
import dev.parley.http.message.Request;
import dev.parley.http.message.RequestLimits;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Permission;
import dev.parley.store.data.KeyRange;
import java.io.InputStream;
import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Describes the permissions of an operation. It evaluates the route's own rights for a sample request, so the text cannot drift from them. */
final class DescribedRights {
    private static final String SUBJECT = "sample-subject";
    private static final String RANGE = "sample-range";

    private DescribedRights() {}

    static String of(Route route, String method, JsonNode notes) {
        if (route.rights().openness() == Openness.PUBLIC) {
            return "Needs no credentials.";
        }
        var head = new Request.Head(method, route.template(), "prefix=" + RANGE, false, List.of());
        var sample = new Request(head, "", new NoClient(), RequestLimits.AGREED, HeapShare.UNBOUNDED, () -> 0);
        String subject = notes.path("ask").asString("").endsWith("*") ? SUBJECT + "*" : SUBJECT;
        List<Need> needs = route.rights().needs().of(sample, subject);
        return needs.isEmpty()
                ? "Needs an authenticated user."
                : needs.stream().map(need -> describe(need, route)).collect(Collectors.joining(" and ", "Needs ", "."));
    }

    private static String describe(Need need, Route route) {
        return switch (need) {
            case Need.Somewhere(var verb, var kind, var suggested) ->
                "`" + verb.text() + " " + kind.text() + "` on at least one name";
            case Need.Of(var verb, AccessKind kind, KeyRange range) -> {
                String permission = new Permission(verb, kind, range).toString();
                String action = "`" + verb.text() + " " + kind.text() + "`";
                if (permission.contains(SUBJECT)) {
                    yield action + " on the " + route.parameterNames().getFirst();
                }
                yield permission.contains(RANGE) ? action + " on the selected range" : "`" + permission + "`";
            }
        };
    }

    private static final class NoClient implements Request.Client {
        @Override
        public InputStream body() {
            return InputStream.nullInputStream();
        }

        @Override
        public boolean isGone() {
            return false;
        }
    }
}
