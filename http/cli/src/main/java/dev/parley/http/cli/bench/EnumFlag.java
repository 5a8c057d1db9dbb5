package dev.parley.http.cli.bench;

import dev.parley.coordination.text.Nearest;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** Reads flags whose values are the constants of an enum, written as {@code get-stale} for {@code GET_STALE}. */
final class EnumFlag {
    private EnumFlag() {}

    static <E extends Enum<E>> E parse(CommandSpec spec, String flag, String given, E[] known) {
        List<String> names = names(known);
        if (!names.contains(given)) {
            throw new ParameterException(
                    spec.commandLine(),
                    flag + " must be one of " + String.join(", ", names) + ", but was " + given
                            + Nearest.hint(given, names));
        }
        return known[names.indexOf(given)];
    }

    static <E extends Enum<E>> List<E> parseAll(CommandSpec spec, String flag, List<String> given, E[] known) {
        return given.stream()
                .map(each -> parse(spec, flag, each, known))
                .distinct()
                .toList();
    }

    static List<String> names(Enum<?>[] values) {
        return Arrays.stream(values).map(EnumFlag::name).toList();
    }

    static String name(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
