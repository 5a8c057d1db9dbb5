package dev.parley.http.node.config;

import dev.parley.coordination.tls.TlsMode;
import java.nio.file.Path;
import java.util.Optional;

/**
 * @param directory with the files of {@link dev.parley.coordination.tls.NodeCertificates}
 * @param requiresClientCertificates whether clients without one are refused; never in a mode that takes plain text
 */
public record TlsSettings(Path directory, TlsMode mode, boolean requiresClientCertificates) {
    /** Empty without a directory: the node speaks plain text. */
    static Optional<TlsSettings> from(ConfigSources sources) {
        Optional<String> directory = sources.text(Setting.TLS_DIRECTORY);
        TlsMode mode = TlsMode.named(sources.required(Setting.TLS_MODE)).orElseThrow();
        if (directory.isEmpty() && mode != TlsMode.ACCEPT) {
            throw sources.broken(Setting.TLS_DIRECTORY, "given when tls.mode is " + mode.text());
        }
        boolean required = sources.required(Setting.TLS_CLIENT_CERTIFICATES).equals("required");
        if (required && mode.takesPlainText()) {
            // The other nodes may still speak plain text, in which they cannot show a certificate.
            throw sources.broken(Setting.TLS_CLIENT_CERTIFICATES, "optional unless tls.mode is require");
        }
        return directory.map(Path::of).map(path -> new TlsSettings(path, mode, required));
    }
}
