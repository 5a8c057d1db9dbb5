package dev.parley.http.cli.shared.output;

import dev.parley.http.cli.shared.terminal.Terminal;
import java.util.Map;
import java.util.Set;

/** Colours for a terminal whose user wants them; texts stay as they are elsewhere. */
public final class Colors {
    private static final String BOLD = "1";
    private static final String RED = "31";
    private static final String GREEN = "32";
    private static final String YELLOW = "33";

    private static final Set<String> GOOD = Set.of("ok", "ready", "running", "connected", "applied", "finished");
    private static final Set<String> BAD = Set.of("reverted", "error", "failed", "rejected", "aborted", "gone", "dead");
    private static final Set<String> BETWEEN = Set.of("warning", "paused", "behind", "unknown", "starting", "draining");

    private final boolean isOn;

    private Colors(boolean isOn) {
        this.isOn = isOn;
    }

    /** Those of standard output. */
    public static Colors of(Terminal terminal) {
        Map<String, String> environment = terminal.environment();
        return new Colors(terminal.isOutTerminal()
                && canMove(environment)
                && environment.getOrDefault("NO_COLOR", "").isEmpty());
    }

    /** Whether a terminal knows more than the next character and the next line. */
    static boolean canMove(Map<String, String> environment) {
        return !environment.getOrDefault("TERM", "dumb").equals("dumb");
    }

    String heading(String text) {
        return paint(BOLD, text);
    }

    /** @param text a word for a state, perhaps with blanks behind it */
    public String state(String text) {
        String word = text.strip();
        String color = GOOD.contains(word) ? GREEN : BAD.contains(word) ? RED : BETWEEN.contains(word) ? YELLOW : "";
        return color.isEmpty() ? text : paint(color, text);
    }

    private String paint(String color, String text) {
        return isOn ? "\u001b[" + color + "m" + text + "\u001b[0m" : text;
    }
}
