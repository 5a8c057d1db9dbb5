package dev.parley.http.cli.shared.client;

import dev.parley.coordination.config.change.Doubt;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import java.util.List;

/** A node's refusal of a password in plain text. */
public final class PasswordRefusal {
    private PasswordRefusal() {}

    /** Adds how this command seals a password, unless the node has said that it lacks the key for that. */
    public static CommandFailure advised(CommandFailure failure, String advice) {
        boolean canSeal = failure.problem().path("allow").asString("").equals(Doubt.PLAIN_PASSWORD.text())
                && !failure.problem().path("detail").asString("").contains("config.key-file");
        return canSeal || UnsealOption.isRefusal(failure) ? failure.withAdvice(advice) : failure;
    }

    /** The question with which a user at a terminal can avoid the refusal. */
    public static String offer(List<String> paths) {
        String others = paths.size() > 1 ? " and " + (paths.size() - 1) + " more" : "";
        return "The history would keep the password in " + paths.getFirst() + others + " as plain text. Seal "
                + (paths.size() > 1 ? "them?" : "it?");
    }
}
