package dev.parley.released;

import dev.parley.http.cli.Main;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Range;

/**
 * Lists what the program accepts, also what its help hides: a line for each command, number of arguments and flag. Each line is
 * a promise of its own, so a later build keeps them all when it has the same lines and any others.
 */
final class ReleasedCommandLineInventory {
    private static final String REQUIRED = " (required)";

    /** What a field holds while its flag was not given, and which nobody could give to the same effect. */
    private static final Set<String> NO_DEFAULT =
            Set.of("", "null", "Optional.empty", "{}", "0", "-1", "9223372036854775807");

    private ReleasedCommandLineInventory() {}

    /** Prints the inventory of the program on the class path. */
    public static void main(String[] arguments) {
        ofThisBuild().forEach(System.out::println);
    }

    static List<String> ofThisBuild() {
        return of("parley", Main.commandLine()).toList();
    }

    private static Stream<String> of(String command, CommandLine line) {
        CommandSpec spec = line.getCommandSpec();
        Stream<String> flags = spec.optionsMap().entrySet().stream()
                .map(entry -> command + " " + entry.getKey() + describe(entry.getValue()));
        Stream<String> subcommands = line.getSubcommands().entrySet().stream()
                .flatMap(entry -> of(command + " " + entry.getKey(), entry.getValue()));
        return Stream.of(arguments(spec).map(arguments -> command + arguments), flags, subcommands)
                .flatMap(lines -> lines);
    }

    /** As many positional arguments as the command takes; of a list without end the three shortest. */
    private static Stream<String> arguments(CommandSpec spec) {
        List<Range> arities =
                spec.positionalParameters().stream().map(ArgSpec::arity).toList();
        int least = arities.stream().mapToInt(Range::min).sum();
        boolean endless = arities.stream().anyMatch(Range::isVariable);
        int most = endless ? least + 2 : arities.stream().mapToInt(Range::max).sum();
        return IntStream.rangeClosed(least, most).mapToObj(" ARGUMENT"::repeat);
    }

    private static String describe(OptionSpec option) {
        // Of the flags of a group one is required, and not each.
        String required = option.required() && option.group() == null ? REQUIRED : "";
        if (option.arity().max() == 0) {
            return required;
        }
        String separator = option.splitRegex();
        String value = separator.isEmpty() ? "=VALUE" : "=VALUE" + separator + "VALUE";
        String fallback = fallback(option);
        return value + (NO_DEFAULT.contains(fallback) ? "" : " (default " + fallback + ")") + required;
    }

    private static String fallback(OptionSpec option) {
        String value = String.valueOf(option.defaultValueString());
        if (value.equals("null")) {
            // The flags of a node's settings say it in words only.
            String description = String.join(" ", option.description());
            return description.contains(" Default: ") ? description.replaceFirst(".* Default: ", "") : "";
        }
        return value.startsWith("[") ? value.substring(1, value.length() - 1) : value;
    }

    /** What a build with the lines {@code today} does not keep of {@code released}, and what it demands in addition. */
    static List<String> broken(List<String> released, List<String> today) {
        List<String> broken = new ArrayList<>();
        for (String line : released) {
            boolean kept = today.contains(line) || today.contains(line.replace(REQUIRED, ""));
            if (!kept) {
                broken.add("missing: " + line);
            }
        }
        for (String line : today) {
            String command = line.replaceFirst(" -.*", " -");
            boolean known = released.stream().anyMatch(each -> each.startsWith(command));
            if (line.endsWith(REQUIRED) && known && !released.contains(line)) {
                broken.add("newly required: " + line);
            }
        }
        return broken;
    }
}
