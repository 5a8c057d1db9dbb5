package dev.parley.http.cli.shared.terminal;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** Asks a user at a terminal before a far-reaching change. A script is never asked, but some changes need its {@code --yes}. */
public final class Confirmation {
    private static final int ANSWER_CHARS_MAX = 1_000;

    @Option(
            names = {"-y", "--yes"},
            description = "Confirm the change without being asked.")
    private boolean isGiven;

    /**
     * @param preview the lines that show the change
     * @throws CommandFailure unless the user agrees
     */
    public void require(Terminal terminal, Supplier<List<String>> preview, String question) {
        if (isGiven || !canAsk(terminal)) {
            return;
        }
        preview.get().forEach(terminal.err()::println);
        if (!agrees(terminal, question)) {
            throw new CommandFailure(ExitCode.FAILED, "canceled; nothing was changed");
        }
    }

    /** Whether a user at a terminal accepts an offer. With {@code --yes}, nobody is asked and nothing is accepted. */
    public boolean accepts(Terminal terminal, String offer) {
        return !isGiven && canAsk(terminal) && agrees(terminal, offer);
    }

    private static boolean agrees(Terminal terminal, String question) {
        terminal.err().print(question + " [y/N] ");
        terminal.err().flush();
        return readLine(terminal.in()).strip().matches("(?i)y|yes");
    }

    /**
     * For a change that even a script must confirm.
     *
     * @throws CommandFailure if nobody can be asked and {@code --yes} is missing
     */
    public void refuseUnattended(Terminal terminal, String risk) {
        if (!isGiven && !canAsk(terminal)) {
            throw new CommandFailure(ExitCode.FAILED, risk + "; nothing was changed, so add --yes to proceed");
        }
    }

    private static boolean canAsk(Terminal terminal) {
        return terminal.inKind() == StreamKind.TERMINAL && terminal.errKind() == StreamKind.TERMINAL;
    }

    private static String readLine(InputStream in) {
        var line = new StringBuilder();
        try {
            for (int next = in.read();
                    next >= 0 && next != '\n' && line.length() < ANSWER_CHARS_MAX;
                    next = in.read()) {
                line.append((char) next);
            }
        } catch (IOException failure) {
            throw new CommandFailure(ExitCode.FAILED, "cannot read your answer: " + FileFailure.sentence(failure));
        }
        return line.toString();
    }
}
