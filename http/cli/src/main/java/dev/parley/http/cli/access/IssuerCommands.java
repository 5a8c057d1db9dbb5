package dev.parley.http.cli.access;

import dev.parley.coordination.text.UserText;
import dev.parley.http.cli.shared.client.AccessFile;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.output.Listing;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.CommandGroup;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.FileFailure;
import dev.parley.http.cli.shared.terminal.OneLine;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.http.message.Percent;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code parley issuer}: the OpenID Connect providers whose tokens the cluster trusts. */
public final class IssuerCommands {
    private static final String PATH = "/v1/access/issuers";
    private static final int FILE_BYTES_MAX = 256 << 10;

    private IssuerCommands() {}

    public static CommandLine issuer() {
        return CommandGroup.of(
                "issuer",
                "Manages the trusted OpenID Connect providers.",
                new PutIssuer(),
                new ListIssuers(),
                CommandGroup.named(
                        "remove",
                        "Deletes an issuer, and the users that were created by signing in through it.",
                        new UserCommands.Remove("issuers")));
    }

    private static void warnOfFetchError(Terminal terminal, JsonNode issuer) {
        if (issuer.has("fetch_error")) {
            terminal.err()
                    .println("warning: the node could not fetch the keys of "
                            + issuer.path("name").asString("") + ". "
                            + issuer.path("fetch_error").asString(""));
        }
    }

    @Command(
            name = "put",
            aliases = "set",
            description = "Creates an issuer, or replaces all of its settings. Requires the root role.")
    static final class PutIssuer extends AccessCommands.Saving {
        @Parameters(paramLabel = "<issuer>", description = "A name of your choice for the issuer.")
        String name = "";

        @Option(
                names = "--url",
                required = true,
                converter = OneLine.class,
                paramLabel = "<url>",
                description = "The issuer's URL, exactly as it appears in the iss claim of its tokens.")
        String url = "";

        @Option(
                names = "--audience",
                required = true,
                converter = OneLine.class,
                paramLabel = "<audience>",
                description = "The value that a token's aud claim must contain. It is also the client id for single"
                        + " sign-on.")
        String audience = "";

        @Option(
                names = "--keys",
                paramLabel = "<file>",
                description = "Read the issuer's signing keys from this JSON Web Key Set. Default: the nodes fetch"
                        + " the keys from the issuer.")
        @Nullable
        Path keys;

        @Option(
                names = "--issuer-ca",
                paramLabel = "<file>",
                description = "The certificate of the CA that signed the issuer's TLS certificate, in PEM format.")
        @Nullable
        Path ca;

        @Option(
                names = "--group",
                converter = OneLine.class,
                paramLabel = "<group=role>",
                description = "Let the members of a group sign in with this role. Can be repeated.")
        List<String> groups = new ArrayList<>();

        @Option(
                names = "--groups-claim",
                converter = OneLine.class,
                paramLabel = "<claim>",
                description = "The claim that lists a person's groups. Default: groups.")
        String groupsClaim = "";

        @Option(
                names = "--name-claim",
                converter = OneLine.class,
                paramLabel = "<claim>",
                description = "The claim that becomes a person's user name. Default: email.")
        String nameClaim = "";

        @Option(
                names = "--scope",
                converter = OneLine.class,
                paramLabel = "<scope>",
                description = "A scope to request in addition to openid, email and profile. Can be repeated.")
        List<String> scopes = new ArrayList<>();

        @Option(
                names = "--client-secret-file",
                paramLabel = "<file>",
                description = "Read the OAuth client secret from this file. An empty file deletes the stored"
                        + " secret. Default: keep the stored secret.")
        @Nullable
        Path clientSecret;

        @Option(
                names = "--console-url",
                converter = OneLine.class,
                paramLabel = "<url>",
                description = "The URL at which browsers reach the cluster.")
        String consoleUrl = "";

        @Override
        public void run() {
            String path = PATH + "/" + Percent.encodeName(name);
            put(path, body());
            tell("issuer", name, "issuer " + name);
            try {
                warnOfFetchError(terminal, get(path).json());
            } catch (CommandFailure failure) {
                terminal.err()
                        .println("warning: the issuer was saved, but its keys were not checked: "
                                + failure.getMessage());
            }
        }

        private ObjectNode body() {
            ObjectNode body = Endpoint.JSON.createObjectNode().put("url", url).put("audience", audience);
            body.put("groups_claim", groupsClaim).put("name_claim", nameClaim).put("console_url", consoleUrl);
            scopes.forEach(body.putArray("scopes")::add);
            ObjectNode roles = body.putObject("groups");
            for (String mapping : groups) {
                int separator = mapping.lastIndexOf('='); // the names of LDAP groups contain equals signs
                if (separator <= 0) {
                    throw new CommandFailure(
                            ExitCode.USAGE,
                            "--group must have the form group=role, such as /orders-team=orders-editor");
                }
                roles.withArrayProperty(mapping.substring(0, separator)).add(mapping.substring(separator + 1));
            }
            if (keys != null) {
                body.set("keys", readKeys(keys));
            }
            if (ca != null) {
                body.put("ca", read(ca));
            }
            if (clientSecret != null) {
                body.put("client_secret", AccessFile.firstLine(clientSecret));
            }
            return body;
        }

        private static JsonNode readKeys(Path file) {
            try {
                return Endpoint.JSON.readTree(read(file));
            } catch (JacksonException malformed) {
                throw new CommandFailure(ExitCode.USAGE, file + " must contain a JSON Web Key Set: {\"keys\":[…]}");
            }
        }

        private static String read(Path file) {
            try (InputStream in = Files.newInputStream(file)) {
                byte[] content = in.readNBytes(FILE_BYTES_MAX + 1);
                if (content.length > FILE_BYTES_MAX) {
                    throw new CommandFailure(
                            ExitCode.USAGE, file + " exceeds the size limit of " + FILE_BYTES_MAX + " bytes");
                }
                return UserText.decode(file.toString(), content, cause -> new CommandFailure(ExitCode.USAGE, cause));
            } catch (IOException failure) {
                throw new CommandFailure(ExitCode.FAILED, FileFailure.sentence(failure));
            }
        }
    }

    @Command(
            name = "list",
            aliases = "ls",
            description = "Lists the issuers, and warns if their signing keys cannot be fetched. Use --json to see"
                    + " all settings.")
    static final class ListIssuers extends AccessCommands.Asking {
        @Override
        public void run() {
            NodeAnswer answer = get(PATH);
            print(answer, "issuers", Listing.table(ListIssuers::line, "name", "audience", "url"));
            answer.json().path("issuers").forEach(issuer -> warnOfFetchError(terminal, issuer));
        }

        private static String line(JsonNode issuer) {
            return String.format(
                    "%-16s %s %s",
                    issuer.path("name").asString(""),
                    issuer.path("audience").asString(""),
                    issuer.path("url").asString(""));
        }
    }
}
