package dev.parley.http.cli.access;

import dev.parley.http.api.access.AccessDoubt;
import dev.parley.http.cli.shared.client.AccessFile;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.output.Listing;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.CommandGroup;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.OneLine;
import dev.parley.http.cli.shared.terminal.VerdictCommand;
import dev.parley.http.message.Percent;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code parley access}: how rights are enforced, and who may do what. */
public final class AccessCommands {
    private AccessCommands() {}

    public static CommandLine access() {
        return CommandGroup.of(
                "access",
                "Turns access control on or off, and checks permissions.",
                new Show(),
                CommandGroup.named(
                        "off", "Turns access control off, so that no request needs a permission.", new SetMode("off")),
                CommandGroup.named(
                        "observe",
                        "Allows all requests, but records those that lack a permission. Use parley"
                                + " access report to list them.",
                        new SetMode("observe")),
                new Enforce(),
                new Report(),
                new Can());
    }

    /** What these commands have in common. */
    public abstract static class Asking extends AskingCommand {
        /** Headers that prove who asks, beside those of the access file. */
        Map<String, String> proof() {
            return JSON;
        }

        @Override
        public final NodeAnswer put(String path, JsonNode body) {
            String query = allowed()
                    .map(doubt -> "?" + AccessDoubt.ALLOW + "=" + doubt.text())
                    .orElse("");
            return ask("PUT", path + query, body.toString().getBytes(StandardCharsets.UTF_8), proof());
        }

        /** The doubtful change on which the user insists. */
        protected Optional<AccessDoubt> allowed() {
            return Optional.empty();
        }

        /** Like {@link #saveUser}, and shows the node's warnings. */
        protected final void putUser(String name, List<String> roles, ObjectNode binding) {
            saveUser(name, roles, binding)
                    .json()
                    .path("warnings")
                    .forEach(warning -> note("warning: " + warning.asString("")));
        }

        /** @param binding the user's issuer and claims; a command that only changes those keeps the user's roles */
        protected final NodeAnswer saveUser(String name, List<String> roles, ObjectNode binding) {
            ObjectNode body = binding.deepCopy();
            if (!roles.isEmpty() || binding.isEmpty()) {
                roles.forEach(body.putArray("roles")::add);
            }
            return put("/v1/access/users/" + Percent.encodeName(name), body);
        }

        protected final NodeAnswer putRole(String name, List<String> permissions) {
            ObjectNode body = Endpoint.JSON.createObjectNode();
            permissions.forEach(body.putArray("permissions")::add);
            return put("/v1/access/roles/" + Percent.encodeName(name), body);
        }

        /** Makes a token and writes it where only its owner can read it. @param user empty: whoever asks */
        protected final NodeAnswer makeToken(String user, String ttl, Path out) {
            ObjectNode body = Endpoint.JSON.createObjectNode();
            if (!user.isEmpty()) {
                body.put("user", user);
            }
            if (!ttl.isEmpty()) {
                body.put("ttl", ttl);
            }
            AccessFile.requireNew(out);
            NodeAnswer answer =
                    ask("POST", "/v1/access/tokens", body.toString().getBytes(StandardCharsets.UTF_8), proof());
            AccessFile.write(out, answer.json().path("token").asString(""));
            return answer;
        }

        /** What programs are told, and people. */
        protected final void tell(String name, String value, String sentence) {
            print(Endpoint.JSON.createObjectNode().put(name, value), sentence);
        }
    }

    /** A command that saves a user, a role or an issuer. */
    public abstract static class Saving extends Asking {
        @Option(
                names = "--allow",
                split = ",",
                converter = OneLine.class,
                paramLabel = "<kind>",
                description =
                        "Make a change that would be refused: loose-claims lets CI jobs that nobody has reviewed write"
                                + " or read secrets, and temporary-roles changes a person's roles until the next sign-in.")
        List<String> allow = new ArrayList<>();

        /** The kinds of {@code --allow} that the command checks itself. */
        protected List<String> ownDoubts() {
            return List.of();
        }

        protected final boolean allows(String ownDoubt) {
            return allow.contains(ownDoubt);
        }

        @Override
        protected final Optional<AccessDoubt> allowed() {
            String kinds = Stream.concat(ownDoubts().stream(), Stream.of("loose-claims or temporary-roles"))
                    .collect(Collectors.joining(", "));
            List<AccessDoubt> ofNode = allow.stream()
                    .filter(text -> !ownDoubts().contains(text))
                    .map(text -> AccessDoubt.parse(text)
                            .orElseThrow(() -> usageError("--allow must be " + kinds + ", but was " + text)))
                    .distinct()
                    .toList();
            if (ofNode.size() > 1) {
                throw usageError("--allow takes either loose-claims or temporary-roles, but not both");
            }
            return ofNode.stream().findFirst();
        }
    }

