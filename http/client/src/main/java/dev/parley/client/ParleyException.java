package dev.parley.client;

import dev.parley.client.failover.RequestFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** A call that did not succeed, and whether it changed something nevertheless. */
public final class ParleyException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** What became of a write. */
    public enum Outcome {
        /** It happened, but its answer could not be read. */
        APPLIED,
        /** It did not happen and will not. Reads always have this outcome. */
        NOT_APPLIED,
        /** It may have happened, or may still happen. Read what is there before you write again. */
        UNKNOWN
    }

    private final Outcome outcome;
    private final transient JsonNode problem;

    /** The HTTP status of a refusal, 503 if no node served the request in time, and 0 for failures within the client. */
    private final int status;

    ParleyException(Outcome outcome, String message, JsonNode problem, int status) {
        super(withViolations(message, problem));
        this.outcome = outcome;
        this.problem = problem;
        this.status = status;
    }

    ParleyException(Outcome outcome, String message) {
        this(outcome, message, MissingNode.getInstance(), 0);
    }

    static ParleyException of(RequestFailure failure) {
        Outcome outcome = failure.isInDoubt() ? Outcome.UNKNOWN : Outcome.NOT_APPLIED;
        String message = String.valueOf(failure.getMessage());
        if (failure.isTemporary() && !failure.is("too-few-votes")) {
            return new ParleyException(
                    outcome, "no node completed the request in time: " + message, MissingNode.getInstance(), 503);
        }
        return failure.rejection()
                .map(refusal -> new ParleyException(outcome, message, refusal.problem(), refusal.status()))
                .orElseGet(() -> new ParleyException(outcome, message));
    }

    static ParleyException closed() {
        return new ParleyException(Outcome.NOT_APPLIED, "the client has been closed");
    }

    static ParleyException unavailable(String message) {
        return new ParleyException(Outcome.NOT_APPLIED, message, MissingNode.getInstance(), 503);
    }

    /** The refusal that a node would give to a client that has waited in vain. */
    static ParleyException held(String message) {
        JsonNode problem = NodeReply.JSON.createObjectNode().put("type", "urn:parley:problem:lock-held");
        return new ParleyException(Outcome.NOT_APPLIED, message, problem, 409);
    }

    ParleyException withMessage(String message) {
        return new ParleyException(outcome, message, problem(), status);
    }

    private static String withViolations(String message, JsonNode problem) {
        List<String> unmentioned = violations(problem).stream()
                .filter(violation -> !message.contains(violation))
                .toList();
        return unmentioned.isEmpty() ? message : message + " (" + String.join("; ", unmentioned) + ")";
    }

    /** Whether the cause is an outage, so that the same call may succeed later. */
    public boolean isUnavailable() {
        return status == 503;
    }

    /** Whether a node refused the request for a reason that neither time nor a renewed token removes. */
    boolean isRefusal() {
        return status >= 400 && status < 500 && status != 401 && status != 429;
    }

    boolean isNotFound() {
        return status == 404;
    }

    boolean isDenied() {
        return status == 401 || status == 403;
    }

    /** Whether the write happened. */
    public Outcome outcome() {
        return outcome;
    }

    /**
     * The type of the problem that a node named, without {@code urn:parley:problem:}, such as {@code fenced}. The reference lists all of
     * them. Empty when no node answered.
     */
    public String type() {
        String type = problem().path("type").asString("");
        return type.substring(type.lastIndexOf(':') + 1);
    }

    /** The permission for whose lack the request was refused, such as {@code write lock indexer}. */
    public Optional<String> missingPermission() {
        return Optional.ofNullable(problem().path("missing").stringValue(null));
    }

    /**
     * For the type {@code lock-held}, the other kind that holds the name: {@code lock}, {@code semaphore}, {@code election} or {@code process}.
     * Singletons and jobs are elections. Empty if the holder has the kind that the call asked for.
     */
    public Optional<String> heldAs() {
        return Optional.ofNullable(problem().path("held_as").stringValue(null));
    }

    /** The kind of a change that was refused as doubtful. To make the change anyway, pass it to {@link ClusterConfig#allowing}. */
    public Optional<String> doubt() {
        return Optional.ofNullable(problem().path("allow").stringValue(null));
    }

    /** Why a value was refused, each as {@code <path>: <rule>}. If a node voted against the value, the rule begins with that node's name. */
    public List<String> violations() {
        return violations(problem());
    }

    private static List<String> violations(JsonNode problem) {
        List<String> violations = new ArrayList<>();
        for (JsonNode error : problem.path("errors")) {
            violations.add(
                    error.path("field").asString("") + ": " + error.path("rule").asString(""));
        }
        return List.copyOf(violations);
    }

    /** What the node said, or a missing node. */
    JsonNode problem() {
        // Null in a copy that was serialized.
        return problem == null ? MissingNode.getInstance() : problem;
    }
}
