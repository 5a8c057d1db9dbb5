package dev.parley.coordination.json;

import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;

/** Words Jackson's complaints about a text in Parley's terms: a JSON object has fields, and a property is a part of a configuration. */
public final class ParserMessage {
    private static final Pattern DUPLICATE = Pattern.compile("(?s)^Duplicate Object property \"(.*)\"$");

    private static final Pattern HEXADECIMAL = Pattern.compile("hexadecimal number literals require enabling `[^`]*`");
    private static final Pattern UNKNOWN_START = Pattern.compile(" \\(for \\w+ starting at \\[.*#UNKNOWN]\\)");

    private ParserMessage() {}

    /** Returns the message without its location. */
    public static String of(JacksonException malformed) {
        String message = String.valueOf(malformed.getOriginalMessage());
        var duplicate = DUPLICATE.matcher(message);
        if (duplicate.matches()) {
            return "Duplicate field '" + duplicate.group(1) + "'";
        }
        message = HEXADECIMAL.matcher(message).replaceFirst("JSON has no hexadecimal numbers");
        return UNKNOWN_START.matcher(message).replaceFirst("").replace("property name", "field name");
    }
}
