package dev.parley.http.cli.access;

import dev.parley.http.cli.node.DevCommand;
import dev.parley.http.cli.shared.client.AccessFile;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.client.SharedJson;
import dev.parley.http.cli.shared.output.Listing;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.CommandGroup;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.OneLine;
import dev.parley.http.message.Percent;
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
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code parley role}, {@code user}, {@code token}, {@code app} and {@code admin}: those who have rights, and how they prove who they are. */
public final class UserCommands {
    private static final String SECRET_HEADER = "Parley-Cluster-Secret";

    /** Asks a deletion to say what ended and what still works. */
    private static final Map<String, String> WITH_BODY = Map.of("Prefer", "return=representation");

    private UserCommands() {}

    public static CommandLine role() {
        return CommandGroup.of(
                "role",
                "Manages roles, which are named sets of permissions.",
                new PutRole(),
                CommandGroup.named(
                        "list", "Lists the roles and their permissions.", new Entries("roles", "name", "permissions")),
                CommandGroup.named(
                        "remove",
                        "Deletes a role. No user may have the role, and no issuer or protection may name it.",
                        new Remove("roles")));
    }

    public static CommandLine user() {
        return CommandGroup.of(
                "user",
                "Manages users and their roles.",
                new PutUser(),
                CommandGroup.named("list", "Lists the users and their roles.", new Entries("users", "name", "roles")),
                new HoldingCommands.ListHoldings(),
                new HoldingCommands.Release(),
                CommandGroup.named(
                        "remove",
                        "Deletes a user. Revokes the user's tokens, ends the user's exemptions and approvals, and closes the user's open reviews.",
                        new Remove("users")));
    }

    public static CommandLine token() {
        return CommandGroup.of(
                "token",
                "Manages the tokens with which users authenticate.",
                new NewToken(),
                new Rotate(),
                CommandGroup.named(
                        "list",
                        "Lists the id and user of each token. The tokens themselves are never shown.",
                        new Entries("tokens", "name", "user")),
                new RemoveTokens());
    }

    @Command(name = "put", aliases = "set", description = "Creates a role, or replaces its permissions.")
    static final class PutRole extends AccessCommands.Saving {
        @Parameters(index = "0", paramLabel = "<role>", description = "The name of the role.")
        String name = "";

        @Parameters(
                index = "1..*",
                paramLabel = "<permission>",
                description = "The permissions to grant, each in quotes. A permission consists of a verb"
                        + " (read, write or manage), a resource kind and a name pattern, such as 'write"
                        + " key orders/*'. To cover one environment of every service, use 'write"
                        + " config@staging *'.")
        List<String> permissions = List.of();

        @Override
        public void run() {
            ObjectNode result = Endpoint.JSON.createObjectNode().put("role", name);
            putRole(name, permissions).json().path("warnings").forEach(warning -> warn(result, warning.asString("")));
            print(result, "role " + name);
        }
    }

    @Command(name = "put", aliases = "set", description = "Creates a user, or replaces the user's roles.")
    static final class PutUser extends AccessCommands.Saving {
        @Parameters(index = "0", paramLabel = "<user>", description = "The name of the user.")
        String name = "";

        @Parameters(
                index = "1..*",
                paramLabel = "<role>",
                description = "The roles to assign. The built-in root role has all permissions.")
        List<String> roles = List.of();

        @Mixin
        ClaimOptions claims = new ClaimOptions();

        @Option(
                names = "--no-issuer",
                description =
                        "Delete the user's issuer and claims, so that JWTs can no longer authenticate as the user.")
        boolean noIssuer;

