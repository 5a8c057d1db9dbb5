package dev.parley.http.cli.config.files;

import dev.parley.coordination.config.change.Doubt;
import dev.parley.http.cli.shared.client.AllowOption;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The doubts that only a file shows, and that a node therefore cannot have. The rules look at what the files change, so an unchanged file
 * keeps applying. The console's {@code doubts.js} has the same rules for a single file.
 */
final class FileDoubts {
    private static final int SENTENCES_MAX = 10;

    private final Map<Doubt, Set<String>> sentences = new EnumMap<>(Doubt.class);
    private final Set<String> standing = new LinkedHashSet<>();

    /** @param sentence the file, the cause and the remedy, without a value and without a full stop */
    void add(Doubt kind, String sentence) {
        sentences.computeIfAbsent(kind, absent -> new LinkedHashSet<>()).add(sentence);
    }

    /** For a finding that keeps affecting services after it was stored. */
    void add(Doubt kind, boolean isNew, String sentence) {
        if (isNew) {
            add(kind, sentence);
        } else {
            standing.add(sentence);
        }
    }

    /** The findings about what is stored already, which refuse nothing. */
    List<String> standing() {
        return List.copyOf(standing);
    }

    /** Refuses the first kind that the user has not allowed. */
    void require(AllowOption allow) {
        sentences.forEach((kind, all) -> {
            int more = all.size() - SENTENCES_MAX;
            allow.require(
                    kind,
                    String.join(". ", all.stream().limit(SENTENCES_MAX).toList()) + "."
                            + (more > 0 ? " The files have " + more + " more such cases." : ""));
        });
    }
}
