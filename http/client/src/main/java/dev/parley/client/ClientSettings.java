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

/** How a client finds the nodes, proves who it is, and how long it waits. Immutable. */
public final class ClientSettings {
    private static final String ENDPOINT_DEFAULT = "127.0.0.1:7070";
    private static final Pattern SCHEME = Pattern.compile("^[A-Za-z]+://.*");
    private static final Pattern LABEL =
            Pattern.compile("([A-Za-z0-9][A-Za-z0-9.-]{0,252}/)?[A-Za-z0-9][A-Za-z0-9._-]{0,127}");
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,127}");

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

    private ClientSettings(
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

    /**
     * Settings for these nodes of one cluster.
     *
     * @param endpoints at least one, such as {@code https://10.0.0.1:7070} or {@code 10.0.0.1:7070}. The default scheme is {@code https}
     *     if the settings get a CA file or a certificate, and otherwise {@code http}
     */
    public static ClientSettings of(String... endpoints) {
        if (endpoints.length == 0) {
            throw new IllegalArgumentException("at least one endpoint is required");
        }
        for (String endpoint : endpoints) {
            endpoint(endpoint, "http");
        }
        return new ClientSettings(
                List.of(endpoints),
                new Files(Optional.empty(), ClientCertificates.NONE),
                hostName(),
                Map.of(),
                Duration.ofSeconds(30),
                Duration.ofSeconds(15),
                Optional.empty());
    }

    /**
     * The settings of the command line: {@code PARLEY_ENDPOINT} (several with commas, else {@code 127.0.0.1:7070}), {@code
     * PARLEY_ACCESS_FILE}, {@code PARLEY_CA_FILE}, {@code PARLEY_CERTIFICATE_FILE}, {@code PARLEY_CERTIFICATE_KEY_FILE} and {@code
     * PARLEY_CERTIFICATE_PASSWORD_FILE}. {@code PARLEY_CLIENT} holds the instance's name and labels, as in {@code web-1,zone=a}.
     */
    public static ClientSettings fromEnvironment() {
        return fromEnvironment(System.getenv());
    }

    /** As {@link #fromEnvironment()}, with these variables in place of those of the process. */
    public static ClientSettings fromEnvironment(Map<String, String> environment) {
        String given = environment.getOrDefault("PARLEY_ENDPOINT", "");
        ClientSettings settings = of((given.isBlank() ? ENDPOINT_DEFAULT : given).split(",", -1))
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
    private ClientSettings withIdentity(String identity) {
        List<String> parts =
                Arrays.stream(identity.split(",", -1)).map(String::strip).toList();
        String instance = parts.get(0).isEmpty() ? name : requireName("the name in PARLEY_CLIENT", parts.get(0));
        Map<String, String> given = new TreeMap<>();
        for (String label : parts.subList(1, parts.size())) {
            int equals = label.indexOf('=');
            if (equals > 0) {
                given.put(label.substring(0, equals), label.substring(equals + 1));
            } else if (!label.isEmpty()) {
                throw new IllegalArgumentException("a label in PARLEY_CLIENT must have the form zone=a, was " + label);
            }
        }
        return new ClientSettings(endpoints, files, instance, Map.copyOf(given), timeout, lockTtl, cache);
    }

    static String requireName(String what, String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(what + " must be 1 to 128 letters, digits, dots, dashes or underscores,"
                    + " starting with a letter or digit, was " + name);
        }
        return name;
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
            return NAME.matcher(host).matches() ? host : "client";
        } catch (UnknownHostException unknown) {
            return "client";
        }
    }

    private ClientSettings with(Files changed) {
        return new ClientSettings(endpoints, changed, name, labels, timeout, lockTtl, cache);
    }

    /** With the token in this file, which {@code parley service new} writes, or a bare JWT. It is read for each request, so it can be replaced. */
    public ClientSettings withAccessFile(Path file) {
        return with(new Files(Optional.of(file), files.tls()));
    }

    /** Trusts nodes whose certificate was signed by a CA in this file, and no others. The file may be replaced at any time. */
    public ClientSettings withCaFile(Path file) {
        ClientCertificates tls = files.tls();
        return with(new ClientCertificates(Optional.of(file), tls.certificate(), tls.key(), tls.password()));
    }

    /** Presents the certificate in this file, which also holds its key. The file may be replaced at any time. */
    public ClientSettings withCertificateFile(Path file) {
        return withCertificateFiles(file, file);
    }

    /** As {@link #withCertificateFile}, with the key in a file of its own. */
    public ClientSettings withCertificateFiles(Path certificate, Path key) {
        ClientCertificates tls = files.tls();
        return with(
                new ClientCertificates(tls.authorities(), Optional.of(certificate), Optional.of(key), tls.password()));
    }

    /** Decrypts the key, or a PKCS #12 file, with the password in the first line of this file. */
    public ClientSettings withCertificatePasswordFile(Path file) {
        ClientCertificates tls = files.tls();
        return with(new ClientCertificates(tls.authorities(), tls.certificate(), tls.key(), Optional.of(file)));
    }

    private ClientSettings with(ClientCertificates tls) {
        return with(new Files(files.access(), tls));
    }

    /**
     * The name of this instance, by which the cluster knows the owner of locks and who runs which configuration. By default it is that of the
     * host. Instances on one host need names of their own, which stay the same when they start again.
     *
     * @param instance up to 128 letters, digits, dots, dashes and underscores, a letter or digit first
     */
    public ClientSettings withName(String instance) {
        requireName("the instance name", instance);
        return new ClientSettings(endpoints, files, instance, labels, timeout, lockTtl, cache);
    }

    /**
     * With a label, such as {@code zone} and {@code a}, by which a gradual roll-out of the configuration chooses instances.
     *
     * @param label as a name, optionally with a prefix as in {@code topology.kubernetes.io/zone}
     * @param value as a name
     */
    public ClientSettings withLabel(String label, String value) {
        if (!LABEL.matcher(label).matches() || !NAME.matcher(value).matches()) {
            throw new IllegalArgumentException(
                    "a label and its value must each be 1 to 128 letters, digits, dots, dashes or"
                            + " underscores, starting with a letter or digit, was " + label + "=" + value);
        }
        Map<String, String> more = new TreeMap<>(labels);
        more.put(label, value);
        return new ClientSettings(endpoints, files, name, Map.copyOf(more), timeout, lockTtl, cache);
    }

    /**
     * How long a call may take with all its attempts, 30 s by default.
     *
     * @param longest 1 s to 2 min, because the cluster recognises a repeated write only among the last 100,000
     */
    public ClientSettings withTimeout(Duration longest) {
        require("the timeout", longest, Duration.ofSeconds(1), Duration.ofMinutes(2));
        return new ClientSettings(endpoints, files, name, labels, longest, lockTtl, cache);
    }

    /**
     * How long a lock, a singleton's term or a registration outlives a program that died, 15 s by default. A program that cannot reach any
     * node for so long loses them.
     *
     * @param ttl 3 s to 24 h
     */
    public ClientSettings withLockTtl(Duration ttl) {
        require("the lock TTL", ttl, Duration.ofSeconds(3), Duration.ofHours(24));
        return new ClientSettings(endpoints, files, name, labels, timeout, ttl, cache);
    }

    /**
     * Keeps the last value that each configuration binding accepted in a directory. A binding starts with that value if no node answers
     * within 5 s, or if the program rejects the current one. When a node answers 401 or 403, the binding deletes its cached value.
     *
     * @param directory for this program and this cluster alone; it is created if necessary. The files have mode 0600 and contain opened
     *     secrets
     */
    public ClientSettings withCache(Path directory) {
        return new ClientSettings(endpoints, files, name, labels, timeout, lockTtl, Optional.of(directory));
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
