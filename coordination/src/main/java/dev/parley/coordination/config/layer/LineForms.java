package dev.parley.coordination.config.layer;

import dev.parley.store.config.Spellings;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Writes scalars as Java properties and as environment variables. Every method throws {@link UnrepresentableConfig} when two scalars would
 * get the same name, because a program would silently see only one of them.
 */
public final class LineForms {

    private static final Pattern SPECIAL_IN_DOUBLE_QUOTES = Pattern.compile("[\"$`\\\\]");

    private static final String PIECE = "'([^']*+)'|\"([^\"]*+)\"|\\\\(')";
    private static final Pattern QUOTED_PIECE = Pattern.compile(PIECE);

    /** One variable of the form {@code env}: its name, and its value in quotes. */
    static final Pattern ASSIGNMENT = Pattern.compile("\\G(\\w++)=((?:" + PIECE + ")++)\n");

    private LineForms() {}

    /** The output is ASCII, so {@link java.util.Properties} reads it correctly both from bytes and from text. */
    public static String properties(List<Scalar> scalars) {
        StringBuilder text = new StringBuilder();
        byName(scalars, name -> name).forEach((name, value) -> {
            escape(text, name, true);
            text.append('=');
            escape(text, value, false);
            text.append('\n');
        });
        return text.toString();
    }

    private static void escape(StringBuilder text, String part, boolean key) {
        for (int i = 0; i < part.length(); i++) {
            char unit = part.charAt(i);
            switch (unit) {
                case '\n' -> text.append("\\n");
                case '\r' -> text.append("\\r");
                case '\t' -> text.append("\\t");
                case '\\' -> text.append("\\\\");
                default -> {
                    boolean special = key && " :=#!".indexOf(unit) >= 0 || !key && i == 0 && unit == ' ';
                    text.append(special ? "\\" : "");
                    if (unit >= 0x20 && unit < 0x7F) {
                        text.append(unit);
                    } else {
                        text.append("\\u%04X".formatted((int) unit));
                    }
                }
            }
        }
    }

    /** The scalars as environment variables: {@code hosts[0].port} becomes {@code HOSTS_0_PORT}. */
    public static Map<String, String> variables(List<Scalar> scalars) {
        return variables(scalars, LineForms::variableName);
    }

    static Map<String, String> variables(List<Scalar> scalars, UnaryOperator<String> naming) {
        for (Scalar scalar : scalars) {
            if (scalar.text().indexOf('\0') >= 0) {
                throw new UnrepresentableConfig(
                        scalar.path() + " contains a NUL character, which is not allowed in an environment variable.",
                        false);
            }
        }
        return byName(scalars, naming);
    }

    public static String variableName(String name) {
        return Spellings.variable(name);
    }

    /** The {@linkplain #variables variables} as a file for a shell or a dotenv library. */
    public static String env(List<Scalar> scalars) {
        return env(variables(scalars));
    }

    /** The variables of a text that {@link #env} has written. */
    public static Map<String, String> parseEnv(String text) {
        Map<String, String> variables = new LinkedHashMap<>();
        ASSIGNMENT
                .matcher(text)
                .results()
                .forEach(line -> variables.put(
                        line.group(1), QUOTED_PIECE.matcher(line.group(2)).replaceAll("$1$2$3")));
        return variables;
    }

    public static String env(Map<String, String> variables) {
        StringBuilder text = new StringBuilder();
        variables.forEach((name, value) ->
                text.append(name).append('=').append(quoted(value)).append('\n'));
        return text.toString();
    }

    /**
     * Readers of dotenv files end a value at its closing quote, so a value is one quoted piece whenever a shell reads that piece literally.
     * For the remaining values no quoting suits both, and the shell's quoting is used because it is the one that prevents code from running.
     */
    private static String quoted(String value) {
        if (value.indexOf('\'') >= 0 && !SPECIAL_IN_DOUBLE_QUOTES.matcher(value).find()) {
            return '"' + value + '"';
        }
        return "'" + value.replace("'", "'\\''") + "'";
    }

    private static Map<String, String> byName(List<Scalar> scalars, UnaryOperator<String> naming) {
        Map<String, String> values = new LinkedHashMap<>();
        Map<String, String> paths = new HashMap<>();
        for (Scalar scalar : scalars) {
            String name = naming.apply(scalar.name());
            String other = paths.putIfAbsent(name, scalar.path());
            if (other != null) {
                throw new UnrepresentableConfig(
                        other + " and " + scalar.path() + " would both be named " + name
                                + " in this format. Rename one of them.",
                        false);
            }
            values.put(name, scalar.text());
        }
        return values;
    }
}
