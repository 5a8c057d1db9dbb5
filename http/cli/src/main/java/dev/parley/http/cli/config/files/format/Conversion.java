package dev.parley.http.cli.config.files.format;

import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * An unquoted scalar that YAML 1.1 reads as something other than what was typed. The console's {@code conversions.js} has the same rules.
 *
 * @param document the position of its document among those that the parser returns
 * @param name as {@link ScalarNames} gives it
 */
public record Conversion(int document, String name, int line, String typed, JsonNode value) {
    private static final Pattern TEXT = Pattern.compile("(?s)[A-Za-z+].*|0[^.].*|.*:.*");
    private static final Pattern OCTAL = Pattern.compile("[-+]?0[0-7_]{2,}");
    private static final Pattern PHONE = Pattern.compile("\\+[0-9]{7,}");
    private static final Pattern MODE = Pattern.compile("0[0-7]{3,4}");
    private static final Pattern MODE_NAME = Pattern.compile("(?i)(mode|mask|perms?|permissions?)$");

    /** Whether people write text like this: a word, a code or a time, but not {@code 1_000} or {@code .5}. */
    public boolean mayBeText() {
        return TEXT.matcher(typed).matches();
    }

    /** What YAML takes the scalar for, if its author can hardly have meant that. The mode of a file is meant to be octal. */
    public Optional<String> misreading() {
        if (typed.contains(":")) {
            return Optional.of("a number in base 60");
        }
        if (PHONE.matcher(typed).matches()) {
            return Optional.of("a number, and drops its plus sign");
        }
        boolean isMode =
                MODE.matcher(typed).matches() && MODE_NAME.matcher(name).find();
        return OCTAL.matcher(typed).matches() && !isMode
                ? Optional.of("an octal number, because it begins with a zero")
                : Optional.empty();
    }
}
