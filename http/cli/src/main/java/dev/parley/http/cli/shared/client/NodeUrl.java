package dev.parley.http.cli.shared.client;

import dev.parley.coordination.outgoing.UrlHost;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Where a node is, as people write it: a URL, or host and port as for other stores. */
public record NodeUrl(URI uri) {
    public static final String DEFAULT_ADDRESS = "127.0.0.1:7070";
    public static final String DEFAULT = "http://" + DEFAULT_ADDRESS;

    private static final Pattern HOST_AND_PORT = Pattern.compile("[^/\\s]+:\\d{1,5}/*");

    /** As {@link #parse(String, boolean)}, for a client without files for TLS. */
    public static Optional<NodeUrl> parse(String given) {
        return parse(given, false);
    }

    /**
     * Empty when it is neither.
     *
     * @param hasTlsFiles whether the client has a CA file or a certificate, which makes {@code https} the default scheme
     */
    public static Optional<NodeUrl> parse(String given, boolean hasTlsFiles) {
        String url = HOST_AND_PORT.matcher(given).matches() ? (hasTlsFiles ? "https://" : "http://") + given : given;
        try {
            var uri = URI.create(url.replaceFirst("/+$", ""));
            boolean isHttp =
                    String.valueOf(uri.getScheme()).toLowerCase(Locale.ROOT).matches("https?");
            return isHttp && UrlHost.of(uri).isPresent() ? Optional.of(new NodeUrl(uri)) : Optional.empty();
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    public boolean isTls() {
        return "https".equalsIgnoreCase(uri.getScheme());
    }

    /** @param path encoded already */
    public URI at(String path) {
        return URI.create(uri + path);
    }

    @Override
    public String toString() {
        return uri.toString();
    }

    /** Parses a comma-separated list. The failure names {@code flag} as the source of the list. */
    public static List<NodeUrl> parseList(String flag, String urls, boolean hasTlsFiles) {
        return Arrays.stream(urls.split(",", -1))
                .map(String::strip)
                .map(one -> parse(one, hasTlsFiles)
                        .orElseThrow(() -> new CommandFailure(
                                ExitCode.USAGE, flag + " must be a URL such as " + DEFAULT + ", but was " + urls)))
                .toList();
    }
}