        @Override
        public void run() {
            ObjectNode binding = claims.fields();
            if (noIssuer && !binding.isEmpty()) {
                throw new CommandFailure(ExitCode.USAGE, "--issuer and --no-issuer cannot be combined");
            }
            NodeAnswer answer = saveUser(name, roles, noIssuer ? binding.put("issuer", "") : binding);
            claims.warnOfWildcards(terminal);
            ObjectNode result = Endpoint.JSON.createObjectNode().put("user", name);
            answer.json().path("warnings").forEach(warning -> warn(result, warning.asString("")));
            print(result, "user " + name);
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
            StringBuilder text = new StringBuilder(about.isString() ? about.asString("") : "");
            about.forEach(one -> text.append(text.isEmpty() ? "" : ", ").append(one.asString("")));
            if (entry.has("issuer")) {
                text.append(" (").append(entry.path("issuer").asString(""));
                entry.path("claims")
                        .forEachEntry((claim, value) -> text.append(" " + claim + "=" + value.asString("")));
                text.append(')');
            }
            return String.format("%-16s %s", entry.path("name").asString(""), text);
        }
    }

    @Command(
            name = "remove",
            aliases = {"rm", "delete", "del"})
    static final class Remove extends AccessCommands.Asking {
        @Parameters(paramLabel = "<name>", description = "The name or id, as printed by the list command.")
        String name = "";

        private final String what;

        Remove(String what) {
            this.what = what;
        }

        @Override
        public void run() {
            String url = "/v1/access/" + what + "/" + Percent.encodeName(name);
            JsonNode body =
                    SharedJson.read(ask("DELETE", url, new byte[0], WITH_BODY).body());
            JsonNode consequences = body.path("consequences");
            ObjectNode result = Endpoint.JSON.createObjectNode().put("removed", name);
            if (!consequences.isEmpty()) {
                result.set("consequences", consequences);
            }
            body.path("warnings").forEach(warning -> warn(result, warning.asString("")));
            print(result, "removed " + name);
            consequences.forEach(sentence -> note(sentence.asString("")));
        }
    }

    // -- tokens -----------------------------------------------------------------------------------------------------

    @Command(
            name = "new",
            description =
                    "Creates a token and writes it to a file. Use the file with PARLEY_ACCESS_FILE or with curl -H @file.")
    static final class NewToken extends AccessCommands.Asking {
        @Parameters(
                paramLabel = "<user>",
                arity = "0..1",
                description = "The user to create the token for. Default: your own user.")
        String user = "";

        @Option(
                names = "--ttl",
                converter = OneLine.class,
                paramLabel = "<duration>",
                description = "Let the token expire after this time, such as 720h.")
        String ttl = "";

        @Option(
                names = "--out",
                paramLabel = "<file>",
                required = true,
                description = "Write the token to this file, which must not exist yet.")
        Path out = Path.of("");

        @Override
        public void run() {
            // An unset variable in a script must not yield the caller's own token, or one that never expires.
            ParseResult given = spec.commandLine().getParseResult();
            if (given.hasMatchedPositional(0) && user.isEmpty()) {
                throw new CommandFailure(
                        ExitCode.USAGE, "<user> must not be empty; omit it to create a token for your own user");
            }
            if (given.hasMatchedOption("--ttl") && ttl.isEmpty()) {
                throw new CommandFailure(
                        ExitCode.USAGE, "--ttl must not be empty; omit it to create a token that never expires");
            }
            NodeAnswer answer = makeToken(user, ttl, out);
            tell("id", answer.json().path("id").asString(""), "token in " + out);
        }
    }

    @Command(
            name = "remove",
            aliases = {"rm", "delete", "del"},
            description = "Revokes a token, or all tokens of a user. Use parley token list to find a token's id.")
    static final class RemoveTokens extends AccessCommands.Asking {
        @Parameters(
                paramLabel = "<name>",
                arity = "0..1",
                description = "The token's id, as printed by the list command.")
        String id = "";

        @Option(
                names = "--user",
                converter = OneLine.class,
                paramLabel = "<user>",
                description = "Revoke all tokens of this user.")
        String user = "";

        @Option(
                names = "--except",
                converter = OneLine.class,
                paramLabel = "<id>",
                description = "With --user, keep this token.")
        String except = "";

