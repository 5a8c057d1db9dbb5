package dev.parley.http.audit;

import dev.parley.http.message.JsonWriter;
import dev.parley.store.access.Need;
import dev.parley.store.access.Permission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a request was about, written as permissions such as {@code write key orders/7}. A request can have millions of objects, so an entry
 * names the first few hundred, and only the layers or folders of the others.
 *
 * @param omittedWithin the first prefixes that contain omitted objects; empty if {@code named} is complete
 */
public record AuditObjects(List<String> named, List<String> omittedWithin) {
    static final String MORE = "more_objects";
    static final String OMITTED_WITHIN = "omitted_within";

    /** The released limit of the field {@code objects}. */
    private static final int FIRST_MAX = 10;

    public AuditObjects {
        named = List.copyOf(named);
        omittedWithin = List.copyOf(omittedWithin);
    }

    static AuditObjects of(String... named) {
        return new AuditObjects(List.of(named), List.of());
    }

    List<String> first() {
        return named.subList(0, Math.min(FIRST_MAX, named.size()));
    }

    long heapBytes() {
        return Stream.concat(named.stream(), omittedWithin.stream())
                .mapToLong(object -> 48 + 2L * object.length())
                .sum();
    }

    void writeTo(JsonWriter json) {
        write(json, "objects", first());
        if (named.size() > FIRST_MAX || !omittedWithin.isEmpty()) {
            json.name("more").bool(true);
            write(json, MORE, named.subList(first().size(), named.size()));
        }
        if (!omittedWithin.isEmpty()) {
            write(json, OMITTED_WITHIN, omittedWithin);
        }
    }

    private static void write(JsonWriter json, String field, List<String> objects) {
        json.name(field).array();
        objects.forEach(json::text);
        json.endArray();
    }

    static String text(Need need) {
        return switch (need) {
            case Need.Of(var verb, var kind, var range) ->
                AuditText.withoutTokens(new Permission(verb, kind, range).toString());
            case Need.Somewhere(var verb, var kind, var suggested) -> verb.text() + " " + kind.text();
        };
    }

    /** Collects the objects of one request in bounded memory. Not thread-safe. */
    static final class Builder {
        /** Applies to the named objects and to the prefixes separately. */
        private static final int BYTES_MAX = 24 << 10;

        /** The verb, the kind and the punctuation. */
        private static final int OVERHEAD_BYTES = 16;

        private static final int LAYER_SEGMENTS = 2;

        private final Set<Need> needs = new LinkedHashSet<>(4);
        private final Set<Need> prefixes = new LinkedHashSet<>();
        private int namedBytes;
        private int prefixBytes;

        void add(Need need) {
            if (!(need instanceof Need.Of(var verb, var kind, var range))) {
                needs.add(need);
            } else if (needs.size() < FIRST_MAX || namedBytes < BYTES_MAX) {
                namedBytes += needs.add(need) ? bytesOf(range) : 0;
            } else if (prefixBytes < BYTES_MAX && !needs.contains(need)) {
                KeyRange layer = layerAround(range);
                prefixBytes += prefixes.add(Need.of(verb, kind, layer)) ? bytesOf(layer) : 0;
            }
        }

        /** A permission without a name is listed only if no other one has a name. */
        AuditObjects build() {
            List<Need> named = needs.stream().filter(Need.Of.class::isInstance).toList();
            return new AuditObjects(
                    (named.isEmpty() ? needs : named)
                            .stream().map(AuditObjects::text).toList(),
                    prefixes.stream().map(AuditObjects::text).toList());
        }

        private static int bytesOf(KeyRange range) {
            return OVERHEAD_BYTES
                    + range.start().size()
                    + range.end().map(Bytes::size).orElse(0);
        }

        private static KeyRange layerAround(KeyRange range) {
            Bytes start = range.start();
            int length = 0;
            for (int at = 0, segments = 0; at < start.size() && segments < LAYER_SEGMENTS; at++) {
                if (start.at(at) == '/') {
                    length = at + 1;
                    segments++;
                }
            }
            KeyRange layer = KeyRange.prefix(Bytes.copyOf(start.unsafeArray(), 0, length));
            return layer.contains(range) ? layer : KeyRange.ALL;
        }
    }
}
