package dev.parley.http.cli.shared.client;

import dev.parley.coordination.tls.ClientTls;
import dev.parley.coordination.tls.CredentialFiles;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.FileFailure;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** Sets the JVM's default {@link SSLContext}, which affects every later connection of the process that has no context of its own. */
public final class DefaultTls {
    private static final String CA_FILE = "PARLEY_CA_FILE";
    private static final String CERTIFICATE_FILE = "PARLEY_CERTIFICATE_FILE";
    private static final String KEY_FILE = "PARLEY_CERTIFICATE_KEY_FILE";
    private static final String PASSWORD_FILE = "PARLEY_CERTIFICATE_PASSWORD_FILE";

    private DefaultTls() {}

    /** Whether the environment names a CA file or a certificate. */
    public static boolean hasFiles(Map<String, String> environment) {
        return file(environment, CA_FILE).isPresent()
                || file(environment, CERTIFICATE_FILE).isPresent();
    }

    /** The usual files apply where the environment names none. Without any files, the default stays as it is. */
    static void install(
            Map<String, String> environment, List<Path> usualAuthorities, Optional<CredentialFiles> usualCertificate) {
        List<Path> authorities = file(environment, CA_FILE).map(List::of).orElse(usualAuthorities);
        Optional<CredentialFiles> certificate = file(environment, CERTIFICATE_FILE)
                .map(file -> new CredentialFiles(
                        file, file(environment, KEY_FILE).orElse(file), file(environment, PASSWORD_FILE)))
                .or(() -> usualCertificate);
        if (authorities.isEmpty() && certificate.isEmpty()) {
            return;
        }
        try {
            SSLContext.setDefault(ClientTls.context(authorities, certificate, Instant.now()));
        } catch (IOException unreadable) {
            throw withVariable(unreadable, environment);
        } catch (GeneralSecurityException damaged) {
            throw new CommandFailure(ExitCode.USAGE, String.valueOf(damaged.getMessage()));
        }
    }

    /** These files come from environment variables rather than flags, so the message names the variable. */
    private static CommandFailure withVariable(IOException unreadable, Map<String, String> environment) {
        CommandFailure failure = FileFailure.of(unreadable);
        Optional<Path> failed = unreadable instanceof FileSystemException named
                ? Optional.ofNullable(named.getFile()).map(Path::of)
                : Optional.empty();
        return Stream.of(CA_FILE, CERTIFICATE_FILE, KEY_FILE, PASSWORD_FILE)
                .filter(variable -> failed.isPresent() && failed.equals(file(environment, variable)))
                .findFirst()
                .map(failure::fromVariable)
                .orElse(failure);
    }

    /** Installs the files that the environment names, if any, and returns the default context. */
    public static SSLContext load(Map<String, String> environment) {
        install(environment, List.of(), Optional.empty());
        try {
            return SSLContext.getDefault();
        } catch (GeneralSecurityException none) {
            throw new IllegalStateException("the Java runtime has no default TLS context", none);
        }
    }

    private static Optional<Path> file(Map<String, String> environment, String variable) {
        return Optional.of(environment.getOrDefault(variable, ""))
                .filter(name -> !name.isEmpty())
                .map(Path::of);
    }

    /** The environment without the files for TLS, which every request would otherwise parse again. */
    public static Map<String, String> withoutFiles(Map<String, String> environment) {
        Map<String, String> rest = new HashMap<>(environment);
        List.of(CA_FILE, CERTIFICATE_FILE, KEY_FILE, PASSWORD_FILE).forEach(rest::remove);
        return rest;
    }
}
