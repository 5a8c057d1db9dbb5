package dev.parley.http.cli.shared.terminal;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The names that commands had before they used the manual's words: service, environment and instance. Scripts rely on these names, so
 * they keep working, but help and messages do not show them. An option declares its aliases after its name.
 */
public final class Aliases {
    /** The reference of commands has a table of this list. */
    public static final List<Alias> ALL = List.of(
            new Alias(Kind.COMMAND, "app", "service"),
            new Alias(Kind.OPTION, "--app", "--service"),
            new Alias(Kind.OPTION, "--profile", "--env"),
            new Alias(Kind.OPTION, "--profiles", "--env"),
            new Alias(Kind.OPTION, "--profile-separator", "--env-separator"),
            new Alias(Kind.OPTION, "--client", "--instance"),
            new Alias(Kind.FOLDER_LEVEL, "app", "service"),
            new Alias(Kind.FOLDER_LEVEL, "profile", "env"));

    /** Where an alias stands on the command line. */
    public enum Kind {
        COMMAND,
        OPTION,
        /** A part of the value of {@code --folders}. */
        FOLDER_LEVEL
    }

    /** A released word, and the name that has replaced it. */
    public record Alias(Kind kind, String word, String name) {}

    private Aliases() {}

    /** Returns the name that the word stands for, or the word itself if it is no alias. */
    public static String resolve(Kind kind, String word) {
        for (Alias alias : ALL) {
            if (alias.kind() == kind && alias.word().equals(word)) {
                return alias.name();
            }
        }
        return word;
    }

    /** The names of an option without its aliases. */
    public static List<String> shownNames(OptionSpec option) {
        List<String> names = new ArrayList<>();
        for (String name : option.names()) {
            if (resolve(Kind.OPTION, name).equals(name)) {
                names.add(name);
            }
        }
        return names;
    }

    /** The name by which messages refer to an option. */
    public static String nameOf(OptionSpec option) {
        return resolve(Kind.OPTION, option.longestName());
    }

    /** Corrects a message of picocli, which quotes the longest name of an option even if that name is an alias. */
    public static String resolveIn(String message) {
        String resolved = message;
        for (Alias alias : ALL) {
            if (alias.kind() == Kind.OPTION) {
                resolved = resolved.replace("option '" + alias.word() + "'", "option '" + alias.name() + "'");
            }
        }
        return resolved;
    }
}
