package dev.parley.http.cli.shared.client;

import dev.parley.client.failover.RequestFailure;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.http.message.ProblemType;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Turns a failed request into the message and the exit code of a command. */
public final class FailureMessages {
    static final String UNKNOWN_OUTCOME = "; the request may or may not have taken effect";
    static final String NODE_TOO_OLD = "The node may be too old. Commands need nodes of version 1.5 or newer.";
    private static final String TOKEN_ADVICE = "Set " + AccessFile.VARIABLE + " to a file with a valid token.";

    private FailureMessages() {}

    /** What went wrong at each node, for a warning. */
    public static String causes(RequestFailure failure) {
        return String.valueOf(failure.getMessage()).replace(UrlExchange.START_HINT, "");
    }

    /** Describes a node's problem document: the cause, whether a write took effect, and the HTTP status. */
    static String describe(int status, JsonNode problem) {
        // A command may have sent other writes before, so the outcome is stated only for this request.
        String outcome =
                switch (problem.path("outcome").asString("")) {
                    case "not-applied" -> " This request changed nothing.";
                    case "unknown" -> " This request may or may not have taken effect.";
                    default -> "";
                };
        String cause = cause(problem);
        boolean isPunctuated = cause.endsWith(".") || cause.endsWith("?");
        return cause + (isPunctuated ? "" : ".") + outcome + " (HTTP " + status + ")";
    }

    /** A detail that is a full sentence makes the title redundant. Other details, such as a validator's, need the title. */
    private static String cause(JsonNode problem) {
        String title = problem.path("title").asString("The request failed");
        String detail = problem.path("detail").asString("").strip();
        if (detail.isEmpty()) {
            return title;
        }
        boolean isSentence = Character.isUpperCase(detail.charAt(0)) && detail.endsWith(".");
        return isSentence ? detail : title + ": " + detail;
    }

    public static CommandFailure of(RequestFailure failure) {
        return of(failure, FailureMessages::refused);
    }

    static CommandFailure of(RequestFailure failure, NodeRequest.Refused refused) {
        // A node's "not-applied" covers only its own attempt, so it is not passed on if an earlier one is in doubt.
        Optional<RequestFailure.Rejection> decisive = failure.rejection()
                .filter(last -> !failure.isInDoubt()
                        || (last.status() >= 500
                                && last.problem().isObject()
                                && !last.problem().path("outcome").asString("").equals("not-applied")));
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

    /** Whether the request could not be served, as opposed to being refused. A proxy's errors have their status only in the message. */
    public static boolean isTemporary(CommandFailure failure) {
        return failure.exitCode() == ExitCode.UNAVAILABLE
                || failure.status() >= 500
                || failure.status() == 429
                || String.valueOf(failure.getMessage()).matches("HTTP (5\\d\\d|429)(;.*)?");
    }

    /** Explains a 401 to a user whose token comes from {@code parley login}. */
    public static CommandFailure withLoginAdvice(Terminal terminal, List<NodeUrl> nodes, CommandFailure failure) {
        boolean loginEnded = failure.status() == 401
                && TokenLookup.savedLogins(terminal.environment())
                        .filter(logins -> !logins.headers(nodes).isEmpty())
                        .isPresent();
        return loginEnded
                ? failure.withMessage("Your sign-in has expired or was revoked; run parley login. (HTTP 401)")
                : failure;
    }

    /** The failure for an error response, in the words of its problem document. */
    public static CommandFailure refused(NodeRequest.Refusal refusal) {
        int status = refusal.status();
        int exitCode = status == 503 || status == 504 ? ExitCode.UNAVAILABLE : ExitCode.FAILED;
        JsonNode body =
                status == 401 && refusal.body().length == 0 ? unauthenticated() : SharedJson.read(refusal.body());
        if (!(body instanceof ObjectNode problem)) {
            return new CommandFailure(
                            exitCode,
                            "HTTP " + status + "; the response has no error details, so it may have come from a proxy")
                    .asInconclusive();
        }
        var failure = new CommandFailure(exitCode, describe(status, problem), problem);
        if (Set.of("no-such-route", "unknown-parameter").contains(failure.type())) {
            return failure.withAdvice(NODE_TOO_OLD);
        }
        // A node's own explanation names an HTTP header, which the user of a command does not set.
        return status == 401 && refusal.body().length > 0 ? failure.withAdvice(TOKEN_ADVICE) : failure;
    }

    /** Stands in for the body of a 401, which {@link java.net.HttpURLConnection} discards if the request had a body. */
    private static ObjectNode unauthenticated() {
        ProblemType type = ProblemType.UNAUTHENTICATED;
        return SharedJson.JSON
                .createObjectNode()
                .put("type", ProblemType.URN + type.typeName())
                .put("title", type.title())
                .put("status", type.status())
                .put(
                        "detail",
                        "The token is missing, has expired, was revoked, or belongs to another cluster. "
                                + TOKEN_ADVICE)
                .put("outcome", "not-applied");
    }
}
