package dev.parley.http.cli.shared.client;

import dev.parley.client.failover.RequestFailure;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.util.Optional;

/** Turns a failed request into the message and the exit code of a command. */
public final class FailureMessages {
    static final String UNKNOWN_OUTCOME = "; whether the command took effect is unknown";

    private FailureMessages() {}

    /** What went wrong at each node, for a warning. */
    public static String causes(RequestFailure failure) {
        return String.valueOf(failure.getMessage()).replace(UrlExchange.START_HINT, "");
    }

    public static CommandFailure of(RequestFailure failure) {
        return of(failure, Endpoint::refused);
    }

    static CommandFailure of(RequestFailure failure, NodeRequest.Refused refused) {
        // A node's "not-applied" covers only its own attempt, so it is not passed on if an earlier one is in doubt.
        Optional<RequestFailure.Rejection> decisive = failure.rejection()
                .filter(last -> !failure.isInDoubt()
                        || (last.status() >= 500
                                && last.problem().isObject()
                                && !last.problem().path("outcome").asText().equals("not-applied")));
        if (decisive.isPresent()) {
            CommandFailure refusal = refused.because(new NodeRequest.Refusal(
                    decisive.get().status(), decisive.get().body()));
            return failure.otherCauses().isEmpty()
                    ? refusal
                    : refusal.withMessage(
                            refusal.getMessage() + "; " + failure.otherCauses().replace(UrlExchange.START_HINT, ""));
        }
        String causes = String.valueOf(failure.getMessage());
        String message = causes.replace(UrlExchange.START_HINT + ";", ";");
        if (!failure.isInDoubt()) {
            boolean wasSilent = failure.reason() == RequestFailure.Reason.SILENT;
            return new CommandFailure(
                    ExitCode.UNAVAILABLE, message + (wasSilent ? "; this request changed nothing" : ""));
        }
        var unknown = new CommandFailure(ExitCode.UNAVAILABLE, message + UNKNOWN_OUTCOME);
        unknown.problem().put("outcome", "unknown");
        return unknown;
    }
}
