package dev.parley.http.cli.moving.etcd;

import dev.parley.coordination.tls.ClientTls;
import dev.parley.coordination.tls.CredentialFiles;
import dev.parley.http.cli.shared.client.DefaultTls;
import dev.parley.http.cli.shared.client.NodeUrl;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.FileFailure;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import picocli.CommandLine.Option;

/** How to connect to a running etcd. The options and their variables are those of etcdctl. */
public final class EtcdOptions {
    /** The user and the password in a URL. A password may itself contain an at sign. */
    private static final Pattern USER_INFO = Pattern.compile("(?<=^|,|://)([^,/]+)@");

    @Option(
            names = "--user",
            paramLabel = "<name[:password]>",
            description = "Authenticate to etcd as this user. The password can also be set in ETCDCTL_PASSWORD."
                    + " Default: ETCDCTL_USER.")
    private String user = "";

    @Option(
            names = "--cacert",
            paramLabel = "<file>",
            description = "Verify etcd's TLS certificate with this CA certificate. Default: ETCDCTL_CACERT.")
    private String authorities = "";

    @Option(
            names = "--cert",
            paramLabel = "<file>",
            description = "Present this client certificate to etcd. Default: ETCDCTL_CERT.")
    private String certificate = "";

    @Option(
            names = "--key",
            paramLabel = "<file>",
            description = "The private key of the client certificate. Default: ETCDCTL_KEY.")
    private String key = "";

    /** @param from URLs with commas, which may include a user and a password */
    public Gateway connect(String from, Map<String, String> environment) {
        Matcher inUrl = USER_INFO.matcher(from);
        Optional<String> login = inUrl.find() && user.isEmpty()
                ? Optional.of(percentDecoded(inUrl.group(1)))
                : given(user, environment, "ETCDCTL_USER");
        Optional<SSLContext> tls = tls(environment);
        // Parley's files may be meant for Parley alone, so they decide only if a password is at stake.
        boolean hasTlsFiles = tls.isPresent() || (login.isPresent() && DefaultTls.hasFiles(environment));
        var gateway =
                new HttpGateway("etcd", NodeUrl.parseList("--from", inUrl.replaceAll(""), hasTlsFiles), tls, Map::of);
        if (login.isEmpty()) {
            return gateway;
        }
        String[] parts = login.get().split(":", 2);
        String password = given(parts.length == 2 ? parts[1] : "", environment, "ETCDCTL_PASSWORD")
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.USAGE, "the etcd user " + parts[0] + " needs a password; set ETCDCTL_PASSWORD"));
        return new LoggedInGateway(gateway, parts[0], password);
    }

    private static String percentDecoded(String text) {
        try {
            return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException notEncoded) {
            return text;
        }
    }

    /** Empty when nothing is given; then etcd is reached with the same files as Parley. */
    private Optional<SSLContext> tls(Map<String, String> environment) {
        Optional<Path> trusted =
                given(authorities, environment, "ETCDCTL_CACERT").map(Path::of);
        Optional<CredentialFiles> own = given(certificate, environment, "ETCDCTL_CERT")
                .map(file -> new CredentialFiles(
                        Path.of(file),
                        Path.of(given(key, environment, "ETCDCTL_KEY").orElse(file)),
                        given("", environment, "PARLEY_CERTIFICATE_PASSWORD_FILE")
                                .map(Path::of)));
        if (trusted.isEmpty() && own.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(ClientTls.context(trusted.stream().toList(), own, Instant.now()));
        } catch (IOException unreadable) {
            throw FileFailure.of(unreadable);
        } catch (GeneralSecurityException damaged) {
            throw new CommandFailure(ExitCode.USAGE, String.valueOf(damaged.getMessage()));
        }
    }

    private static Optional<String> given(String option, Map<String, String> environment, String variable) {
        return Optional.of(option.isEmpty() ? environment.getOrDefault(variable, "") : option)
                .filter(text -> !text.isEmpty());
    }
}
