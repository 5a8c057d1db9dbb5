package dev.parley.http.api.answer;

import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.Times;
import dev.parley.http.oidc.KeySet;
import dev.parley.store.access.IssuerSettings;
import dev.parley.store.access.Permission;
import dev.parley.store.access.UserBinding;
import dev.parley.store.command.Outcome;
import dev.parley.store.view.Access;
import java.util.List;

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

    /** @param what {@code user}, {@code role}, {@code issuer} or {@code token} */
    public static Problem unknown(String what, String name) {
        ProblemType type =
                switch (what) {
                    case "user" -> ProblemType.NO_SUCH_USER;
                    case "issuer" -> ProblemType.NO_SUCH_ISSUER;
                    case "role" -> ProblemType.NO_SUCH_ROLE;
                    default -> ProblemType.NO_SUCH_TOKEN;
                };
        return Problem.of(type, "There is no " + what + " " + name + ".");
    }

    public static void write(JsonWriter json, Access.Entry entry) {
        writeFields(json.object(), entry);
        json.end();
    }

    /** Writes an entry into an object that the caller begins and ends. */
    public static void writeFields(JsonWriter json, Access.Entry entry) {
        json.name("name").text(entry.name());
        switch (entry) {
            case Access.User user -> {
                json.name("roles").array();
                user.roles().forEach(json::text);
                json.endArray().name("has_password").bool(!user.passwordHash().isEmpty());
                writeBinding(json, user.binding());
            }
            case Access.Issuer issuer -> writeIssuer(json, issuer);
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
        json.name("revision").number(entry.revision());
    }

    private static void writeBinding(JsonWriter json, UserBinding binding) {
        writeUnlessEmpty(json, "issuer", binding.issuer());
        if (binding instanceof UserBinding.Person person) {
            json.name("subject").text(person.subject());
        } else if (binding instanceof UserBinding.Workload workload) {
            json.name("claims").object();
            workload.claims().forEach((name, value) -> json.member(name).text(value));
            json.end();
        }
    }

    private static void writeIssuer(JsonWriter json, Access.Issuer issuer) {
        IssuerSettings settings = issuer.settings();
        json.name("url").text(settings.url()).name("audience").text(settings.audience());
        json.name("groups").object();
        settings.groups().stream()
                .map(IssuerSettings.GroupRole::group)
                .distinct()
                .forEach(group -> {
                    json.member(group).array();
                    settings.rolesOf(List.of(group)).forEach(json::text);
                    json.endArray();
                });
        json.end().name("groups_claim").text(settings.groupsClaim());
        writeUnlessEmpty(json, "name_claim", settings.nameClaim());
        writeUnlessEmpty(json, "console_url", settings.consoleUrl());
        writeUnlessEmpty(json, "ca", settings.caPem());
        json.name("scopes").array();
        settings.scopes().forEach(json::text);
        json.endArray().name("has_client_secret").bool(!settings.clientSecret().isEmpty());
        json.name("fetches_keys").bool(issuer.fetchesKeys()).name("key_ids").array();
        KeySet.ofStored(issuer.keys()).ids().forEach(json::text);
        json.endArray();
    }

    private static void writeUnlessEmpty(JsonWriter json, String name, String text) {
        if (!text.isEmpty()) {
            json.name(name).text(text);
        }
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
