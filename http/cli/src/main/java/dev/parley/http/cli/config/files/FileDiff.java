package dev.parley.http.cli.config.files;

import dev.parley.coordination.config.edit.FileValue;
import dev.parley.coordination.config.edit.LayerDiff;
import dev.parley.coordination.config.edit.LayeredComparison;
import dev.parley.coordination.config.edit.PlanRefusal;
import dev.parley.coordination.config.edit.WantedLayer;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.node.config.ConfigException;
import dev.parley.store.data.LayerPath;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/** The files of one layer, and how they differ from its stored values. */
record FileDiff(FileLayer files, LayerDiff diff) {
    /** Compares one layer that inherits nothing. */
    static FileDiff between(FileLayer files, Map<String, JsonNode> stored, boolean prunes) {
        return between(List.of(files), prefix -> stored, prefix -> false, prunes)
                .getFirst();
    }

    /**
     * Runs the node's {@linkplain LayeredComparison comparison} in this process.
     *
     * @throws CommandFailure if the files cannot be applied without losing a value that must stay
     * @throws ConfigException if the changes do not fit into one release
     */
    static List<FileDiff> between(
            List<FileLayer> files,
            Function<String, Map<String, JsonNode>> stored,
            Predicate<String> mayRead,
            boolean prunes) {
        return between(files, stored, mayRead, layer -> layer.wanted(prunes));
    }

    static List<FileDiff> between(
            List<FileLayer> files,
            Function<String, Map<String, JsonNode>> stored,
            Predicate<String> mayRead,
            Function<FileLayer, WantedLayer> wanting) {
        List<WantedLayer> wanted = files.stream().map(wanting).toList();
        var comparison = new LayeredComparison(wanted, stored, mayRead);
        try {
            return IntStream.range(0, files.size())
                    .mapToObj(i -> new FileDiff(files.get(i), comparison.compare(wanted.get(i))))
                    .toList();
        } catch (PlanRefusal refusal) {
            String message = String.valueOf(refusal.getMessage());
            throw refusal.reason() == PlanRefusal.Reason.TOO_LARGE
                    ? new ConfigException(message)
                    : new CommandFailure(ExitCode.FAILED, message);
        }
    }

    List<LayerDiff.Item> items() {
        return diff.items();
    }

    SortedMap<String, JsonNode> writes() {
        return diff.writes();
    }

    /** The file that causes a write of the entry; for a deletion, all files of the layer. */
    String originOf(String entry) {
        return items().stream()
                .filter(item -> (item.path() + "/").startsWith(entry + "/"))
                .flatMap(item -> item.to().stream())
                .findFirst()
                .or(() -> Optional.ofNullable(files.values().get(entry)))
                .map(value -> value.file().name())
                .orElseGet(files::origin);
    }

    /** JavaScript and Python take the string "no" for true. A node warns of a changed type only within layers. */
    void warnOfLostTypes(Consumer<String> warnings) {
        for (LayerDiff.Item item : items()) {
            Optional<JsonNode> typed =
                    item.from().filter(from -> from.isBoolean() || from.isNumber() || from.isArray());
            if (typed.isPresent()
                    && item.to().filter(FileValue::isUntypedText).isPresent()
                    && LayerPath.of(files.prefix() + item.path()).isEmpty()) {
                warnings.accept(item.to().orElseThrow().file().name() + ": " + PlanReport.shown(item.path())
                        + " becomes a string, because its text is not a valid value of the stored type, "
                        + typed.get().getNodeType().name().toLowerCase(Locale.ROOT));
            }
        }
    }
}
