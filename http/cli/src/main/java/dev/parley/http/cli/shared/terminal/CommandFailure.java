package dev.parley.http.cli.shared.terminal;

import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** A command that did not succeed. The message is one sentence for the person who typed it. */
public final class CommandFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int exitCode;

    private final ObjectNode problem;
    private final boolean isInconclusive;

    private final String sentence;
    private final transient List<String> details;

    public CommandFailure(int exitCode, String message) {
        this(exitCode, message, JsonNodeFactory.instance.objectNode().put("title", message));
    }

    /** @param details a line each, below the message */
    public CommandFailure(int exitCode, String message, List<String> details) {
        this(
                exitCode,
                message,
                details,
                JsonNodeFactory.instance.objectNode().put("title", String.join("\n", lines(message, details))),
                false);
    }

    /** @param problem the same for programs, in the form of RFC 9457 */
    public CommandFailure(int exitCode, String message, ObjectNode problem) {
        this(exitCode, message, List.of(), problem, false);
    }

    private CommandFailure(
            int exitCode, String sentence, List<String> details, ObjectNode problem, boolean isInconclusive) {
        // Other messages quote this one, so it has no line breaks of its own.
        super(details.isEmpty() ? sentence : sentence + " " + String.join(" ", details));
        this.sentence = sentence;
        this.details = List.copyOf(details);
        this.isInconclusive = isInconclusive;
        this.exitCode = exitCode;
        this.problem = problem;
    }

    private static List<String> lines(String first, List<String> details) {
        return Stream.concat(Stream.of(first), details.stream().map(detail -> "  " + detail))
                .toList();
    }

    /** Prints an object for programs, or sentences for people. */
    public void printTo(Terminal terminal, boolean isJson) {
        (isJson ? List.of(problem.toString()) : lines("parley: " + sentence, details)).forEach(terminal.err()::println);
    }

    /** One of {@link ExitCode}. */
    public int exitCode() {
        return exitCode;
    }

    /** The HTTP status, if it was a node that refused; else 0. */
    public int status() {
        return problem.path("status").asInt(0);
    }

    /** The name of the node's problem type, such as {@code frozen}; empty if the failure did not come from a node. */
    public String type() {
        String urn = problem.path("type").asString("");
        return urn.substring(urn.lastIndexOf(':') + 1);
    }

    /** The same failure with a further line that says what the user can do. */
    public CommandFailure withAdvice(String advice) {
        return withDetails(List.of(advice));
    }

    /** The same failure with further lines. */
    public CommandFailure withDetails(List<String> more) {
        List<String> all = Stream.concat(details.stream(), more.stream()).toList();
        return new CommandFailure(exitCode, sentence, all, problem, isInconclusive);
    }

    /** The same failure, with words before its message that say what the command was doing. */
    public CommandFailure withContext(String context) {
        return new CommandFailure(exitCode, context + sentence, details, problem, isInconclusive);
    }

    /** The same failure in words that fit the command better. */
    public CommandFailure withMessage(String message) {
        return new CommandFailure(exitCode, message, List.of(), problem, isInconclusive);
    }

    /** Marks a failure that says nothing about what was asked, such as a missing token or a proxy's error. */
    public CommandFailure asInconclusive() {
        return new CommandFailure(exitCode, sentence, details, problem, true);
    }

    /**
     * The failure of a command whose exit code 1 is an answer. A failure that leaves the answer open says so, and does not exit with 1.
     *
     * @param question such as "whether the files differ"
     */
    public CommandFailure whileAsking(String question) {
        boolean leavesOpen = isInconclusive
                || exitCode == ExitCode.UNAVAILABLE
                || status() == 401
                || status() == 403
                || status() == 429
                || status() >= 500;
        if (!leavesOpen || question.isEmpty()) {
            return this;
        }
        return new CommandFailure(
                        exitCode == ExitCode.FAILED ? ExitCode.UNDETERMINED : exitCode,
                        sentence,
                        details,
                        problem,
                        false)
                .withAdvice("Could not find out " + question + ".");
    }

    /** The same failure, for a file that the user has named in an environment variable. */
    public CommandFailure fromVariable(String variable) {
        return new CommandFailure(exitCode, getMessage() + " (set in " + variable + ")");
    }

    /** What a command with {@code --json} prints. */
    public ObjectNode problem() {
        return problem;
    }
}
