package dev.parley.http.cli.config.files;

import com.fasterxml.jackson.databind.JsonNode;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.node.config.ConfigException;
import dev.parley.http.plan.FileValue;
import dev.parley.http.plan.LayerDiff;
import dev.parley.http.plan.PlanRefusal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;

/** The files of one layer, and how they differ from its stored values. */
record FileDiff(FileLayer files, LayerDiff diff) {
    /**
     * Runs the node's comparison in this process.
     *
     * @throws CommandFailure if the files cannot be applied without losing a value that must stay
     * @throws ConfigException if the changes do not fit into one release
     */
    static FileDiff between(FileLayer files, Map<String, JsonNode> stored, boolean prunes) {
        try {
            return new FileDiff(files, files.wanted(prunes).compare(stored));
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

    /** JavaScript and Python take the string "no" for true, and {@code apply} prints no plan that would show the quotes. */
    void warnOfLostTypes(Consumer<String> warnings) {
        for (LayerDiff.Item item : items()) {
            Optional<JsonNode> typed =
                    item.from().filter(from -> from.isBoolean() || from.isNumber() || from.isArray());
            if (typed.isPresent() && item.to().filter(FileValue::isUntypedText).isPresent()) {
                warnings.accept(item.to().orElseThrow().file().name() + ": " + PlanReport.shown(item.path())
                        + " becomes a string, because its text is not a valid value of the stored type, "
                        + typed.get().getNodeType().name().toLowerCase(Locale.ROOT));
            }
        }
    }
}
