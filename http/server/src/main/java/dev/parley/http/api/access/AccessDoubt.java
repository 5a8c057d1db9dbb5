package dev.parley.http.api.access;

import java.util.Optional;
import java.util.stream.Stream;

/** A kind of change to access control that is refused unless the caller allows it by name. */
public enum AccessDoubt {
    /** Jobs that nobody has reviewed could write, or read secrets. */
    LOOSE_CLAIMS("loose-claims"),
    /** The next sign-in of a person would revert the change. */
    TEMPORARY_ROLES("temporary-roles");

    /** The name of the query parameter, and of the member of a refusal that has the value for it. */
    public static final String ALLOW = "allow";

    private final String text;

    AccessDoubt(String text) {
        this.text = text;
    }

    public static Optional<AccessDoubt> parse(String text) {
        return Stream.of(values()).filter(doubt -> doubt.text.equals(text)).findFirst();
    }

    public String text() {
        return text;
    }

    public String howToInsist() {
        return "To insist, add --allow " + text + " to the parley command, or " + ALLOW + "=" + text
                + " to the request.";
    }
}
