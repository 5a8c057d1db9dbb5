package dev.parley.http.cli.access;

import dev.parley.http.cli.shared.client.AccessFile;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeUrl;
import dev.parley.http.cli.shared.client.SavedLogins;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.http.message.Percent;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The person carries the issuer's response from the browser to the terminal, so the browser need not be able to reach this machine. */
@Command(
        name = "login",
        description = "Signs you in with your company's single sign-on. The browser can be on another machine.")
public final class LoginCommand extends AskingCommand {
    @Option(
            names = "--issuer",
            paramLabel = "<name>",
            description = "The issuer to sign in with, if the cluster has several.")
    String issuerName = "";

    @Override
    public void run() {
        SavedLogins logins = SavedLogins.of(terminal.environment())
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.USAGE,
                        "there is no directory in which to save the token; set HOME or XDG_STATE_HOME"));
        endpoint.installTls(terminal);
        List<NodeUrl> nodes = endpoint.nodes(terminal);
        JsonNode issuer = chooseIssuer();
        logins.createDirectory();

        JsonNode session = signIn(
                issuer.path("name").asString(""),
                issuer.path("console_url").asString(nodes.getFirst().toString()));
        logins.save(nodes, session.path("token").asString(""));

        ObjectNode shown = ((ObjectNode) session.deepCopy()).retain("id", "user", "roles", "expires_at");
        shown.put("file", logins.file(nodes.getFirst()).toString());
        List<String> roles =
                session.path("roles").valueStream().map(JsonNode::asString).toList();
        print(
                shown,
                "signed in as %s until %s; roles: %s"
                        .formatted(
                                session.path("user").asString(""),
                                session.path("expires_at").asString(""),
                                roles.isEmpty() ? "none" : String.join(", ", roles)));
        warnOfAccessFile(terminal);
    }

    static void warnOfAccessFile(Terminal terminal) {
        if (!terminal.environment().getOrDefault(AccessFile.VARIABLE, "").isEmpty()) {
            terminal.err()
                    .println("parley: commands keep using the token in " + AccessFile.VARIABLE
                            + " until you unset that variable");
        }
    }

    private JsonNode chooseIssuer() {
        JsonNode offered = offeredIssuers();
        if (offered.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "single sign-on is not configured for this cluster; an administrator can set it up"
                            + " with parley issuer put --group");
        }
        List<JsonNode> matching = offered.valueStream()
                .filter(issuer ->
                        issuerName.isEmpty() || issuer.path("name").asString("").equals(issuerName))
                .toList();
        if (matching.size() != 1) {
            throw new CommandFailure(
                    ExitCode.USAGE, "--issuer must be one of " + String.join(", ", offered.findValuesAsString("name")));
        }
        return matching.getFirst();
    }

    private JsonNode offeredIssuers() {
        try {
            return get("/v1/access/sign-in").json().path("issuers");
        } catch (CommandFailure failure) {
            // A node that enforces access control answers an unknown path with 401.
            boolean unknownPath = failure.status() == 401 || failure.status() == 404;
            throw unknownPath
                    ? failure.withMessage("this node's version of Parley does not support single sign-on")
                    : failure;
        }
    }

    private JsonNode signIn(String issuer, String consoleUrl) {
        JsonNode begun = post(
                        "/v1/access/sign-in/" + Percent.encodeName(issuer),
                        Endpoint.JSON
                                .createObjectNode()
                                .put("console_url", consoleUrl)
                                .put("terminal", true))
                .json();
        String response = PastedLine.read(
                terminal,
                List.of(
                        "Open this address in a browser on any machine, and sign in:",
                        "",
                        "  " + begun.path("url").asString(""),
                        "",
                        "Then paste the code that the browser shows:"));
        return post(
                        "/v1/access/sessions",
                        Endpoint.JSON
                                .createObjectNode()
                                .put("attempt", begun.path("attempt").asString(""))
                                .put("response", response))
                .json();
    }
}
