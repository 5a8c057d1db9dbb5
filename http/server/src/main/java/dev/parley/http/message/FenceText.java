package dev.parley.http.message;

import dev.parley.store.command.Submission.Fence;
import dev.parley.store.data.Bounds;
import java.util.List;
import java.util.Optional;

/**
 * One fence of the header {@code Parley-Fence}: {@code [<kind>/]<name>:<token>}, with the name {@linkplain LockPaths#encode encoded}. The
 * token follows the last colon and the kind precedes the first slash, so most names are also understood without their encoding.
 */
public final class FenceText {
    public static final String HEADER = "Parley-Fence";

    private static final String LOCK = "lock";
    private static final String PROCESS = "process";
    private static final List<String> KINDS = List.of(LOCK, "semaphore", "election", PROCESS);
    private static final String RULE = HEADER + " must be <lock>:<token> or <kind>/<name>:<token>, where <kind> is"
            + " lock, semaphore, election or process.";

    private FenceText() {}

    public static String of(Fence fence) {
        return (fence.kind().equals(LOCK) ? "" : fence.kind() + "/") + LockPaths.encode(fence.name()) + ":"
                + fence.token();
    }

    /** @throws Problem if the text is not a fence, or could mean something else as well */
    public static Fence parse(String text) {
        int colon = text.lastIndexOf(':');
        Optional<Long> token = Numbers.parse(text.substring(colon + 1)).filter(number -> number > 0);
        if (colon < 0 || token.isEmpty()) {
            throw refusal("Commas separate fences, so write a comma in a name as %2C.");
        }
        String subject = text.substring(0, colon);
        int slash = subject.indexOf('/');
        String kind = slash < 0 ? LOCK : subject.substring(0, slash);
        boolean isKnown = KINDS.contains(kind);
        String spelled = isKnown ? subject.substring(slash + 1) : subject;
        String name = LockPaths.decode(spelled)
                .filter(decoded -> !kind.equals(PROCESS) || Bounds.isName(decoded))
                .orElseThrow(() -> refusal(
                        "The name is not valid." + (spelled.contains("%") ? " Write a percent sign as %25." : "")));
        var fence = new Fence(isKnown ? kind : LOCK, name, token.get());
        // A misspelt kind, or two fences without a comma, would otherwise be reported as a lost lock.
        if (!isKnown || spelled.contains(" ")) {
            throw refusal("If you mean the " + fence.kind() + " \"" + name + "\", write " + of(fence) + ".");
        }
        return fence;
    }

    private static Problem refusal(String advice) {
        return Problem.header(HEADER, RULE + " " + advice);
    }
}
