package dev.parley.http.api.access;

import dev.parley.http.message.JsonObject;
import dev.parley.http.message.Percent;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.ResourceNames;
import dev.parley.store.access.UserName;
import dev.parley.store.command.AccessCommand;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Limits;
import java.util.List;

/** Reads the name and the roles of a user from a request. */
final class UserFields {
    private static final String RULE = "A user's name must be " + UserName.RULE + ".";

    private UserFields() {}

    /** @param raw a percent-encoded segment */
    static String nameInPath(String raw) {
        return Percent.ofPath(raw)
                .map(bytes -> Bytes.wrap(bytes).utf8())
                .filter(UserName::isValid)
                .orElseThrow(() -> Problem.of(ProblemType.MALFORMED_PATH, RULE));
    }

    static void requireName(String pointer, String name) {
        if (!UserName.isValid(name)) {
            throw Problem.field(pointer, RULE);
        }
    }

    /** A body without {@code roles} keeps the user's roles, as one without {@code password} keeps the password. */
    static List<String> roles(JsonObject body) {
        List<String> roles = body.texts("roles", Limits.LABELS_MAX);
        roles.forEach(role -> ResourceNames.requireNameField("/roles", role));
        return body.has("roles") ? roles : AccessCommand.PutUser.SAME_ROLES;
    }
}
