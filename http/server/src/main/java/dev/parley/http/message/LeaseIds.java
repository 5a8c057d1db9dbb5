package dev.parley.http.message;

import dev.parley.store.data.LeaseId;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the ids of leases. To clients they are opaque text; here they are numbers, also negative ones. */
public final class LeaseIds {
    private static final Pattern NUMBER = Pattern.compile("-?[1-9][0-9]{0,18}");

    private LeaseIds() {}

    /** @param field the parameter or JSON pointer with the id. @throws Problem when the text is empty */
    public static long idOf(String field, String text) {
        if (text.isEmpty()) {
            throw Problem.of(ProblemType.MALFORMED_PARAMETER, field, "The lease id must not be empty.");
        }
        return idOf(text);
    }

    /** {@link LeaseId#NONE} for every text that is no id of a lease: no lease has it, so it is not found. */
    public static long idOf(String text) {
        return parse(text).orElse(LeaseId.NONE);
    }

    /** Explains why no lease has this id. A command carries {@link LeaseId#NONE} in place of a malformed id, so that one is not quoted. */
    public static String whyUnknown(String text) {
        return parse(text).isPresent()
                ? "Lease " + text + " does not exist. It may have expired or been revoked."
                : "The lease does not exist, because a lease id is a decimal number other than 0. To convert a"
                        + " hexadecimal id from etcdctl, run: printf %d 0x<id>";
    }

    /** Empty when no lease can have this id. */
    public static Optional<Long> parse(String text) {
        if (!NUMBER.matcher(text).matches()) {
            return Optional.empty();
        }
        try {
            return Optional.of(Long.parseLong(text));
        } catch (NumberFormatException tooLarge) {
            return Optional.empty();
        }
    }
}
