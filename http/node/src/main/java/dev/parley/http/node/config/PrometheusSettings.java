package dev.parley.http.node.config;

import dev.parley.coordination.tls.ClientTls;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/**
 * The Prometheus server that evaluates the health queries of roll-outs.
 *
 * @param url without a final slash
 * @param secretFile holds the password of {@code user}, or a bearer token if there is no user
 * @param tls empty to trust the authorities that Java trusts
 */
public record PrometheusSettings(
        String url, Optional<String> user, Optional<Path> secretFile, Optional<SSLContext> tls) {

    static Optional<PrometheusSettings> from(ConfigSources sources) {
        if (Stream.of(
                        Setting.PROMETHEUS_URL,
                        Setting.PROMETHEUS_USER,
                        Setting.PROMETHEUS_SECRET_FILE,
                        Setting.PROMETHEUS_CA_FILE)
                .allMatch(setting -> sources.text(setting).isEmpty())) {
            return Optional.empty();
        }
        var settings = new PrometheusSettings(
                url(sources),
                sources.text(Setting.PROMETHEUS_USER),
                sources.text(Setting.PROMETHEUS_SECRET_FILE).map(Path::of),
                sources.text(Setting.PROMETHEUS_CA_FILE).map(PrometheusSettings::trusting));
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

    private static SSLContext trusting(String file) {
        try {
            return ClientTls.context(Optional.of(Path.of(file)), Optional.empty(), Instant.now());
        } catch (IOException | GeneralSecurityException unusable) {
            throw new ConfigException("prometheus.ca-file cannot be used: " + unusable.getMessage());
        }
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
            return TextFile.read(file)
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
