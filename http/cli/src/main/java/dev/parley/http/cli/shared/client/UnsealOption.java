package dev.parley.http.cli.shared.client;

import dev.parley.http.cli.shared.terminal.CommandFailure;
import java.util.function.Function;
import picocli.CommandLine.Option;

/** The option {@code --unseal} of the commands that write configuration values. */
public final class UnsealOption {
    @Option(names = "--unseal", description = "Allow a plain-text value to replace a secret.")
    boolean isGiven;

    /** @param request sends the change to the URL that it is given */
    public NodeAnswer send(String url, Function<String, NodeAnswer> request) {
        try {
            return request.apply(isGiven ? url + (url.contains("?") ? "&" : "?") + "unseal=true" : url);
        } catch (CommandFailure failure) {
            throw isRefusal(failure) ? explained(failure, "use --unseal to store it as plain text") : failure;
        }
    }

    public static boolean isRefusal(CommandFailure failure) {
        return failure.type().equals("would-unseal");
    }

    /** @param alternative how to store the plain text anyway */
    public static CommandFailure explained(CommandFailure refusal, String alternative) {
        return refusal.withMessage(refusal.problem().path("path").asString("")
                + " would replace a secret with plain text; store the value with parley config set --secret, or "
                + alternative + "; nothing was changed");
    }
}
