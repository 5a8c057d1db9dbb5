package dev.parley.http.node.config;

import dev.parley.coordination.tls.CredentialFiles;
import dev.parley.coordination.tls.NodeTlsFiles;
import dev.parley.coordination.tls.TlsMode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * @param requiresClientCertificates whether clients without one are refused; never in a mode that takes plain text
 * @param commonNameAsUser whether a client's certificate identifies the user with its common name
 */
public record TlsSettings(
        NodeTlsFiles files, TlsMode mode, boolean requiresClientCertificates, boolean commonNameAsUser) {
    private static final List<Setting> NEED_CERTIFICATE = List.of(
            Setting.TLS_KEY_FILE,
            Setting.TLS_CA_FILE,
            Setting.TLS_CLIENT_CA_FILE,
            Setting.TLS_PUBLIC_CERT_FILE,
            Setting.TLS_PUBLIC_KEY_FILE,
            Setting.TLS_KEY_PASSWORD_FILE);

    /** Empty without a certificate: the node speaks plain text. */
    static Optional<TlsSettings> from(ConfigSources sources) {
        TlsMode mode = TlsMode.named(sources.required(Setting.TLS_MODE)).orElseThrow();
        Optional<NodeTlsFiles> files = files(sources);
        if (files.isEmpty() && mode != TlsMode.ACCEPT) {
            throw sources.broken(
                    Setting.TLS_DIRECTORY, "set when tls.mode is " + mode.text() + " and tls.cert-file is not set");
        }
        boolean required = sources.required(Setting.TLS_CLIENT_CERTIFICATES).equals("required");
        if (required && mode.takesPlainText()) {
            // The other nodes may still speak plain text, in which they cannot show a certificate.
            throw sources.broken(Setting.TLS_CLIENT_CERTIFICATES, "optional unless tls.mode is require");
        }
        boolean asUser = Boolean.parseBoolean(sources.required(Setting.TLS_COMMON_NAME_AS_USER));
        if (asUser && files.isEmpty()) {
            throw sources.broken(Setting.TLS_COMMON_NAME_AS_USER, "false unless tls.directory or tls.cert-file is set");
        }
        return files.map(found -> new TlsSettings(found, mode, required, asUser));
    }

    /** A setting for a single file overrides that file of the directory. */
    private static Optional<NodeTlsFiles> files(ConfigSources sources) {
        Optional<NodeTlsFiles> usual = path(sources, Setting.TLS_DIRECTORY).map(NodeTlsFiles::in);
        Optional<Path> certificate = path(sources, Setting.TLS_CERT_FILE)
                .or(() -> usual.map(files -> files.self().certificate()));
        if (certificate.isEmpty()) {
            NEED_CERTIFICATE.forEach(setting -> requireWith(sources, Setting.TLS_CERT_FILE, setting));
            return Optional.empty();
        }
        requireWith(sources, Setting.TLS_PUBLIC_CERT_FILE, Setting.TLS_PUBLIC_KEY_FILE);
        Path authorities = path(sources, Setting.TLS_CA_FILE)
                .or(() -> usual.map(NodeTlsFiles::nodeAuthorities))
                .orElseThrow(() -> sources.broken(Setting.TLS_CA_FILE, "set together with tls.cert-file"));
        return Optional.of(new NodeTlsFiles(
                credentials(sources, certificate.get(), Setting.TLS_KEY_FILE),
                authorities,
                path(sources, Setting.TLS_CLIENT_CA_FILE)
                        .or(() -> usual.map(NodeTlsFiles::clientAuthorities))
                        .orElse(authorities),
                path(sources, Setting.TLS_PUBLIC_CERT_FILE)
                        .map(file -> credentials(sources, file, Setting.TLS_PUBLIC_KEY_FILE)),
                usual.flatMap(NodeTlsFiles::zooKeeperAuthorities)));
    }

    private static CredentialFiles credentials(ConfigSources sources, Path certificate, Setting key) {
        return new CredentialFiles(
                certificate, path(sources, key).orElse(certificate), path(sources, Setting.TLS_KEY_PASSWORD_FILE));
    }

    private static void requireWith(ConfigSources sources, Setting required, Setting given) {
        if (sources.text(given).isPresent() && sources.text(required).isEmpty()) {
            throw sources.broken(required, "set together with " + given.key());
        }
    }

    private static Optional<Path> path(ConfigSources sources, Setting setting) {
        return sources.text(setting).map(Path::of);
    }
}
