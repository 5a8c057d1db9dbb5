package dev.parley.client;

import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The only implementation of {@link ClientSettings}. */
final class SettingsValues implements ClientSettings {
    private static final String ENDPOINT_DEFAULT = "127.0.0.1:7070";
    private static final Pattern SCHEME = Pattern.compile("^[A-Za-z]+://.*");
    private static final Pattern LABEL =
            Pattern.compile("([A-Za-z0-9][A-Za-z0-9.-]{0,252}/)?[A-Za-z0-9][A-Za-z0-9._-]{0,127}");

    /** As they were given, because their default scheme depends on files that may be set later. */
    private final List<String> endpoints;

    private final Files files;
    private final String name;
    private final Map<String, String> labels;
    private final Duration timeout;
    private final Duration lockTtl;
    private final Optional<Path> cache;

    /** Empty where there is none. */
    record Files(Optional<Path> access, ClientCertificates tls) {}

    private SettingsValues(
            List<String> endpoints,
            Files files,
            String name,
            Map<String, String> labels,
            Duration timeout,
            Duration lockTtl,
            Optional<Path> cache) {
        this.endpoints = endpoints;
        this.files = files;
        this.name = name;
        this.labels = labels;
        this.timeout = timeout;
        this.lockTtl = lockTtl;
        this.cache = cache;
    }

    static SettingsValues of(String... endpoints) {
        if (endpoints.length == 0) {
            throw new IllegalArgumentException("at least one endpoint is required");
        }
        for (String endpoint : endpoints) {
            endpoint(endpoint, "http");
        }
        return new SettingsValues(
                List.of(endpoints),
                new Files(Optional.empty(), ClientCertificates.NONE),
                hostName(),
                Map.of(),
                Duration.ofSeconds(30),
                Duration.ofSeconds(15),
                Optional.empty());
    }

    static SettingsValues fromEnvironment(Map<String, String> environment) {
        String given = environment.getOrDefault("PARLEY_ENDPOINT", "");
        SettingsValues settings = of((given.isBlank() ? ENDPOINT_DEFAULT : given).split(",", -1))
                .withIdentity(environment.getOrDefault("PARLEY_CLIENT", ""));
        return settings.with(new Files(
                file(environment, "PARLEY_ACCESS_FILE"),
                new ClientCertificates(
                        file(environment, "PARLEY_CA_FILE"),
                        file(environment, "PARLEY_CERTIFICATE_FILE"),
                        file(environment, "PARLEY_CERTIFICATE_KEY_FILE"),
                        file(environment, "PARLEY_CERTIFICATE_PASSWORD_FILE"))));
    }

    /** Accepts more labels than {@link #withLabel} does, because {@code parley run} passes on whatever a node accepts. */
    private SettingsValues withIdentity(String identity) {
        List<String> parts =
                Arrays.stream(identity.split(",", -1)).map(String::strip).toList();
        String instance = parts.get(0).isEmpty() ? name : Names.requirePlain("the name in PARLEY_CLIENT", parts.get(0));
        Map<String, String> given = new TreeMap<>();
        for (String label : parts.subList(1, parts.size())) {
            int equals = label.indexOf('=');
            if (equals > 0) {
                given.put(label.substring(0, equals), label.substring(equals + 1));
            } else if (!label.isEmpty()) {
                throw new IllegalArgumentException("a label in PARLEY_CLIENT must have the form zone=a, was " + label);
            }
        }
        return new SettingsValues(endpoints, files, instance, Map.copyOf(given), timeout, lockTtl, cache);
    }

    private static Optional<Path> file(Map<String, String> environment, String variable) {
        return Optional.ofNullable(environment.get(variable))
                .filter(text -> !text.isEmpty())
                .map(Path::of);
    }

    private static URI endpoint(String text, String defaultScheme) {
        String given = text.strip();
        String url = (SCHEME.matcher(given).matches() ? given : defaultScheme + "://" + given).replaceFirst("/+$", "");
        try {
            URI uri = URI.create(url);
            String scheme = uri.getScheme().toLowerCase(Locale.ROOT);
            if (uri.getHost() != null && (scheme.equals("http") || scheme.equals("https"))) {
                return uri;
            }
        } catch (IllegalArgumentException malformed) {
            // Refused below.
        }
        String hint = text.contains("_")
                ? "; Java's HTTP client cannot reach a host whose name contains an underscore, so use an"
                        + " alias or the IP address"
                : "";
        throw new IllegalArgumentException(
                "an endpoint must be a URL such as http://" + ENDPOINT_DEFAULT + ", was " + text + hint);
    }

