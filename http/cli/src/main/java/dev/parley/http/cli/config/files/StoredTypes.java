package dev.parley.http.cli.config.files;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import dev.parley.http.cli.shared.client.Endpoint;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Properties and env files have only strings. Their text takes the type of the value that it replaces, if it spells such a value. */
final class StoredTypes {
    private static final Pattern BOOLEAN = Pattern.compile("true|false", Pattern.CASE_INSENSITIVE);
    private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9][0-9]*)(\\.[0-9]+)?([eE][-+]?[0-9]+)?");

    private StoredTypes() {}

    static FileValue like(JsonNode stored, FileValue value) {
        if (!isUntypedText(value)) {
            return value;
        }
        String text = value.value().textValue().trim();
        JsonNode typed = value.value();
        if (stored.isBoolean() && BOOLEAN.matcher(text).matches()) {
            typed = BooleanNode.valueOf(Boolean.parseBoolean(text));
        } else if (stored.isNumber() && NUMBER.matcher(text).matches() || stored.isArray() && text.startsWith("[")) {
            typed = Endpoint.readJson(text.getBytes(StandardCharsets.UTF_8));
        }
        return typed.getNodeType() == stored.getNodeType() ? new FileValue(value.path(), typed, value.file()) : value;
    }

    /** JavaScript and Python take the string "no" for true, and {@code apply} prints no plan that would show the quotes. */
    static void warnOfLostTypes(LayerDiff layer, Consumer<String> warnings) {
        for (LayerDiff.Item item : layer.items()) {
            Optional<JsonNode> typed =
                    item.from().filter(from -> from.isBoolean() || from.isNumber() || from.isArray());
            if (typed.isPresent()
                    && item.to().filter(StoredTypes::isUntypedText).isPresent()) {
                warnings.accept(item.to().orElseThrow().file().name() + ": " + PlanReport.shown(item.path())
                        + " becomes a string, because its text is not a valid value of the stored type, "
                        + typed.get().getNodeType().name().toLowerCase(Locale.ROOT));
            }
        }
    }

    private static boolean isUntypedText(FileValue value) {
        return value.value().isTextual() && value.file().format().isUntyped();
    }
}
