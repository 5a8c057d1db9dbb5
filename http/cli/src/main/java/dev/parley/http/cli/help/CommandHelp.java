package dev.parley.http.cli.help;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParseResult;

/** Help that fits a screen: the commands in groups with a line each, and examples for every one of them. */
public final class CommandHelp {
    /** Asks for every flag of a command that has one for each setting. */
    public static final String ALL = "--help-all";

    private static final String PUNCTUATION = ".,:%";
    private static final String MASKS = "þÞðÐ";

    private static final List<Group> GROUPS = List.of(
            new Group("Run nodes", "dev", "cluster", "node"),
            new Group(
                    "Use the store", "kv", "config", "service", "run", "lease", "lock", "locks", "election", "process"),
            new Group(
                    "Inspect and operate",
                    "status",
                    "doctor",
                    "events",
                    "hook",
                    "members",
                    "prove",
                    "bench",
                    "consistency"),
            new Group(
                    "Control access",
                    "login",
                    "logout",
                    "access",
                    "audit",
                    "user",
                    "issuer",
                    "role",
                    "token",
                    "quota",
                    "admin",
                    "cert"),
            new Group(
                    "Back up, recover and migrate",
                    "backup",
                    "verify",
                    "restore",
                    "extract",
                    "recover",
                    "drop-log",
                    "import",
                    "export"),
            new Group("Help", "help", "completion"));

    private static final List<Group> CONFIG_GROUPS = List.of(
            new Group("Work with files", "plan", "apply", "export"),
            new Group("Read values", "get", "list", "explain", "diff", "watch"),
            new Group("Change values", "set", "delete", "promote"),
            new Group("Find and revert changes", "history", "undo", "rollback"),
            new Group("Roll out to instances", "rollout", "instances", "acks", "ack"),
            new Group("Manage secrets and schemas", "seal", "secrets", "schema"),
            new Group(
                    "Protect production",
                    "review",
                    "protect",
                    "unprotect",
                    "protections",
                    "freeze",
                    "unfreeze",
                    "freezes"));

    /** A heading, and the commands below it. */
    private record Group(String heading, List<String> commands) {
        Group(String heading, String... commands) {
            this(heading, List.of(commands));
        }
    }

    private CommandHelp() {}

    /** Gives {@code root} its overview, and every command below it the examples that {@code examples.txt} has for it. */
    public static void addTo(CommandLine root) {
        Map<String, IHelpSectionRenderer> sections = new HashMap<>(root.getHelpSectionMap());
        sections.put(UsageMessageSpec.SECTION_KEY_FOOTER, help -> examplesOf(root, help));
        sections.put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, CommandHelp::options);
        root.setHelpSectionMap(sections); // also for the commands below it
        listInGroups(root, GROUPS);
        find(root, List.of("config")).ifPresent(config -> listInGroups(config, CONFIG_GROUPS));
    }

    private static void listInGroups(CommandLine command, List<Group> groups) {
        Map<String, IHelpSectionRenderer> overview = new HashMap<>(command.getHelpSectionMap());
        overview.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, help -> "");
        overview.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, help -> overview(help, groups));
        command.getCommandSpec().usageMessage().sectionMap(overview);
    }

    /** Of many flags, those that have a short name. */
    private static String options(Help help) {
        CommandSpec command = help.commandSpec();
        ParseResult parsed = command.commandLine().getParseResult();
        boolean isLong = command.optionsMap().containsKey(ALL) && !(parsed != null && parsed.hasMatchedOption(ALL));
        List<OptionSpec> shown = command.options().stream()
                .filter(option -> !option.hidden())
                .filter(option -> !isLong || Arrays.stream(option.names()).anyMatch(name -> !name.contains(".")))
                .map(CommandHelp::forLayout)
                .toList();
        return translate(help.optionListExcludingGroups(shown), MASKS, PUNCTUATION);
    }

    /**
     * Marks a required option, which the abbreviated synopsis does not show. Also masks punctuation with letters, because picocli
     * would otherwise wrap lines inside addresses and file names.
     */
    private static OptionSpec forLayout(OptionSpec option) {
        String description = String.join(" ", option.description()) + (option.required() ? " Required." : "");
        return option.toBuilder()
                .description(translate(description, PUNCTUATION, MASKS))
                .build();
    }

    private static String translate(String text, String from, String to) {
        String result = text;
        for (int i = 0; i < from.length(); i++) {
            result = result.replace(from.charAt(i), to.charAt(i));
        }
        return result;
    }

    private static String examplesOf(CommandLine root, Help help) {
        String command = help.commandSpec().qualifiedName().replaceFirst("^parley ?", "");
        List<String> lines = examples().stream()
                .filter(example -> commandOf(root, example).equals(command))
                .map(example -> "  " + example + System.lineSeparator())
                .toList();
        String heading = lines.isEmpty() ? "" : lines.size() == 1 ? "%nExample:%n" : "%nExamples:%n";
        return String.format(heading) + String.join("", lines);
    }

    /** Command lines as one would type them, each beginning with {@code parley}. */
    public static List<String> examples() {
        try (InputStream file = Objects.requireNonNull(CommandHelp.class.getResourceAsStream("examples.txt"))) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank())
                    .toList();
        } catch (IOException damaged) {
            throw new UncheckedIOException(damaged);
        }
    }

    /** The words of an example that name its command, without {@code parley}. */
    public static String commandOf(CommandLine root, String example) {
        List<String> words = List.of(example.replaceFirst("^parley ", "").split(" "));
        int names = 0;
        while (names < words.size() && find(root, words.subList(0, names + 1)).isPresent()) {
            names++;
        }
        return String.join(" ", words.subList(0, names));
    }

    private static Optional<CommandLine> find(CommandLine root, List<String> names) {
        Optional<CommandLine> found = Optional.of(root);
        for (String name : names) {
            found = found.map(command -> command.getCommandSpec().subcommands().get(name));
        }
        return found;
    }

    private static String overview(Help help, List<Group> groups) {
        Map<String, Help> commands = new TreeMap<>();
        help.subcommands()
                .values()
                .forEach(command -> commands.put(command.commandSpec().name(), command));
        var text = new StringBuilder();
        for (Group group : groups) {
            text.append(System.lineSeparator()).append(group.heading()).append(System.lineSeparator());
            for (String name : group.commands()) {
                // There is no command help; its words are taken apart before.
                Help command = commands.remove(name);
                String line = command == null ? "Shows the help for a command." : summary(command);
                text.append("  %-12s%s%n".formatted(name, line));
            }
        }
        if (!commands.isEmpty()) {
            throw new IllegalStateException("commands without a group: " + commands.keySet());
        }
        return text.toString();
    }

    /** The first sentence of a description. */
    private static String summary(Help command) {
        String description =
                String.join(" ", command.commandSpec().usageMessage().description());
        int end = description.indexOf(". ");
        return end < 0 ? description : description.substring(0, end + 1);
    }
}
