package dev.parley.http.cli.kv;

import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.OwnPermissions;
import dev.parley.http.message.Percent;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Permission;
import dev.parley.store.access.Verb;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.TypedPrefix;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Finds enough keys and folders to {@linkplain TypedPrefix#slip judge a prefix}, however many keys it matches. */
public final class KeyNames {
    /** Besides the neighbours that are shown, a listing may hold the prefix itself, its folder, and one neighbour more. */
    private static final int LIMIT = TypedPrefix.NEIGHBOURS_SHOWN_MAX + 3;

    private KeyNames() {}

    /** Empty if the user may not read the keys. */
    public static Optional<Collection<String>> now(AskingCommand command, TypedPrefix prefix) {
        return nowAndAt(command, prefix, 0);
    }

    /** @param revision 0 has no keys */
    static Optional<Collection<String>> nowAndAt(AskingCommand command, TypedPrefix prefix, long revision) {
        var toRead = new Permission(Verb.READ, AccessKind.KEY, KeyRange.prefix(Bytes.utf8(prefix.text())));
        if (!new OwnPermissions(command).include(toRead.toString())) {
            return Optional.empty();
        }
        List<String> names = new ArrayList<>();
        for (String moment : revision > 0 ? List.of("", "&revision=" + revision) : List.of("")) {
            List<String> first = list(command, prefix.text(), moment);
            names.addAll(first);
            if (first.size() == LIMIT) {
                names.addAll(list(command, prefix.folder(), moment));
            }
        }
        return Optional.of(names);
    }

    private static List<String> list(AskingCommand command, String prefix, String moment) {
        return command.get("/v1/kv?keys_only=true&delimiter=/&limit=" + LIMIT + "&prefix=" + Percent.encode(prefix)
                        + moment)
                .json()
                .path("items")
                .valueStream()
                .map(item -> item.path(item.has("prefix") ? "prefix" : "key").asString(""))
                .toList();
    }
}
