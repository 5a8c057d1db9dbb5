package dev.parley.http.oidc;

import dev.parley.coordination.hook.HookTarget;
import java.net.URI;
import java.util.Map;
import java.util.regex.Pattern;

/** A provider's metadata, as defined by OpenID Connect Discovery. */
public record Discovery(Map<String, Object> fields) {
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d{1,3}){3}|\\[::1]");

    /** The URL in a field such as {@code jwks_uri}. */
    public URI endpoint(String name) throws ProviderFailure {
        if (fields.get(name) instanceof String url && isSecure(url)) {
            return URI.create(url);
        }
        throw new ProviderFailure("The issuer's discovery document has no https URL in " + name + ".");
    }

    /** Whether this is an https URL, or an http URL on this machine. An attacker who can replace keys in transit can forge any token. */
    public static boolean isSecure(String url) {
        return HookTarget.of(url)
                .filter(target -> url.regionMatches(true, 0, "https:", 0, 6)
                        || LOOPBACK.matcher(target.host()).matches())
                .isPresent();
    }
}