    private static String hostName() {
        try {
            String host = InetAddress.getLocalHost().getHostName();
            return Names.PLAIN.matcher(host).matches() ? host : "client";
        } catch (UnknownHostException unknown) {
            return "client";
        }
    }

    private SettingsValues with(Files changed) {
        return new SettingsValues(endpoints, changed, name, labels, timeout, lockTtl, cache);
    }

    @Override
    public SettingsValues withAccessFile(Path file) {
        return with(new Files(Optional.of(file), files.tls()));
    }

    @Override
    public SettingsValues withCaFile(Path file) {
        ClientCertificates tls = files.tls();
        return with(new ClientCertificates(Optional.of(file), tls.certificate(), tls.key(), tls.password()));
    }

    @Override
    public SettingsValues withCertificateFile(Path file) {
        return withCertificateFiles(file, file);
    }

    @Override
    public SettingsValues withCertificateFiles(Path certificate, Path key) {
        ClientCertificates tls = files.tls();
        return with(
                new ClientCertificates(tls.authorities(), Optional.of(certificate), Optional.of(key), tls.password()));
    }

    @Override
    public SettingsValues withCertificatePasswordFile(Path file) {
        ClientCertificates tls = files.tls();
        return with(new ClientCertificates(tls.authorities(), tls.certificate(), tls.key(), Optional.of(file)));
    }

    private SettingsValues with(ClientCertificates tls) {
        return with(new Files(files.access(), tls));
    }

    @Override
    public SettingsValues withName(String instance) {
        Names.requirePlain("the instance name", instance);
        return new SettingsValues(endpoints, files, instance, labels, timeout, lockTtl, cache);
    }

    @Override
    public SettingsValues withLabel(String label, String value) {
        if (!LABEL.matcher(label).matches() || !Names.PLAIN.matcher(value).matches()) {
            throw new IllegalArgumentException(
                    "a label and its value must each be 1 to 128 letters, digits, dots, dashes or"
                            + " underscores, starting with a letter or digit, was " + label + "=" + value);
        }
        Map<String, String> more = new TreeMap<>(labels);
        more.put(label, value);
        return new SettingsValues(endpoints, files, name, Map.copyOf(more), timeout, lockTtl, cache);
    }

    @Override
    public SettingsValues withTimeout(Duration longest) {
        require("the timeout", longest, Duration.ofSeconds(1), Duration.ofMinutes(2));
        return new SettingsValues(endpoints, files, name, labels, longest, lockTtl, cache);
    }

    @Override
    public SettingsValues withLockTtl(Duration ttl) {
        require("the lock TTL", ttl, Duration.ofSeconds(3), Duration.ofHours(24));
        return new SettingsValues(endpoints, files, name, labels, timeout, ttl, cache);
    }

    @Override
    public SettingsValues withCache(Path directory) {
        return new SettingsValues(endpoints, files, name, labels, timeout, lockTtl, Optional.of(directory));
    }

    private static void require(String what, Duration given, Duration min, Duration max) {
        if (given.compareTo(min) < 0 || given.compareTo(max) > 0) {
            throw new IllegalArgumentException(
                    what + " must be " + min.toSeconds() + " to " + max.toSeconds() + " s, was " + given);
        }
    }

    List<URI> endpoints() {
        ClientCertificates tls = files.tls();
        String scheme = tls.authorities().isPresent() || tls.certificate().isPresent() ? "https" : "http";
        return endpoints.stream().map(given -> endpoint(given, scheme)).toList();
    }

    Files files() {
        return files;
    }

    Optional<Path> cache() {
        return cache;
    }

    String name() {
        return name;
    }

    Map<String, String> labels() {
        return labels;
    }

    Duration timeout() {
        return timeout;
    }

    Duration lockTtl() {
        return lockTtl;
    }
}
