package dev.parley.http.message;

import dev.parley.store.data.LockName;
import dev.parley.store.data.TextEncoding;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The names of locks, semaphores and elections in URLs, where each is one percent-encoded segment. */
public final class LockPaths {
    /** Other resources take an action after a colon. Whoever sends {@code nightly:release} must not acquire a second lock instead. */
    private static final Pattern ACTION = Pattern.compile(
            "(?i).+[:/](acquire|release|lock|unlock|renew|extend|keep-?alive|revoke|delete|campaign|resign|proclaim|watch)");

    private static final String METHODS = "POST on <name> acquires, and DELETE on <name>/holders/<token> releases.";

    private static final Pattern NAME_WITH_SLASH =
            Pattern.compile("(/v1/(?:locks|semaphores|elections)/)(.+?)(/holders(?:/.*)?|/guards(?:/.*)?|/watch)?");

    private LockPaths() {}

    /** The spelling of a name in a path and in a fence. */
    public static String encode(String name) {
        return Percent.encode(name.getBytes(StandardCharsets.UTF_8), "._-");
    }

    /** Empty if the text does not spell a valid name. */
    static Optional<String> decode(String raw) {
        return Percent.ofPath(raw)
                .filter(TextEncoding::isUtf8)
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .filter(LockName::isValid);
    }

    /** @param raw a percent-encoded segment. @throws Problem if it is not a name, or may be meant as an action */
    public static String nameOf(String raw) {
        String name = decode(raw).orElseThrow(() -> Problem.of(ProblemType.MALFORMED_PATH, LockName.RULE));
        if (ACTION.matcher(raw).matches()) {
            throw Problem.of(
                    ProblemType.MALFORMED_PATH,
                    "This endpoint takes no action after a colon. " + METHODS + " If the name is \"" + name
                            + "\", write it as " + encode(name) + ".");
        }
        return name;
    }

    /** The parameter {@code after} of a listing; empty for the first page. */
    public static String after(Params params) {
        String after = params.text("after").orElse("");
        if (!after.isEmpty() && !LockName.isValid(after)) {
            throw Problem.parameter("after", "after is not a valid name. " + LockName.RULE);
        }
        return after;
    }

    /** Advice for a path without a route, if the cause may be a slash in a name. */
    public static Optional<String> slashAdvice(String path) {
        Matcher parts = NAME_WITH_SLASH.matcher(path);
        if (!parts.matches() || !parts.group(2).contains("/")) {
            return Optional.empty();
        }
        String methods = ACTION.matcher(parts.group(2)).matches() ? METHODS + " " : "";
        return decode(parts.group(2))
                .map(name -> methods + "If the name is \"" + name + "\", write each slash as %2F: " + parts.group(1)
                        + encode(name) + path.substring(parts.end(2)));
    }
}