    // -- how rights are enforced ------------------------------------------------------------------------------------

    @Command(name = "show", description = "Shows the access control mode and your user name.")
    static final class Show extends Asking {
        @Override
        public void run() {
            NodeAnswer answer = get("/v1/access");
            String user = answer.json().path("user").asString("");
            print(
                    answer,
                    "mode " + answer.json().path("mode").asString("") + (user.isEmpty() ? "" : ", you are " + user));
        }
    }

    @Command
    static class SetMode extends Asking {
        private final String mode;

        SetMode(String mode) {
            this.mode = mode;
        }

        void send(ObjectNode body) {
            put("/v1/access", body);
        }

        @Override
        public void run() {
            send(Endpoint.JSON.createObjectNode().put("mode", mode));
            tell("mode", mode, "mode " + mode);
            if (!mode.equals("off") && !form.isJson()) {
                for (JsonNode user : get("/v1/access/users").json().path("users")) {
                    if (user.path("roles").toString().contains("\"root\"")) {
                        terminal.out()
                                .println("administrator: " + user.path("name").asString(""));
                    }
                }
            }
        }
    }

    @Command(
            name = "enforce",
            description = "Enforces access control, so that requests without the required permission are"
                    + " refused. Create an administrator with parley admin first.")
    static final class Enforce extends SetMode {
        @Option(
                names = "--force",
                description = "Enforce even if processes or hooks have no owner. They lose all permissions.")
        boolean force;

        Enforce() {
            super("enforce");
        }

        /** Insists only after a refusal, because a node of version 1.5 does not know the field. */
        @Override
        void send(ObjectNode body) {
            try {
                super.send(body);
            } catch (CommandFailure failure) {
                if (!force || !failure.type().equals("access-refused")) {
                    throw failure;
                }
                super.send(body.put("force", true));
            }
        }
    }

    @Command(
            name = "report",
            description = "Lists the requests that a node allowed in observe mode although they lacked a permission.")
    static final class Report extends Asking {
        @Override
        public void run() {
            NodeAnswer answer = get("/v1/access/report");
            print(answer, "refusals", Listing.table(Report::line, "times", "user", "missing"));
            if (form.isJson()) {
                return;
            }
            for (JsonNode made : answer.json().path("without_user")) {
                String kind = made.path("kind").asString("");
                terminal.out()
                        .println("The " + kind + " " + made.path("name").asString("")
                                + " has no owner. Create it again as a user before you enforce access control.");
            }
        }

        private static String line(JsonNode refusal) {
            String user = refusal.path("user").asString("");
            return String.format(
                    "%8d  %-16s %s",
                    refusal.path("times").asLong(0),
                    user.isEmpty() ? "(nobody)" : user,
                    refusal.path("missing").asString(""));
        }
    }

    @Command(
            name = "can",
            description = "Checks whether a user has a permission. Exits with 1 if the user does not have it.")
    static final class Can extends Asking implements VerdictCommand {
        @Parameters(index = "0", paramLabel = "<user>", description = "The user whose permission to check.")
        String user = "";

        @Parameters(
                index = "1..*",
                arity = "2..3",
                hideParamSyntax = true,
                paramLabel = "<permission>",
                description =
                        "The permission to check, as a verb, a resource kind and a name, such as: write key orders/7")
        List<String> permission = List.of();

        @Override
        public String question() {
            return "whether " + user + " has the permission";
        }

        @Override
        public void decide() {
            String asked = String.join(" ", permission);
            NodeAnswer answer =
                    get("/v1/access/check?user=" + Percent.encode(user) + "&permission=" + Percent.encode(asked));
            JsonNode said = answer.json();
            StringBuilder roles = new StringBuilder();
            said.path("roles")
                    .forEach(role -> roles.append(roles.isEmpty() ? "" : ", ").append(role.asString("")));
            String through = roles.isEmpty() ? "has no role" : "has the roles " + roles;
            boolean allowed = said.path("allowed").asBoolean(false);
            print(
                    answer,
                    allowed
                            ? "yes: " + user + " " + through
                            : "no: " + user + " lacks " + said.path("missing").asString("") + "; the user " + through);
            if (!allowed) {
                throw new CommandFailure(ExitCode.FAILED, user + " may not " + asked);
            }
        }
    }

    // -- users and roles --------------------------------------------------------------------------------------------
}
