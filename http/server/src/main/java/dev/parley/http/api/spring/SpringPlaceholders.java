package dev.parley.http.api.spring;

import dev.parley.coordination.config.layer.Scalar;
import dev.parley.coordination.config.layer.UnrepresentableConfig;
import dev.parley.store.turns.Turns;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.StringNode;

/**
 * Resolves {@code ${name}} and {@code ${name:default}} among the properties of one application. Placeholders can be nested, an unknown one
 * stays as it is, and a backslash escapes one. The node's own environment is never consulted.
 */
final class SpringPlaceholders {
    private static final int DEPTH_MAX = 64;

    /** Bounds both time and memory, because references can grow exponentially. */
    private static final int WORK_CHARS_MAX = 16 << 20;

    /** A few small values can expand to the limit, and reading them has not made the request wait for a turn. */
    private static final int CHARS_PER_TURN = 64 << 10;

    private final Map<String, String> values = new HashMap<>();
    private long workChars;

    private SpringPlaceholders() {}

    /** @throws UnrepresentableConfig if the references are circular or expand too far */
    static List<Scalar> resolve(List<Scalar> scalars) {
        var placeholders = new SpringPlaceholders();
        scalars.forEach(scalar -> placeholders.values.put(scalar.name(), scalar.text()));
        return scalars.stream()
                .map(scalar -> scalar.text().contains("${")
                        ? new Scalar(
                                scalar.name(),
                                StringNode.valueOf(placeholders.expand(scalar.text(), scalar.path(), 0)),
                                scalar.path())
                        : scalar)
                .toList();
    }

    private String expand(String text, String path, int depth) {
        if ((workChars + text.length()) / CHARS_PER_TURN > workChars / CHARS_PER_TURN) {
            Turns.compute(2 * workChars);
        }
        workChars += text.length();
        if (depth > DEPTH_MAX || workChars > WORK_CHARS_MAX) {
            throw new UnrepresentableConfig(
                    "The placeholders in " + path + " are circular or exceed the expansion limit.", true);
        }
        StringBuilder result = new StringBuilder();
        int copied = 0;
        for (int open = text.indexOf("${"); open >= 0; open = text.indexOf("${", copied)) {
            if (open > copied && text.charAt(open - 1) == '\\') {
                result.append(text, copied, open - 1).append("${");
                copied = open + 2;
                continue;
            }
            int close = indexOutsideBraces(text, '}', open + 2);
            if (close < 0) {
                break;
            }
            String placeholder = text.substring(open, close + 1);
            result.append(text, copied, open)
                    .append(lookUp(text.substring(open + 2, close), path, depth + 1)
                            .orElse(placeholder));
            copied = close + 1;
        }
        return result.append(text, copied, text.length()).toString();
    }

    private Optional<String> lookUp(String content, String path, int depth) {
        int colon = indexOutsideBraces(content, ':', 0);
        String name = expand(colon < 0 ? content : content.substring(0, colon), path, depth);
        return Optional.ofNullable(values.get(name.strip()))
                .or(() -> colon < 0 ? Optional.empty() : Optional.of(content.substring(colon + 1)))
                .map(value -> expand(value, path, depth));
    }

    private static int indexOutsideBraces(String text, char wanted, int from) {
        int open = 0;
        for (int at = from; at < text.length(); at++) {
            char found = text.charAt(at);
            if (found == wanted && open == 0) {
                return at;
            }
            open += found == '{' ? 1 : found == '}' ? -1 : 0;
        }
        return -1;
    }
}
