package dev.parley.http.cli.shared.client;

import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.FreeText;
import dev.parley.http.message.Percent;
import java.util.function.Function;
import picocli.CommandLine.Option;

/** The option {@code --emergency} of every command that a protection or a freeze can refuse. */
public final class EmergencyOption {
    @Option(
            names = "--emergency",
            converter = FreeText.class,
            paramLabel = "<reason>",
            description = "Bypass protections and freezes for this reason. Requires the \"manage config\" permission,"
                    + " and raises an event.")
    private String reason = "";

    public boolean isGiven() {
        return !reason.isEmpty();
    }

    /**
     * Sends a change, and mentions this option if a protection or a freeze refuses the change.
     *
     * @param request sends the change to the URL that it is given
     */
    public NodeAnswer send(String url, Function<String, NodeAnswer> request) {
        try {
            return request.apply(addTo(url));
        } catch (CommandFailure failure) {
            throw explained(failure);
        }
    }

    String addTo(String url) {
        return isGiven() ? url + (url.contains("?") ? "&" : "?") + "emergency=" + Percent.encode(reason) : url;
    }

    public static CommandFailure explained(CommandFailure failure) {
        return switch (failure.type()) {
            case "frozen", "needs-review", "needs-rollout" ->
                failure.withAdvice("In an emergency, a user with the \"manage config\" permission can add"
                        + " --emergency <reason>.");
            default -> failure;
        };
    }
}
