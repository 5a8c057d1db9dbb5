package dev.parley.http.cli.shared.terminal;

import java.util.function.Function;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * An argument that is one line, such as a name or a duration. When it comes out of a file that Windows saved, a byte order mark stands
 * before it and a carriage return behind it, which nobody sees.
 */
public final class OneLine implements ITypeConverter<String> {
    @Override
    public String convert(String given) {
        String line = trimmed(given);
        if (line.chars().anyMatch(Character::isISOControl)) {
            throw new TypeConversionException("the value must be one line without control characters");
        }
        return line;
    }

    static String trimmed(String given) {
        return (given.startsWith("\uFEFF") ? given.substring(1) : given).strip();
    }

    /** @param kind of number, for the message */
    public static <N extends Number> ITypeConverter<N> number(Function<String, N> parse, String kind) {
        return given -> {
            try {
                return parse.apply(trimmed(given));
            } catch (NumberFormatException wrong) {
                throw new TypeConversionException("'" + given + "' is not " + kind);
            }
        };
    }
}
