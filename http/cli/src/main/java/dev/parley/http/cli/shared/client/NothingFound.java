package dev.parley.http.cli.shared.client;

import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.ShellWords;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.store.data.TypedPrefix;

/**
 * Says where else to look for a key or an entry that does not exist. New users take keys and the configuration for one store, and prefixes
 * for folders or patterns. The advice costs no request, because the user may lack the permission for one, and a refusal would be audited.
 */
public enum NothingFound {
    KEY("no-such-key", "key", "parley kv ls ", "Settings are separate from keys", "parley config "),
    ENTRY(
            "no-such-path",
            "configuration entry",
            "parley config ls ",
            "Keys are separate from the configuration",
            "parley kv ");

    private final String problemType;
    private final String noun;
    private final String listCommand;
    private final String separation;
    private final String otherGroup;

    NothingFound(String problemType, String noun, String listCommand, String separation, String otherGroup) {
        this.problemType = problemType;
        this.noun = noun;
        this.listCommand = listCommand;
        this.separation = separation;
        this.otherGroup = otherGroup;
    }

    /** Adds advice to a failed read of one name, and returns other failures unchanged. */
    public CommandFailure explain(CommandFailure failure, String name, Terminal terminal) {
        if (!failure.type().equals(problemType)) {
            return failure;
        }
        if (isFolder(name)) {
            // The node's own advice names an HTTP request.
            return failure.withMessage("There is no " + noun + " " + name + ". (HTTP 404)")
                    .withAdvice("To list a prefix, run: " + listCommand + prefixOf(name));
        }
        return terminal.errKind() == StreamKind.TERMINAL
                ? failure.withAdvice(separation + "; try: " + otherGroup + "get " + ShellWords.quote(name))
                : failure;
    }

    /** Call this when a name or prefix has matched nothing. */
    public static void refuseFinalStar(String name) {
        var prefix = new TypedPrefix(name);
        if (prefix.endsWithStar()) {
            throw new CommandFailure(ExitCode.USAGE, prefix.unmatchedStar());
        }
    }

    /** The note for a listing without items. */
    public String ofPrefix(String prefix) {
        return ("No " + noun + " was found. " + separation + "; try: " + otherGroup + "ls " + prefixOf(prefix)).strip();
    }

    /** The note for a deletion of one key that did not exist. */
    public static String ofDeletedKey(String key) {
        return "There was no such key. "
                + (key.endsWith("/")
                        ? "To delete all keys with a prefix, run: parley kv del --prefix " + ShellWords.quote(key)
                        : KEY.separation + "; to delete a setting, see: parley config delete --help");
    }

    private static boolean isFolder(String name) {
        return name.endsWith("/") || name.endsWith("*");
    }

    private static String prefixOf(String name) {
        String prefix = name.replaceFirst("\\*$", "");
        return prefix.isEmpty() ? "" : ShellWords.quote(prefix);
    }
}
