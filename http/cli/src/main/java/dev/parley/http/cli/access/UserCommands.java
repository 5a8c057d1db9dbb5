package dev.parley.http.cli.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.parley.http.cli.node.DevCommand;
import dev.parley.http.cli.shared.client.AccessFile;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.output.Listing;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.CommandGroup;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.OneLine;
import dev.parley.http.node.config.ConfigSources;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.config.Setting;
import dev.parley.http.node.config.TlsSettings;
import dev.parley.http.oidc.Jwt;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;

/** {@code parley role}, {@code user}, {@code token}, {@code app} and {@code admin}: those who have rights, and how they prove who they are. */
public final class UserCommands {
    private static final String SECRET_HEADER = "Parley-Cluster-Secret";

    private UserCommands() {}

    public static CommandLine role() {
        return CommandGroup.of(
                "role",
                "Makes, lists and deletes roles, which are lists of permissions.",
                new PutRole(),
                CommandGroup.named(
                        "list",
                        "Prints all roles with their permissions.",
                        new Entries("roles", "name", "permissions")),
                CommandGroup.named("remove", "Deletes a role that no user has.", new Remove("roles")));
    }

    public static CommandLine user() {
        return CommandGroup.of(
                "user",
                "Makes, lists and deletes users, who have roles.",
                new PutUser(),
                CommandGroup.named("list", "Prints all users with their roles.", new Entries("users", "name", "roles")),
                CommandGroup.named("remove", "Deletes a user and the user's tokens.", new Remove("users")));
    }

    public static CommandLine token() {
        return CommandGroup.of(
                "token",
                "Makes, lists and deletes tokens, by which users prove who they are.",
                new NewToken(),
                new Rotate(),
                CommandGroup.named(
                        "list",
                        "Prints the ids of tokens with their users, never the secrets.",
                        new Entries("tokens", "name", "user")),
                CommandGroup.named("remove", "Ends a token, named by its id.", new Remove("tokens")));
    }

    public static CommandLine app() {
        return CommandGroup.of("app", "Gives an application what it needs.", new NewAppCommand());
    }

    @Command(name = "put", aliases = "set", description = "Makes a role, or gives it other permissions.")
    static final class PutRole extends AccessCommands.Asking {
        @Parameters(index = "0", paramLabel = "<role>")
        String name = "";

        @Parameters(
                index = "1..*",
                paramLabel = "<permission>",
                description =
                        "Each in quotes: a verb (read, write or manage), a kind and names, as in 'write key orders/*'."
                                + " For one environment of every application, add its profile: 'write config@staging *'.")
        List<String> permissions = List.of();

        @Override
        public void run() {
            ObjectNode result = Endpoint.JSON.createObjectNode().put("role", name);
            putRole(name, permissions).json().path("warnings").forEach(warning -> warn(result, warning.asText()));
            print(result, "role " + name);
        }
    }

    @Command(name = "put", aliases = "set", description = "Makes a user, or gives it other roles.")
    static final class PutUser extends AccessCommands.Asking {
        @Parameters(index = "0", paramLabel = "<user>")
        String name = "";

        @Parameters(index = "1..*", paramLabel = "<role>", description = "root may do everything.")
        List<String> roles = List.of();

        @Mixin
        ClaimOptions claims = new ClaimOptions();

        @Option(names = "--no-issuer", description = "Removes the user's claims, so that no JWT acts as the user.")
        boolean noIssuer;

        @Override
        public void run() {
            ObjectNode binding = claims.fields();
            if (noIssuer && !binding.isEmpty()) {
                throw new CommandFailure(ExitCode.USAGE, "--issuer and --no-issuer cannot be combined");
            }
            putUser(name, roles, noIssuer ? binding.put("issuer", "") : binding);
            claims.warnOfWildcards(terminal);
            tell("user", name, "user " + name);
        }
    }

    @Command(name = "list", aliases = "ls")
    static final class Entries extends AccessCommands.Asking {
        private final String what;
        private final String[] columns;

        /** @param columns the second is shown beside the name */
        Entries(String what, String... columns) {
            this.what = what;
            this.columns = columns;
        }

        @Override
        public void run() {
            print(get("/v1/access/" + what), what, Listing.table(this::line, columns));
        }

        private String line(JsonNode entry) {
            JsonNode about = entry.path(columns[1]);
            StringBuilder text = new StringBuilder(about.isTextual() ? about.asText() : "");
            about.forEach(one -> text.append(text.isEmpty() ? "" : ", ").append(one.asText()));
            if (entry.has("issuer")) {
                text.append(" (").append(entry.path("issuer").asText());
                entry.path("claims").forEachEntry((claim, value) -> text.append(" " + claim + "=" + value.asText()));
                text.append(')');
            }
            return String.format("%-16s %s", entry.path("name").asText(), text);
        }
    }

    @Command(
            name = "remove",
            aliases = {"rm", "delete", "del"})
    static final class Remove extends AccessCommands.Asking {
        @Parameters(paramLabel = "<name>")
        String name = "";

        private final String what;

        Remove(String what) {
            this.what = what;
        }

