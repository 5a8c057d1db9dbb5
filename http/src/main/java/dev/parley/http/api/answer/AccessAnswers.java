package dev.parley.http.api.answer;

import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.Times;
import dev.parley.store.access.Permission;
import dev.parley.store.command.Outcome;
import dev.parley.store.view.Access;

/** Users, roles and tokens as JSON. What proves who somebody is, hashes included, is never shown. */
public final class AccessAnswers {
    private AccessAnswers() {}

    static Answer stored(Outcome.AccessStored stored) {
        JsonWriter json = new JsonWriter(64).object().name("revision").number(stored.revision());
        return Answer.json(stored.created() ? 201 : 200, json.end())
                .revision(stored.revision())
                .etag(stored.revision());
    }

    static Problem unknown(Outcome.AccessUnknown unknown) {
        return unknown(unknown.what(), unknown.name());
    }

    /** @param what {@code user}, {@code role} or {@code token} */
    public static Problem unknown(String what, String name) {
        ProblemType type =
                switch (what) {
                    case "user" -> ProblemType.NO_SUCH_USER;
                    case "role" -> ProblemType.NO_SUCH_ROLE;
                    default -> ProblemType.NO_SUCH_TOKEN;
                };
        return Problem.of(type, "There is no " + what + " " + name + ".");
    }

    /** @param missing the permission that would help, as people write it */
    public static Problem denied(String missing) {
        return denied(missing, "");
    }

    /** @param alternative continues the sentence that names the permission */
    public static Problem denied(String missing, String alternative) {
        return Problem.of(ProblemType.FORBIDDEN, "The request needs the permission " + missing + alternative + ".")
                .with(json -> json.name("missing").text(missing));
    }

    public static void write(JsonWriter json, Access.Entry entry) {
        json.object().name("name").text(entry.name());
        switch (entry) {
            case Access.User user -> {
                json.name("roles").array();
                user.roles().forEach(json::text);
                json.endArray().name("has_password").bool(!user.passwordHash().isEmpty());
            }
            case Access.Role role -> {
                json.name("permissions").array();
                role.permissions().all().stream().map(Permission::toString).forEach(json::text);
                json.endArray();
            }
            case Access.Token token -> {
                json.name("user").text(token.user()).name("expires_at");
                writeEnd(json, token.expiresAtMillis());
            }
        }
        json.name("revision").number(entry.revision()).end();
    }

    /** @param atMillis Unix; 0: never */
    public static void writeEnd(JsonWriter json, long atMillis) {
        if (atMillis == 0) {
            json.nothing();
        } else {
            json.text(Times.format(atMillis));
        }
    }
}
