package dev.parley.coordination.outgoing;

import java.net.URI;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The host and port of an HTTP URL. Unlike {@link URI#getHost}, this accepts the underscores that Docker Compose and Swarm put into service
 * names.
 *
 * @param name as written, with the brackets of an IPv6 address
 * @param port the scheme's default if the URL has none
 */
public record UrlHost(String name, int port) {
    private static final Pattern AUTHORITY = Pattern.compile("([A-Za-z0-9._-]*_[A-Za-z0-9._-]*)(?::(\\d{1,5}))?");

    /** Empty if the URL has no host. */
    public static Optional<UrlHost> of(URI url) {
        int defaultPort = "https".equalsIgnoreCase(url.getScheme()) ? 443 : 80;
        if (url.getHost() != null) {
            return Optional.of(new UrlHost(url.getHost(), url.getPort() >= 0 ? url.getPort() : defaultPort));
        }
        Matcher parts =
                AUTHORITY.matcher(Optional.ofNullable(url.getRawAuthority()).orElse(""));
        if (!parts.matches()) {
            return Optional.empty();
        }
        return Optional.of(
                new UrlHost(parts.group(1), parts.group(2) == null ? defaultPort : Integer.parseInt(parts.group(2))));
    }
}
