package dev.parley.http.cli.shared.client;

import dev.parley.store.command.ProtectedScope;
import dev.parley.store.data.Key;
import tools.jackson.databind.JsonNode;

/** The scope of an item in a node's list of protections or freezes. */
public final class ListedScope {
    private ListedScope() {}

    public static boolean covers(JsonNode item, String path) {
        ProtectedScope scope = item.has("profile")
                ? ProtectedScope.profile(item.path("profile").asString(""))
                : ProtectedScope.prefix(item.path("prefix").asString(""));
        return scope.covers(Key.of(path));
    }
}
