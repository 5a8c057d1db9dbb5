package dev.parley.http.cli.access;

import dev.parley.http.cli.shared.client.AccessFile;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeUrl;
import dev.parley.http.cli.shared.client.SavedLogins;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import tools.jackson.databind.JsonNode;

/** Keeps the saved token until the cluster has revoked it, so that a logout that fails can be repeated. */
@Command(name = "logout", description = "Signs you out by revoking and deleting the token that parley login saved.")
public final class LogoutCommand extends AskingCommand {
    @Override
    public void run() {
        endpoint.installTls(terminal);
        List<NodeUrl> nodes = endpoint.nodes(terminal);
        boolean signedOut = SavedLogins.of(terminal.environment())
                .map(logins -> signOut(logins, nodes))
                .orElse(false);
        JsonNode result = Endpoint.JSON.createObjectNode().put("signed_out", signedOut);
        print(result, (signedOut ? "signed out of " : "you were not signed in to ") + joined(nodes));
        LoginCommand.warnOfAccessFile(terminal);
    }

    /** The nodes can have tokens from separate logins. Returns whether any node had a token. */
    private boolean signOut(SavedLogins logins, List<NodeUrl> nodes) {
        Map<Map<String, String>, List<NodeUrl>> nodesByToken = nodes.stream()
                .filter(node -> !logins.headers(List.of(node)).isEmpty())
                .collect(Collectors.groupingBy(node -> logins.headers(List.of(node))));
        nodesByToken.forEach((token, itsNodes) -> {
            revoke(token, itsNodes);
            logins.delete(token);
        });
        return !nodesByToken.isEmpty();
    }

    private void revoke(Map<String, String> token, List<NodeUrl> nodes) {
        try {
            Endpoint.at(joined(nodes))
                    .ask(terminal, "DELETE", "/v1/access/tokens/" + AccessFile.idOf(token), new byte[0], token);
        } catch (CommandFailure failure) {
            // A node that lags behind cannot tell a new token from a revoked one.
            if (failure.status() == 401 && nodes.size() > 1) {
                revoke(token, nodes.subList(1, nodes.size()));
            } else if (failure.status() == 401) {
                note("parley: the token was not accepted, so the session has probably ended already; if the node lags"
                        + " behind, sign in and run parley token remove " + AccessFile.idOf(token));
            } else if (failure.status() != 404) {
                throw failure.withMessage(
                        failure.getMessage() + "; the token may still be valid, so run parley logout again");
            }
        }
    }

    private static String joined(List<NodeUrl> nodes) {
        return nodes.stream().map(NodeUrl::toString).collect(Collectors.joining(","));
    }
}
