package dev.parley.http.api.access;

import dev.parley.http.message.Numbers;
import dev.parley.store.command.Submission.Fence;
import dev.parley.store.view.Processes;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * By what a program proves that a node runs it for a process: {@code process.<name>.<token of the placement>.<signature>}. Nothing of it is
 * stored, and it ends with the placement.
 */
public record ProcessToken(String process, long placement) {
    private static final String PREFIX = "process.";

    /** @param sign makes a signature that only the cluster can make */
    public String text(UnaryOperator<String> sign) {
        String content = PREFIX + process + "." + placement;
        return content + "." + sign.apply(content);
    }

    Fence fence() {
        return new Fence(Processes.FENCE, process, placement);
    }

    /** Empty when it is none, or was not made by the cluster. */
    static Optional<ProcessToken> parse(String text, UnaryOperator<String> sign) {
        int end = text.lastIndexOf('.');
        int middle = text.lastIndexOf('.', end - 1);
        if (!text.startsWith(PREFIX) || middle <= PREFIX.length()) {
            return Optional.empty();
        }
        boolean signed = MessageDigest.isEqual(
                sign.apply(text.substring(0, end)).getBytes(StandardCharsets.UTF_8),
                text.substring(end + 1).getBytes(StandardCharsets.UTF_8));
        return Numbers.parse(text.substring(middle + 1, end))
                .filter(placement -> signed)
                .map(placement -> new ProcessToken(text.substring(PREFIX.length(), middle), placement));
    }
}
