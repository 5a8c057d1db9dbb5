package dev.parley.client;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/**
 * How a client finds the nodes, proves who it is, and how long it waits. Immutable.
 *
 * <p>This is an interface so that {@link #of} and {@link #fromEnvironment()} cannot be called on settings, which they would drop.
 */
public sealed interface ClientSettings permits SettingsValues {
    /**
     * Settings for these nodes of one cluster.
     *
     * @param endpoints at least one, such as {@code https://10.0.0.1:7070} or {@code 10.0.0.1:7070}. The default scheme is {@code https}
     *     if the settings get a CA file or a certificate, and otherwise {@code http}
     */
    static ClientSettings of(String... endpoints) {
        return SettingsValues.of(endpoints);
    }

    /**
     * The settings of the command line: {@code PARLEY_ENDPOINT} (several with commas, else {@code 127.0.0.1:7070}), {@code
     * PARLEY_ACCESS_FILE}, {@code PARLEY_CA_FILE}, {@code PARLEY_CERTIFICATE_FILE}, {@code PARLEY_CERTIFICATE_KEY_FILE} and {@code
     * PARLEY_CERTIFICATE_PASSWORD_FILE}. {@code PARLEY_CLIENT} holds the instance's name and labels, as in {@code web-1,zone=a}.
     */
    static ClientSettings fromEnvironment() {
        return fromEnvironment(System.getenv());
    }

    /** As {@link #fromEnvironment()}, with these variables in place of those of the process. */
    static ClientSettings fromEnvironment(Map<String, String> environment) {
        return SettingsValues.fromEnvironment(environment);
    }

    /** With the token in this file, which {@code parley service new} writes, or a bare JWT. It is read for each request, so it can be replaced. */
    ClientSettings withAccessFile(Path file);

    /** Trusts nodes whose certificate was signed by a CA in this file, and no others. The file may be replaced at any time. */
    ClientSettings withCaFile(Path file);

    /** Presents the certificate in this file, which also holds its key. The file may be replaced at any time. */
    ClientSettings withCertificateFile(Path file);

    /** As {@link #withCertificateFile}, with the key in a file of its own. */
    ClientSettings withCertificateFiles(Path certificate, Path key);

    /** Decrypts the key, or a PKCS #12 file, with the password in the first line of this file. */
    ClientSettings withCertificatePasswordFile(Path file);

    /**
     * The name of this instance, by which the cluster knows the owner of locks and who runs which configuration. By default it is that of the
     * host. Instances on one host need names of their own, which stay the same when they start again.
     *
     * @param instance up to 128 letters, digits, dots, dashes and underscores, a letter or digit first
     */
    ClientSettings withName(String instance);

    /**
     * With a label, such as {@code zone} and {@code a}, by which a gradual roll-out of the configuration chooses instances.
     *
     * @param label as a name, optionally with a prefix as in {@code topology.kubernetes.io/zone}
     * @param value as a name
     */
    ClientSettings withLabel(String label, String value);

    /**
     * How long a call may take with all its attempts, 30 s by default.
     *
     * @param longest 1 s to 2 min, because the cluster recognises a repeated write only among the last 100,000
     */
    ClientSettings withTimeout(Duration longest);

    /**
     * How long a lock, a singleton's term or a registration outlives a program that died, 15 s by default. A program that cannot reach any
     * node for so long loses them.
     *
     * @param ttl 3 s to 24 h
     */
    ClientSettings withLockTtl(Duration ttl);

    /**
     * Keeps the last value that each configuration binding accepted in a directory. A binding starts with that value if no node answers
     * within 5 s, or if the program rejects the current one. When a node answers 401 or 403, the binding deletes its cached value.
     *
     * @param directory for this program and this cluster alone; it is created if necessary. The files have mode 0600 and contain opened
     *     secrets
     */
    ClientSettings withCache(Path directory);
}
