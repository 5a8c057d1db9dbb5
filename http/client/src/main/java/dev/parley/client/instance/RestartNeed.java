package dev.parley.client.instance;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The names whose values a program would use only after a restart.
 *
 * @param isOnTrial whether one of these values comes from an unfinished roll-out, for which the program then cannot vouch
 */
public record RestartNeed(List<String> names, boolean isOnTrial) {
    public static final RestartNeed NONE = new RestartNeed(List.of(), false);

    /** A node takes a list of this length as incomplete. */
    private static final int CHARS_MAX = 1_000;

    /** A node compares only ASCII letters and digits, and other characters would make the header too long. */
    String text() {
        String text =
                names.stream().map(name -> name.replaceAll("[^!-~]|,", "?")).collect(Collectors.joining(", "));
        return text.substring(0, Math.min(text.length(), CHARS_MAX));
    }
}