        @Override
        public void run() {
            if (hasArgument(0) == hasOption("--user") || (hasArgument(0) && hasOption("--except"))) {
                throw usageError("specify either a token's id or --user");
            }
            if (hasArgument(0)) {
                ObjectNode result = Endpoint.JSON.createObjectNode().put("removed", id);
                revoke("/v1/access/tokens/" + Percent.encodeName(id), result);
                print(result, "removed " + id);
                return;
            }
            if (hasOption("--except") && except.isEmpty()) {
                throw usageError("--except must not be empty; omit it to revoke every token");
            }
            ObjectNode result =
                    Endpoint.JSON.createObjectNode().put("user", user).put("revoked", 0);
            long count = revoke(
                            "/v1/access/tokens?user=" + Percent.encode(user)
                                    + (except.isEmpty() ? "" : "&except=" + Percent.encode(except)),
                            result)
                    .headers()
                    .firstValueAsLong("Parley-Deleted")
                    .orElse(0);
            print(
                    result.put("revoked", count),
                    "revoked " + count + (count == 1 ? " token of " : " tokens of ") + user);
        }

        private NodeAnswer revoke(String url, ObjectNode result) {
            NodeAnswer answer = ask("DELETE", url, new byte[0], WITH_BODY);
            SharedJson.read(answer.body()).path("warnings").forEach(warning -> warn(result, warning.asString("")));
            return answer;
        }
    }

    @Command(
            name = "rotate",
            description = "Replaces the token in a file with a new token for the same user, and revokes the old token.")
    static final class Rotate extends AccessCommands.Asking {
        @Parameters(paramLabel = "<file>", description = "The file that contains the token.")
        Path file = Path.of("");

        @Override
        public void run() {
            Map<String, String> former = AccessFile.headers(file);
            if (former.values().stream().anyMatch(header -> Jwt.hasShape(header.substring("Bearer ".length())))) {
                throw new CommandFailure(ExitCode.USAGE, file + " contains a JWT, which only its issuer can replace");
            }
            NodeAnswer answer = ask("POST", "/v1/access/tokens", "{}".getBytes(StandardCharsets.UTF_8), with(former));
            Path next = file.resolveSibling(file.getFileName() + ".new");
            AccessFile.write(next, answer.json().path("token").asString(""));
            AccessFile.replace(file, next);
            ask("DELETE", "/v1/access/tokens/" + AccessFile.idOf(former), new byte[0], AccessFile.headers(file));
            tell("id", answer.json().path("id").asString(""), "new token in " + file);
        }

        private static Map<String, String> with(Map<String, String> proof) {
            Map<String, String> headers = new java.util.HashMap<>(JSON);
            headers.putAll(proof);
            return headers;
        }
    }

    @Command(
            name = "admin",
            description = "Creates an administrator, a user with all permissions. The command authenticates"
                    + " with the cluster secret, so run it on a node's machine.")
    public static final class Admin extends AccessCommands.Asking {
        @Parameters(paramLabel = "<user>", description = "The user name of the administrator.")
        String name = "";

        @Option(
                names = "--config",
                paramLabel = "<file>",
                description = "Find the cluster secret and the node's address in this node.yaml. --endpoint"
                        + " and PARLEY_ENDPOINT override the address.")
        Path config = Path.of("");

        @Option(
                names = "--secret-file",
                paramLabel = "<file>",
                description = "Read the cluster secret from this file. Default: the secret of the node in --config.")
        Path secretFile = Path.of("");

        @Option(
                names = "--out",
                paramLabel = "<file>",
                required = true,
                description = "Write the administrator's token to this file, which must not exist yet.")
        Path out = Path.of("");

        private String secret = "";

        @Override
        Map<String, String> proof() {
            Map<String, String> headers = new java.util.HashMap<>(JSON);
            headers.put(SECRET_HEADER, dev.parley.http.api.cluster.peer.InternalAnswers.headerOf(secret));
            return headers;
        }

        /** Of the cluster. The configuration of the node also says where it is, whom its certificate is from, and which one to show. */
        private String findSecret() {
            boolean inFile = !secretFile.toString().isEmpty();
            if (config.toString().isEmpty()) {
                if (!inFile) {
                    throw new CommandFailure(
                            ExitCode.USAGE, "the cluster secret is required; specify --config or --secret-file");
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
            putUser(name, List.of("root"), Endpoint.JSON.createObjectNode());
            makeToken(name, "", out);
            tell("user", name, name + " is an administrator, token in " + out);
        }
    }
}
