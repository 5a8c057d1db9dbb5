package dev.parley.http.api.poll;

import dev.parley.http.message.JsonObject;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.KeyRanges;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.view.Ledgers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The range of a watch, and how the request named it: {@code key}, {@code prefix}, or {@code start} and/or {@code end}. */
public record WatchedRange(KeyRange range, List<Named> named) {
    public static final List<String> PARAMETERS = List.of("key", "prefix", "start", "end");
    public static final List<String> CONFIG_PARAMETERS = List.of("path", "prefix");

    /** One parameter of the request. */
    record Named(String name, Bytes value) {}

    public static WatchedRange of(Params params) {
        return of(params, PARAMETERS);
    }

    public static WatchedRange ofConfig(Params params) {
        return of(params, CONFIG_PARAMETERS);
    }

    /** The entries of a ledger. @param key when given, only the entries of this key */
    public static WatchedRange ofLedger(String ledger, Optional<Key> key) {
        List<Named> named = new ArrayList<>();
        named.add(new Named("ledger", Bytes.utf8(ledger)));
        key.ifPresent(only -> named.add(new Named("key", only.bytes())));
        return new WatchedRange(Ledgers.range(ledger), List.copyOf(named));
    }

    private static WatchedRange of(Params params, List<String> names) {
        List<Named> named = names.stream()
                .flatMap(name -> params.bound(name).map(value -> new Named(name, value)).stream())
                .toList();
        String one = names.getFirst();
        Optional<Bytes> key = params.bytes(one);
        if (named.isEmpty()) {
            throw Problem.parameter(one, "One of these parameters is required: " + String.join(", ", names) + ".");
        }
        if (key.isEmpty()) {
            return new WatchedRange(KeyRanges.of(params), named);
        }
        if (named.size() > 1) {
            throw Problem.parameter(one, "Specify either " + one + " or a range, but not both.");
        }
        return ofKey(one, key.get(), named);
    }

    /** @param object has checked its fields */
    public static WatchedRange of(JsonObject object) {
        List<Named> named = PARAMETERS.stream()
                .flatMap(name -> object.text(name).map(value -> new Named(name, Bytes.utf8(value))).stream())
                .toList();
        if (named.isEmpty()) {
            throw Problem.field(object.pointer(), "Specify what to watch: key, prefix, or start and end.");
        }
        if (!object.has("key")) {
            return new WatchedRange(KeyRanges.of(object), named);
        }
        if (named.size() > 1) {
            throw Problem.field(
                    object.pointer("key"), "Specify only one of: key, prefix, or a range with start and end.");
        }
        return ofKey(object.pointer("key"), named.getFirst().value(), named);
    }

    private static WatchedRange ofKey(String field, Bytes key, List<Named> named) {
        Optional<String> broken = Key.ruleBrokenBy(key);
        if (broken.isPresent()) {
            throw Problem.of(ProblemType.MALFORMED_KEY, field, "A key must be " + broken.get() + ".");
        }
        return new WatchedRange(KeyRange.single(new Key(key)), named);
    }

    /** Writes the range as the request named it. */
    public void writeTo(JsonWriter json) {
        json.object();
        named.forEach(part -> json.name(part.name()).text(part.value().utf8()));
        json.end();
    }
}
