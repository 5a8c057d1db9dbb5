package dev.parley.http.message;

import dev.parley.coordination.text.Nearest;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.TextEncoding;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The query parameters of a request. Unknown names and names that come twice are refused, because a misspelt parameter must not
 * silently change what a request means. Every method throws {@link Problem} for a malformed value.
 */
public final class Params {
    public static final Duration TIMEOUT_DEFAULT = Duration.ofSeconds(5);
    static final Duration TIMEOUT_MAX = Duration.ofSeconds(60);

    /** The words of the manual and of other stores, each with the parameter that it means. */
    private static final Map<String, String> SYNONYMS = Map.of(
            "service", "application",
            "env", "profiles",
            "environment", "profiles",
            "instance", "client",
            "stale", "consistency",
            "rev", "revision",
            "keys", "keys_only",
            "separator", "delimiter",
            "ex", "ttl",
            "expire", "ttl");

    private static final Params NONE = new Params(Map.of());

    /** @param bare whether the name came without an equals sign */
    private record Value(Bytes bytes, boolean bare) {}

    private final Map<String, Value> values;

    private Params(Map<String, Value> values) {
        this.values = values;
    }

    /** Parameters that the server chooses for a client whose protocol has no way to send them. */
    public static Params of(String name, String value) {
        return new Params(Map.of(name, new Value(Bytes.utf8(value), false)));
    }

    /** @param rawQuery without the question mark; empty when there is none */
    static Params parse(String rawQuery, Collection<String> known) {
        return parse(rawQuery, known, true);
    }

    /** As {@link #parse(String, Collection)}, but passes over other names. */
    public static Params parseSome(String rawQuery, Collection<String> wanted) {
        return parse(rawQuery, wanted, false);
    }

    private static Params parse(String rawQuery, Collection<String> known, boolean refuseOthers) {
        if (rawQuery.isEmpty()) {
            return NONE;
        }
        Map<String, Value> values = new LinkedHashMap<>();
        for (String piece : rawQuery.split("&")) {
            if (!piece.isEmpty()) {
                add(values, piece, known, refuseOthers);
            }
        }
        return new Params(values);
    }

    private static void add(Map<String, Value> values, String piece, Collection<String> known, boolean refuseOthers) {
        int equals = piece.indexOf('=');
        String rawName = equals < 0 ? piece : piece.substring(0, equals);
        String name = new String(decode(rawName, rawName), StandardCharsets.UTF_8);
        if (!known.contains(name) && !refuseOthers) {
            return;
        }
        if (!known.contains(name)) {
            throw unknown(name, known);
        }
        Bytes value = Bytes.wrap(equals < 0 ? new byte[0] : decode(name, piece.substring(equals + 1)));
        if (values.put(name, new Value(value, equals < 0)) != null) {
            throw Problem.parameter(name, "The parameter " + name + " was given more than once.");
        }
    }

    private static byte[] decode(String name, String raw) {
        return Percent.ofQuery(raw)
                .orElseThrow(() ->
                        Problem.parameter(name, "A percent sign in a URL must be followed by two hexadecimal digits."));
    }

    private static Problem unknown(String name, Collection<String> known) {
        String hint = known.isEmpty()
                ? "; this request takes no parameters."
                : Optional.ofNullable(SYNONYMS.get(name))
                        .filter(known::contains)
                        .or(() -> Nearest.to(name, known))
                        .map(nearest -> "; did you mean " + nearest + "?")
                        .orElseGet(
                                () -> "; the valid parameters are " + String.join(", ", new ArrayList<>(known)) + ".");
        return Problem.of(ProblemType.UNKNOWN_PARAMETER, name, "Unknown parameter \"" + name + "\"" + hint);
    }

    public boolean has(String name) {
        return values.containsKey(name);
    }

    public Optional<Bytes> bytes(String name) {
        return Optional.ofNullable(values.get(name)).map(Value::bytes);
    }

    /** A bound of a range of keys: any bytes, at most one more than a key can have. */
    public Optional<Bytes> bound(String name) {
        Optional<Bytes> bound = bytes(name);
        if (bound.isPresent() && bound.get().size() > Key.SIZE_BYTES_MAX + 1) {
            throw Problem.parameter(name, name + " must be at most " + (Key.SIZE_BYTES_MAX + 1) + " bytes.");
        }
        return bound;
    }

    /** @throws Problem when it is not well-formed UTF-8, which could only be kept as another text */
    public Optional<String> text(String name) {
        Optional<Bytes> bytes = bytes(name);
        if (bytes.isPresent() && !TextEncoding.isUtf8(bytes.get().unsafeArray())) {
            throw Problem.parameter(name, name + " must be well-formed UTF-8.");
        }
        return bytes.map(Bytes::utf8);
    }

    /** Whether the parameter is {@code true} or came without a value. */
    public boolean flag(String name) {
        Value value = values.get(name);
        if (value == null) {
            return false;
        }
        if (value.bare()) {
            return true;
        }
        return switch (value.bytes().utf8()) {
            case "true" -> true;
            case "false" -> false;
            default -> throw Problem.parameter(name, name + " must be true or false.");
        };
    }

    /** A whole number of {@code min} to {@code max}. */
    public Optional<Long> number(String name, long min, long max) {
        Optional<String> text = text(name);
        if (text.isEmpty()) {
            return Optional.empty();
        }
        Optional<Long> number = Numbers.parse(text.get()).filter(value -> value >= min && value <= max);
        if (number.isEmpty()) {
            throw Problem.parameter(name, name + " must be a whole number from " + min + " to " + max + ".");
        }
        return number;
    }

    public Optional<Duration> duration(String name, Duration min, Duration max) {
        Optional<String> text = text(name);
        if (text.isEmpty()) {
            return Optional.empty();
        }
        Optional<Duration> duration =
                Durations.parse(text.get()).filter(value -> value.compareTo(min) >= 0 && value.compareTo(max) <= 0);
        if (duration.isEmpty()) {
            throw Problem.parameter(
                    name,
                    name + " must be a duration from " + Durations.format(min) + " to " + Durations.format(max)
                            + ": a whole number and a unit (ms, s, m, h or d).");
        }
        return duration;
    }

    /** How long the request may take: {@code timeout}, 0 to 60 s, 5 s when it is not given. */
    public Duration timeout() {
        if (values.isEmpty()) {
            return TIMEOUT_DEFAULT;
        }
        return duration("timeout", Duration.ZERO, TIMEOUT_MAX).orElse(TIMEOUT_DEFAULT);
    }

    /** The first of {@code names} that was given. */
    public Optional<String> firstOf(List<String> names) {
        return names.stream().filter(this::has).findFirst();
    }
}
