package dev.parley.http.cli.help;

import java.util.Arrays;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Completion for the shell fish, which picocli has none for. */
public final class FishCompletion {
    private final StringBuilder script = new StringBuilder("complete -c parley -f\n");

    private FishCompletion() {}

    public static String of(CommandLine root) {
        var completion = new FishCompletion();
        completion.commands(root, "__fish_use_subcommand");
        return completion.script.toString();
    }

    /** @param condition of fish, which holds where the commands below {@code group} can stand */
    private void commands(CommandLine group, String condition) {
        group.getSubcommands().forEach((name, command) -> {
            CommandSpec spec = command.getCommandSpec();
            if (spec.usageMessage().hidden() || !name.equals(spec.name())) {
                return;
            }
            line(condition, "-a " + name, spec.usageMessage().description());
            String names = (name + " " + String.join(" ", spec.aliases())).strip();
            String below = condition.startsWith("__fish_use")
                    ? "__fish_seen_subcommand_from " + names
                    : condition.replaceFirst("; and not .*", "") + "; and __fish_seen_subcommand_from " + names;
            spec.options().stream()
                    .filter(option -> !option.hidden())
                    .forEach(option -> line(below, flag(option), option.description()));
            if (!command.getSubcommands().isEmpty()) {
                String others = String.join(" ", command.getSubcommands().keySet());
                commands(command, below + "; and not __fish_seen_subcommand_from " + others);
            }
        });
    }

    private static String flag(OptionSpec option) {
        String names = Arrays.stream(option.names())
                .map(name -> name.startsWith("--") ? "-l " + name.substring(2) : "-s " + name.substring(1))
                .sorted()
                .collect(Collectors.joining(" "));
        String value = option.arity().max() == 0 ? "" : " -r";
        String values = option.completionCandidates() == null
                ? ""
                : " -a '" + String.join(" ", option.completionCandidates()) + "'";
        return names + value + values;
    }

    private void line(String condition, String what, String[] description) {
        String text = String.join(" ", description)
                .replace("%%", "%")
                .replace("\\", "\\\\")
                .replace("'", "\\'");
        int end = text.indexOf(". ");
        script.append("complete -c parley -n '%s' %s -d '%s'%n"
                .formatted(condition, what, end < 0 ? text : text.substring(0, end)));
    }
}
