package dev.parley.coordination.config.edit;

import dev.parley.coordination.config.layer.PropertyNames;
import dev.parley.store.data.Texts;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Collects the slips of a change as one for each kind, so that whoever insists on a kind has seen all of its paths. */
final class Slips {
    private static final int DETAIL_CHARS_MAX = 2_000;

    private final Map<Slip.Kind, Slip> first = new EnumMap<>(Slip.Kind.class);
    private final Map<Slip.Kind, Findings> further = new EnumMap<>(Slip.Kind.class);

    void add(Slip.Kind kind, String path, String detail, Optional<String> meant) {
        Slip earlier = first.putIfAbsent(kind, new Slip(kind, path, Texts.shortened(detail, DETAIL_CHARS_MAX), meant));
        if (earlier != null && !earlier.path().equals(path)) {
            further.computeIfAbsent(kind, absent -> new Findings()).add(path, "");
        }
    }

    /** @param remedy begins a sentence that ends with the path of the whole list */
    void addElement(String layer, String name, String cause, String remedy) {
        String list = layer + PropertyNames.escape(PropertyNames.withoutIndex(name));
        add(Slip.Kind.LIST_ELEMENT, layer + name, cause + " " + remedy + " " + list + ".", Optional.of(list));
    }

    List<Slip> toList() {
        return first.values().stream().map(this::withFurtherPaths).toList();
    }

    private Slip withFurtherPaths(Slip slip) {
        Findings others = further.get(slip.kind());
        return others == null
                ? slip
                : new Slip(
                        slip.kind(),
                        slip.path(),
                        slip.detail() + " The same doubt applies to " + others.list() + ".",
                        slip.meant());
    }
}
