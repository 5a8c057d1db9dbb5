package dev.parley.http.api.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.parley.coordination.hook.HookTarget;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ResourceNames;
import dev.parley.http.oidc.Discovery;
import dev.parley.http.oidc.KeySet;
import dev.parley.http.oidc.ProviderClient;
import dev.parley.http.oidc.ProviderFailure;
import dev.parley.store.access.IssuerSettings;
import dev.parley.store.command.IssuerCommand;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads an issuer from the body of a request. */
final class IssuerFields {
    private static final List<String> FIELDS = List.of(
            "url",
            "audience",
            "keys",
            "ca",
            "groups",
            "groups_claim",
            "name_claim",
            "scopes",
            "client_secret",
            "console_url");
    private static final int LINE_BYTES_MAX = 512;

    /** The syntax of RFC 6749, section 3.3. */
    private static final Pattern SCOPE = Pattern.compile("[!#-\\[\\]-~]{1,256}");

    private IssuerFields() {}

    static IssuerCommand.PutIssuer read(String name, JsonObject body) {
        body.only(FIELDS);
        var settings = new IssuerSettings(
                url(body),
                line("/audience", body.requiredText("audience")),
                optionalLine(body, "client_secret").orElse(""),
                ca(body),
                body.has("groups") ? groups(body.object("groups")) : List.of(),
                optionalLine(body, "groups_claim").orElse(IssuerSettings.DEFAULT_GROUPS_CLAIM),
                optionalLine(body, "name_claim").orElse(""),
                scopes(body),
                consoleUrl(body));
        return new IssuerCommand.PutIssuer(
                name,
                settings,
                !body.has("client_secret"),
                body.json("keys").map(IssuerFields::keys).orElse(Bytes.EMPTY));
    }

    /** These values are compared exactly, so a stray space or line break would silently match nothing. */
    static String line(String pointer, String text) {
        if (text.isEmpty()
                || Bytes.utf8(text).size() > LINE_BYTES_MAX
                || !text.equals(text.strip())
                || text.chars().anyMatch(Character::isISOControl)
                || !UTF_8.newEncoder().canEncode(text)) {
            throw Problem.field(
                    pointer,
                    pointer.substring(1) + " must be one line of 1 to " + LINE_BYTES_MAX
                            + " bytes, without surrounding spaces.");
        }
        return text;
    }

    private static Optional<String> optionalLine(JsonObject body, String field) {
        return body.text(field).filter(text -> !text.isEmpty()).map(text -> line(body.pointer(field), text));
    }

    private static String url(JsonObject body) {
        String url = line("/url", body.requiredText("url"));
        if (!Discovery.isSecure(url) || url.contains("?")) {
            throw Problem.field(
                    "/url",
                    "url must be an https URL without credentials, a query or a fragment. Only localhost may use http.");
        }
        if (url.endsWith("/.well-known/openid-configuration")) {
            throw Problem.field("/url", "url must be the issuer's own URL, without /.well-known/openid-configuration.");
        }
        return url;
    }

    private static String consoleUrl(JsonObject body) {
        String url = optionalLine(body, "console_url").orElse("");
        if (!url.isEmpty() && (HookTarget.of(url).isEmpty() || url.contains("?"))) {
            throw Problem.field(
                    "/console_url",
                    "console_url must be an http or https URL without credentials, a query or a fragment.");
        }
        return url;
    }

    private static String ca(JsonObject body) {
        String pem = body.text("ca").orElse("");
        if (Bytes.utf8(pem).size() > IssuerSettings.CA_BYTES_MAX) {
            throw Problem.field(
                    "/ca", "The CA certificates in ca must be at most " + IssuerSettings.CA_BYTES_MAX + " bytes long.");
        }
        try {
            if (body.has("ca")) {
                ProviderClient.trusting(pem);
            }
            return pem;
        } catch (ProviderFailure unusable) {
            throw Problem.field("/ca", unusable.getMessage());
        }
    }

    private static Bytes keys(Bytes json) {
        try {
            return KeySet.parse(json.unsafeArray()).toBytes();
        } catch (ProviderFailure unusable) {
            throw Problem.field("/keys", unusable.getMessage());
        }
    }

    private static List<IssuerSettings.GroupRole> groups(JsonObject groups) {
        List<IssuerSettings.GroupRole> mappings = new ArrayList<>();
        for (String group : groups.names()) {
            for (String role : groups.texts(group, Limits.LABELS_MAX)) {
                ResourceNames.requireNameField(groups.pointer(group), role);
                mappings.add(new IssuerSettings.GroupRole(line(groups.pointer(group), group), role));
            }
            if (mappings.size() > IssuerSettings.GROUPS_MAX) {
                throw Problem.field(
                        "/groups",
                        "groups can contain at most " + IssuerSettings.GROUPS_MAX
                                + " mappings from a group to a role.");
            }
        }
        return mappings;
    }

    private static List<String> scopes(JsonObject body) {
        List<String> scopes = body.texts("scopes", Limits.LABELS_MAX);
        if (!scopes.stream().allMatch(SCOPE.asMatchPredicate())) {
            throw Problem.field("/scopes", "Each scope must be one word of at most 256 ASCII characters.");
        }
        return scopes;
    }
}
