package dev.parley.http.audit;

import static java.lang.Character.isDigit;

import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Selects entries of a node's audit log.
 *
 * @param user the user who made the request; empty for any user
 * @param text must occur in the sentence, method, route, objects, address, request id or comment; case does not matter, and a dot
 *     equals a slash, as in the two spellings of a path
 * @param onlyRefused whether to select only requests that were refused
 * @param folds whether one entry stands for the identical reads that a user made within a minute
 * @param until the time of the newest entry to select
 * @param before where an earlier page ended
 */
public record AuditQuery(
        Optional<String> user,
        String text,
        boolean onlyRefused,
        boolean folds,
        Optional<Instant> until,
        Optional<AuditPage.Cursor> before,
        int limit) {

    /** A sentence always has these numbers, so omitted names cannot hide them. */
    private static final Pattern NUMBERED = Pattern.compile("(?i)(review|roll-out) \\d+");

    private static final Pattern SHORTENED_LIST = Pattern.compile(" and \\d+ more");
    private static final Pattern SHORTENED_EVENT = Pattern.compile(" and \\d+ other path");
    private static final Pattern VALUES_OF_SERVICE = Pattern.compile("\\d values of (\\S+)(?: in (\\S+))? \\(([^)]*)");
    private static final Pattern PERMISSION_FOR_PREFIX = Pattern.compile("\\w+ (\\w+ .*)\\*");

    enum Match {
        NONE,
        /** The text may occur in a name that the entry does not list. */
        POSSIBLE,
        CERTAIN
    }

    Match match(JsonNode line) {
        if (until.isPresent() && Instant.parse(line.path("time").asString("")).isAfter(until.get())) {
            return Match.NONE;
        }
        if (line.has("dropped")) {
            return Match.CERTAIN; // any of the lost entries might have matched
        }
        if (!passesFilters(line)) {
            return Match.NONE;
        }
        if (mentionsText(line)) {
            return Match.CERTAIN;
        }
        return (omitsNames(line) && !NUMBERED.matcher(text).matches()) || hasPrefixOfText(line)
                ? Match.POSSIBLE
                : Match.NONE;
    }

    private boolean passesFilters(JsonNode line) {
        int status = line.path("status").asInt(0);
        return (line.has("status") || line.has("event"))
                && (!onlyRefused
                        || status == 401
                        || status == 403
                        || line.path("outcome").asString("").equals(AuditOutcome.REFUSED.text()))
                && user.map(line.path("user").asString("")::equals).orElse(true);
    }

    private boolean omitsNames(JsonNode line) {
        String sentence = line.path("sentence").asString("");
        if (line.has("event")) {
            // The roll-out's start has all of its paths, so its end need not appear in searches for other services.
            return SHORTENED_EVENT.matcher(sentence).find()
                    && normalized(sentence).contains(" " + normalized(text).split("/", 2)[0] + "/");
        }
        boolean hasShortenedList = SHORTENED_LIST.matcher(sentence).find();
        if (!line.has(AuditObjects.MORE)) {
            return line.has("more") || hasShortenedList; // versions up to 1.1 kept only ten objects
        }
        return line.has(AuditObjects.OMITTED_WITHIN)
                || (hasShortenedList && line.path("status").asInt(0) >= 400);
    }

    /**
     * The paths in "2 values of shop in prod (host, pool)". They are not among the objects if the request was refused at an earlier path, or
     * needed no permission for them, as when authors withdraw their reviews.
     */
    private static Stream<String> pathsIn(String sentence) {
        Matcher values = VALUES_OF_SERVICE.matcher(sentence);
        if (!values.find()) {
            return Stream.empty();
        }
        String prefix = values.group(1) + "/" + (values.group(2) == null ? "" : values.group(2) + "/");
        return Stream.of(values.group(3).split(", ", -1)).map(name -> prefix + name);
    }

    /** A service opens all secrets of a layer, so a search for "secret shop/prod/password" must find "read secret shop/prod/*". */
    private boolean hasPrefixOfText(JsonNode line) {
        return text.contains(" ")
                && objectsOf(line)
                        .map(object -> PERMISSION_FOR_PREFIX.matcher(object.asString("")))
                        .anyMatch(prefix -> prefix.matches() && normalized(text).contains(normalized(prefix.group(1))));
    }

    private static Stream<JsonNode> objectsOf(JsonNode line) {
        return Stream.of("objects", AuditObjects.MORE, AuditObjects.OMITTED_WITHIN)
                .flatMap(field -> line.path(field).valueStream());
    }

    private boolean mentionsText(JsonNode line) {
        String wanted = normalized(text);
        Stream.Builder<JsonNode> fields = Stream.builder();
        Stream.of("method", "route", "address", "request_id", "comment")
                .map(line::path)
                .forEach(fields);
        objectsOf(line).forEach(fields);
        return fields.build().anyMatch(field -> normalized(field.asString("")).contains(wanted))
                || pathsIn(line.path("sentence").asString(""))
                        .anyMatch(path -> normalized(path).contains(wanted))
                || mentions(normalized(line.path("sentence").asString("")), wanted);
    }

    private static String normalized(String text) {
        return text.toLowerCase(Locale.ROOT).replace('.', '/');
    }

    /** A number must match in full, so that "review 12" does not find review 120. */
    private static boolean mentions(String sentence, String wanted) {
        for (int at = sentence.indexOf(wanted); at >= 0; at = sentence.indexOf(wanted, at + 1)) {
            int end = at + wanted.length();
            if (end == 0
                    || end == sentence.length()
                    || !isDigit(sentence.charAt(end - 1))
                    || !isDigit(sentence.charAt(end))) {
                return true;
            }
        }
        return false;
    }
}
