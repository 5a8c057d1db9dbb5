package dev.parley.http.cli.moving.etcd;

import dev.parley.http.etcd.snapshot.SnapshotReader;
import dev.parley.store.data.ControlCharacters;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/**
 * The users and roles of a store. A move does not copy them, because the two stores hash passwords differently and because an import must
 * not grant rights in a cluster that others use.
 *
 * @param isKnown false when the store did not let this user list them
 */
public record LeftBehind(List<String> users, List<String> roles, boolean isKnown) {
    private static final int NAMES_SHOWN_MAX = 20;

    public static LeftBehind in(SnapshotReader snapshot) throws IOException {
        return new LeftBehind(snapshot.users(), snapshot.roles(), true);
    }

    public static LeftBehind at(Gateway server) {
        try {
            return new LeftBehind(names(server, "user"), names(server, "role"), true);
        } catch (MovingFailure refused) {
            return new LeftBehind(List.of(), List.of(), false);
        }
    }

    private static List<String> names(Gateway server, String kind) {
        List<String> names = new ArrayList<>();
        server.ask("/v3/auth/" + kind + "/list", "{}").path(kind + "s").forEach(name -> names.add(name.asString("")));
        return names;
    }

    /** Empty when nothing is left behind. Both stores have the role root built in. */
    public Optional<String> note(String target) {
        String advice = "; create them in " + target + ", and turn on access control there";
        if (!isKnown) {
            return Optional.of("users and roles are not copied, and could not be listed" + advice);
        }
        return users.isEmpty() && roles.stream().allMatch("root"::equals)
                ? Optional.empty()
                : Optional.of("not copied: users " + shown(users) + ", roles " + shown(roles) + advice);
    }

    private static String shown(List<String> names) {
        String more = names.size() > NAMES_SHOWN_MAX ? " and " + (names.size() - NAMES_SHOWN_MAX) + " more" : "";
        return names.stream()
                .limit(NAMES_SHOWN_MAX)
                .map(ControlCharacters::escape)
                .collect(Collectors.joining(", ", "[", more + "]"));
    }

    /** Adds the names to the JSON result of a command. */
    public ObjectNode addTo(ObjectNode result) {
        if (isKnown && note("").isPresent()) {
            users.forEach(result.putArray("users_not_copied")::add);
            roles.forEach(result.putArray("roles_not_copied")::add);
        }
        return result;
    }
}
