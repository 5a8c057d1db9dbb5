package dev.parley.coordination.config.change;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** A reason to refuse a valid change, which its author can override through {@link ChangeContext#allowed}. */
public enum Doubt {
    /** Plain text would replace a secret. */
    WOULD_UNSEAL(CheckedBy.NODE),

    /** A protection, a freeze or a hook names an environment or a service that is unknown. */
    UNKNOWN_SCOPE(CheckedBy.NODE),

    /** A file's content is in another format than its name says. */
    WRONG_FORMAT(CheckedBy.COMMAND),

    /** A file would fill the layer of another service or environment than it was written for. */
    WRONG_LAYER(CheckedBy.COMMAND),

    /** A value is encrypted for another tool, and services would get the encrypted text. */
    ENCRYPTED_VALUE(CheckedBy.COMMAND),

    /** A file's parser reads something other than what its author sees, such as 668 for {@code 01234}. */
    MISREAD_VALUE(CheckedBy.COMMAND),

    /** A reference in an env file would not get the value that the files define for it. */
    UNEXPANDED_REFERENCE(CheckedBy.COMMAND),

    /** A document of a file would be left out. */
    SKIPPED_DOCUMENT(CheckedBy.COMMAND),

    /** Readers would miss the values of a profile that Spring activates through a group. */
    PROFILE_GROUP(CheckedBy.COMMAND),

    /** A single element would replace a whole list, or leave a gap in it. */
    LIST_ELEMENT(CheckedBy.NODE),

    /** A value only spells the type of the value that it replaces. */
    SPELLED_TYPE(CheckedBy.NODE),

    /** A path looks as if it were meant for a service, but misses it. */
    STRAY_PATH(CheckedBy.NODE),

    /** Another spelling of a changed name would keep its value. Allowing this keeps the node from writing other spellings. */
    OTHER_SPELLING(CheckedBy.NODE),

    /** A password would enter the history as plain text. */
    PLAIN_PASSWORD(CheckedBy.NODE),

    /** A new schema has a rule that checks nothing. */
    INEFFECTIVE_RULE(CheckedBy.NODE),
    ;

    public enum CheckedBy {
        NODE,

        /** Only the file shows the mistake, so the command or the console that reads the file refuses it. */
        COMMAND
    }

    private final CheckedBy checkedBy;

    Doubt(CheckedBy checkedBy) {
        this.checkedBy = checkedBy;
    }

    public static Optional<Doubt> named(String text) {
        return Arrays.stream(values())
                .filter(doubt -> doubt.text().equals(text))
                .findFirst();
    }

    /** The names of all kinds, for a message. */
    public static String list() {
        return Arrays.stream(values()).map(Doubt::text).sorted().collect(Collectors.joining(", "));
    }

    /** The last sentence of a refused request. The commands replace it with one about their option. */
    public static String howToInsist(String kind) {
        return " To make the change anyway, add allow=" + kind + " to the request.";
    }

    /** The name in requests, refusals and commands, such as {@code would-unseal}. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public boolean isCheckedByNode() {
        return checkedBy == CheckedBy.NODE;
    }
}