        @Override
        public void run() {
            delete("/v1/access/" + what + "/" + Endpoint.encodeName(name));
            tell("removed", name, "removed " + name);
        }
    }

    // -- tokens -----------------------------------------------------------------------------------------------------

    @Command(name = "new", description = "Makes a token and writes it into a file that curl takes with -H @file.")
    static final class NewToken extends AccessCommands.Asking {
        @Parameters(paramLabel = "<user>", arity = "0..1", description = "Whose it is; you, when left out.")
        String user = "";

        @Option(
                names = "--ttl",
                converter = OneLine.class,
                paramLabel = "<time>",
                description = "Ends it after this time, such as 720h.")
        String ttl = "";

        @Option(names = "--out", paramLabel = "<file>", required = true, description = "A new file.")
        Path out = Path.of("");

        @Override
        public void run() {
            // An unset variable in a script must not yield the caller's own token, or one that never expires.
            ParseResult given = spec.commandLine().getParseResult();
            if (given.hasMatchedPositional(0) && user.isEmpty()) {
                throw new CommandFailure(ExitCode.USAGE, "<user> is empty; leave it out to get a token of your own");
            }
            if (given.hasMatchedOption("--ttl") && ttl.isEmpty()) {
                throw new CommandFailure(ExitCode.USAGE, "--ttl is empty; leave it out for a token that never expires");
            }
            NodeAnswer answer = makeToken(user, ttl, out);
            tell("id", answer.json().path("id").asText(), "token in " + out);
        }
    }

    @Command(name = "rotate", description = "Replaces the token in a file by a new one of the same user.")
    static final class Rotate extends AccessCommands.Asking {
        @Parameters(paramLabel = "<file>")
        Path file = Path.of("");

        @Override
        public void run() {
            Map<String, String> former = AccessFile.headers(file);
            if (former.values().stream().anyMatch(header -> Jwt.hasShape(header.substring("Bearer ".length())))) {
                throw new CommandFailure(ExitCode.USAGE, file + " holds a JWT, which only its issuer can replace");
            }
            NodeAnswer answer = ask("POST", "/v1/access/tokens", "{}".getBytes(StandardCharsets.UTF_8), with(former));
            Path next = file.resolveSibling(file.getFileName() + ".new");
            AccessFile.write(next, answer.json().path("token").asText());
            AccessFile.replace(file, next);
            ask("DELETE", "/v1/access/tokens/" + AccessFile.idOf(former), new byte[0], AccessFile.headers(file));
            tell("id", answer.json().path("id").asText(), "new token in " + file);
        }

        private static Map<String, String> with(Map<String, String> proof) {
            Map<String, String> headers = new java.util.HashMap<>(JSON);
            headers.putAll(proof);
            return headers;
        }
    }

    @Command(
            name = "admin",
            description =
                    "Makes a user who may do everything. Runs on a node's machine, whose secret proves that it may.")
    public static final class Admin extends AccessCommands.Asking {
        @Parameters(paramLabel = "<user>")
        String name = "";

        @Option(
                names = "--config",
                paramLabel = "<file>",
                description =
                        "The node.yaml of a node on this machine, which is asked unless --endpoint or PARLEY_ENDPOINT"
                                + " names another.")
        Path config = Path.of("");

        @Option(
                names = "--secret-file",
                paramLabel = "<file>",
                description = "A file with the cluster's secret, when it is not the one of --config.")
        Path secretFile = Path.of("");

        @Option(names = "--out", paramLabel = "<file>", required = true, description = "Gets the token; a new file.")
        Path out = Path.of("");

        private String secret = "";

        @Override
        Map<String, String> proof() {
            Map<String, String> headers = new java.util.HashMap<>(JSON);
            headers.put(SECRET_HEADER, dev.parley.http.api.cluster.InternalAnswers.headerOf(secret));
            return headers;
        }

        /** Of the cluster. The configuration of the node also says where it is, whom its certificate is from, and which one to show. */
        private String findSecret() {
            boolean inFile = !secretFile.toString().isEmpty();
            if (config.toString().isEmpty()) {
                if (!inFile) {
                    throw new CommandFailure(ExitCode.USAGE, "--config or --secret-file must be given");
                }
                return AccessFile.firstLine(secretFile);
            }
            var sources = new ConfigSources().fileOfNode(config).environment(terminal.environment());
            if (inFile) {
                sources.without(Setting.CLUSTER_SECRET).flag(Setting.CLUSTER_SECRET_FILE.key(), secretFile.toString());
            }
            NodeConfig node = NodeConfig.from(sources);
            endpoint.otherwise(
                    node.urlsHere(),
                    node.tls().map(tls -> tls.files().trustedByLocalClients()).orElse(List.of()),
                    node.tls().filter(TlsSettings::requiresClientCertificates).map(tls -> tls.files()
                            .self()));
            return DevCommand.secret(node);
        }

        @Override
        public void run() {
            AccessFile.requireNew(out);
            secret = findSecret();
            putUser(name, List.of("root"));
            makeToken(name, "", out);
            tell("user", name, name + " may do everything, token in " + out);
        }
    }
}
