package dev.parley.http.node.config;

import dev.parley.coordination.outgoing.TrustedCas;
import dev.parley.coordination.text.UserText;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The Prometheus server that evaluates the health queries of roll-outs.
 *
 * @param url without a final slash
 * @param secretFile holds the password of {@code user}, or a bearer token if there is no user
 * @param cas empty to trust the same authorities as for other calls
 */
public record PrometheusSettings(
        String url,
        Optional<String> user,
        Optional<Path> secretFile,
        Map<String, String> headers,
        Optional<TrustedCas> cas) {
    private static final Pattern HEADER =
            Pattern.compile("([A-Za-z0-9][A-Za-z0-9._-]*) *[:=] *(\\p{Graph}\\p{Print}*)");
    private static final Pattern SET_BY_CLIENT =
            Pattern.compile("(?i)connection|content-length|transfer-encoding|upgrade|expect|accept-encoding|proxy-.*");

    static Optional<PrometheusSettings> from(ConfigSources sources) {
        if (Stream.of(
                        Setting.PROMETHEUS_URL,
                        Setting.PROMETHEUS_USER,
                        Setting.PROMETHEUS_SECRET_FILE,
                        Setting.PROMETHEUS_HEADERS,
                        Setting.PROMETHEUS_CA_FILE)
                .allMatch(setting -> sources.givenValues(setting).isEmpty())) {
            return Optional.empty();
        }
        var settings = new PrometheusSettings(
                url(sources),
                sources.text(Setting.PROMETHEUS_USER),
                sources.text(Setting.PROMETHEUS_SECRET_FILE).map(Path::of),
                headers(sources),
                OutgoingSettings.certificates(sources, Setting.PROMETHEUS_CA_FILE)
                        .map(found -> TrustedCas.only(found, Setting.PROMETHEUS_CA_FILE.key())));
        if (settings.authorization().isEmpty() && settings.user().isPresent()) {
            throw sources.broken(Setting.PROMETHEUS_SECRET_FILE, "a file with the password of prometheus.user");
        }
        return Optional.of(settings);
    }

    private static String url(ConfigSources sources) {
        String url = sources.text(Setting.PROMETHEUS_URL).orElse("");
        if (url.contains("@")) { // the usual message would print the password
            throw new ConfigException(
                    "prometheus.url must not contain credentials; use prometheus.user and prometheus.secret-file");
        }
        if (!isBaseUrl(url)) {
            throw sources.broken(Setting.PROMETHEUS_URL, "a URL such as http://prometheus:9090");
        }
        return url.replaceFirst("/+$", "");
    }

    private static boolean isBaseUrl(String url) {
        try {
            URI uri = URI.create(url);
            return url.matches("(?i)https?://[^?#]+") && uri.getHost() != null && uri.getPort() <= 65_535;
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }

    /** No message quotes a value, which may be a token. */
    private static Map<String, String> headers(ConfigSources sources) {
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (String item : sources.list(Setting.PROMETHEUS_HEADERS)) {
            Matcher header = HEADER.matcher(item.strip());
            if (!header.matches()) {
                throw OutgoingSettings.invalid(
                        sources, Setting.PROMETHEUS_HEADERS, ", but item " + (headers.size() + 1) + " is not one");
            }
            String name = header.group(1);
            if (SET_BY_CLIENT.matcher(name).matches()) {
                throw new ConfigException("prometheus.headers cannot contain " + name + ", which the node controls");
            }
            if (headers.put(name, header.group(2)) != null) {
                throw new ConfigException("prometheus.headers contains " + name + " twice");
            }
        }
        if (headers.containsKey("Authorization") && sources.isGiven(Setting.PROMETHEUS_SECRET_FILE)) {
            throw new ConfigException(
                    "prometheus.headers cannot contain Authorization while prometheus.secret-file is set");
        }
        return Collections.unmodifiableMap(headers);
    }

    /**
     * The value of the header {@code Authorization}. Each call reads the file, so the secret can be rotated without a restart.
     *
     * @throws ConfigException if the file cannot be used
     */
    public Optional<String> authorization() {
        return secretFile.map(this::readSecret).map(secret -> user.map(name -> "Basic "
                        + Base64.getEncoder().encodeToString((name + ":" + secret).getBytes(StandardCharsets.UTF_8)))
                .orElse("Bearer " + secret));
    }

    private String readSecret(Path file) {
        try {
            return UserText.read(file, ConfigException::new)
                    .lines()
                    .findFirst()
                    .map(String::strip)
                    .filter(secret -> secret.matches(user.isPresent() ? ".+" : "\\p{Graph}+"))
                    .orElseThrow(() -> new ConfigException(
                            "prometheus.secret-file must contain only the password or token on its first line"));
        } catch (IOException unreadable) {
            throw new ConfigException("prometheus.secret-file must be a readable file, was " + file);
        }
    }
}
