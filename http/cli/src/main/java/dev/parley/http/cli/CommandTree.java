package dev.parley.http.cli;

import dev.parley.http.cli.access.AccessCommands;
import dev.parley.http.cli.access.IssuerCommands;
import dev.parley.http.cli.access.LoginCommand;
import dev.parley.http.cli.access.LogoutCommand;
import dev.parley.http.cli.access.UserCommands;
import dev.parley.http.cli.app.AppCommands;
import dev.parley.http.cli.audit.AuditCommands;
import dev.parley.http.cli.backup.BackupCommand;
import dev.parley.http.cli.backup.ExtractCommand;
import dev.parley.http.cli.backup.RecoverCommand;
import dev.parley.http.cli.backup.RestoreCommand;
import dev.parley.http.cli.backup.VerifyCommand;
import dev.parley.http.cli.bench.BenchCommand;
import dev.parley.http.cli.cert.CertCommands;
import dev.parley.http.cli.config.ConfigCommands;
import dev.parley.http.cli.doctor.DoctorCommand;
import dev.parley.http.cli.help.AbsentCommand;
import dev.parley.http.cli.help.BuildVersion;
import dev.parley.http.cli.help.CommandHelp;
import dev.parley.http.cli.help.CompletionCommand;
import dev.parley.http.cli.help.ConsistencyCommand;
import dev.parley.http.cli.help.FalseHelpFlag;
import dev.parley.http.cli.help.RefusedOption;
import dev.parley.http.cli.help.UnknownWords;
import dev.parley.http.cli.hook.HookCommands;
import dev.parley.http.cli.kv.KvCommands;
import dev.parley.http.cli.lease.LeaseCommands;
import dev.parley.http.cli.lock.ElectionCommands;
import dev.parley.http.cli.lock.GuardedRunCommand;
import dev.parley.http.cli.lock.LocksCommands;
import dev.parley.http.cli.members.MembersCommands;
import dev.parley.http.cli.moving.consul.ImportConsulCommand;
import dev.parley.http.cli.moving.etcd.EtcdCommands;
import dev.parley.http.cli.node.ClusterCommand;
import dev.parley.http.cli.node.DevCommand;
import dev.parley.http.cli.node.DropLogCommand;
import dev.parley.http.cli.node.NodeCommand;
import dev.parley.http.cli.process.ProcessCommands;
import dev.parley.http.cli.prove.ProveCommand;
import dev.parley.http.cli.quota.QuotaCommands;
import dev.parley.http.cli.run.RunProgramCommand;
import dev.parley.http.cli.shared.client.CommentOption;
import dev.parley.http.cli.shared.client.FenceOptions;
import dev.parley.http.cli.shared.output.OutputForm;
import dev.parley.http.cli.shared.output.PrintingCommand;
import dev.parley.http.cli.shared.terminal.BaseCommand;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.CommandGroup;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.GivenOptions;
import dev.parley.http.cli.shared.terminal.OneLine;
import dev.parley.http.cli.shared.terminal.ProgramArguments;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.http.cli.status.EventsCommand;
import dev.parley.http.cli.status.StatusCommand;
import dev.parley.http.cli.training.TrainClientCommand;
import dev.parley.http.cli.training.TrainCommand;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/** All commands, and what happens to a command line that none of them takes. */
public final class CommandTree {
    private final Terminal terminal;
    private final CommandLine root;

    public CommandTree(Terminal terminal) {
        this(terminal, List.of());
    }

    /** The part of the tree that these words need; to make all of it takes longer than most commands. */
    public static CommandTree of(Terminal terminal, List<String> words) {
        return new CommandTree(terminal, words.subList(Math.min(flagsBefore(words), words.size()), words.size()));
    }

    /** @param words begin with the name of the only command that is needed, or else all are added */
    private CommandTree(Terminal terminal, List<String> words) {
        this.terminal = terminal;
        root = new CommandLine(new Root());
        Map<String, Supplier<Object>> commands = commands(terminal);
        String chosen = words.isEmpty() ? "" : words.getFirst();
        boolean needsAll = chosen.equals("completion") || !commands.containsKey(chosen);
        List<String> rest = needsAll ? List.of() : words.subList(1, words.size());
        commands.forEach((name, command) -> {
            if (needsAll || name.equals(chosen)) {
                CommandLine line = CommandGroup.lineOf(AbsentCommand.ifMissing(name, command));
                root.addSubcommand(name, CommandGroup.expand(line, rest));
            }
        });
        everywhere(root.getCommandSpec());
        CommandHelp.addTo(root);
        // Picocli prints only the help and the version.
        root.setOut(terminal.rawOut())
                .setErr(terminal.err())
                // An argument that begins with @ is what was typed, and not the words of a file.
                .setExpandAtFiles(false)
                .registerConverter(Path.class, CommandTree::path)
                .registerConverter(int.class, OneLine.number(Integer::valueOf, "a 32-bit integer"))
                .registerConverter(long.class, OneLine.number(Long::valueOf, "a 64-bit integer"))
                .registerConverter(Long.class, OneLine.number(Long::valueOf, "a 64-bit integer"))
                .setColorScheme(CommandLine.Help.defaultColorScheme(Ansi.OFF))
                .setUsageHelpAutoWidth(terminal.bytesOut().kind() == StreamKind.TERMINAL)
                .setAbbreviatedOptionsAllowed(false)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setExecutionStrategy(this::execute)
                .setParameterExceptionHandler((wrong, arguments) -> unparsed(wrong, List.of(arguments)))
                .setExecutionExceptionHandler((failure, line, result) -> failed(failure, result));
    }

    /** Uses lambdas, because method references would load the classes of all commands at every start. */
    private static Map<String, Supplier<Object>> commands(Terminal terminal) {
        Map<String, Supplier<Object>> all = new LinkedHashMap<>();
        all.put("dev", () -> DevCommand.line(terminal));
        all.put("cluster", () -> new ClusterCommand());
        all.put("node", () -> NodeCommand.line(terminal));
        all.put("bench", () -> BenchCommand.line());
        all.put("consistency", () -> new ConsistencyCommand());
        all.put("kv", () -> KvCommands.line());
        all.put("quota", () -> QuotaCommands.line());
        all.put("config", () -> ConfigCommands.line());
        all.put("run", () -> new RunProgramCommand());
        all.put("lock", () -> new GuardedRunCommand());
        all.put("locks", () -> LocksCommands.line());
        all.put("lease", () -> LeaseCommands.line());
        all.put("election", () -> ElectionCommands.line());
        all.put("events", () -> new EventsCommand());
        all.put("hook", () -> HookCommands.line());
        all.put("status", () -> new StatusCommand());
        all.put("doctor", () -> new DoctorCommand());
        all.put("members", () -> MembersCommands.line());
        all.put("process", () -> ProcessCommands.line());
        all.put("login", () -> new LoginCommand());
        all.put("logout", () -> new LogoutCommand());
        all.put("access", () -> AccessCommands.access());
        all.put("admin", () -> new UserCommands.Admin());
        all.put("service", () -> AppCommands.line());
        all.put("role", () -> UserCommands.role());
        all.put("user", () -> UserCommands.user());
        all.put("issuer", () -> IssuerCommands.issuer());
        all.put("token", () -> UserCommands.token());
        all.put("audit", () -> AuditCommands.line());
        all.put("prove", () -> new ProveCommand());
        all.put("cert", () -> CertCommands.line());
        all.put("backup", () -> new BackupCommand());
        all.put("extract", () -> new ExtractCommand());
        all.put("restore", () -> new RestoreCommand());
        all.put("import", () -> CommandGroup.add(EtcdCommands.importing(), new ImportConsulCommand()));
        all.put("export", () -> EtcdCommands.exporting());
        all.put("verify", () -> new VerifyCommand());
        all.put("recover", () -> new RecoverCommand());
        all.put("drop-log", () -> DropLogCommand.line());
        all.put("completion", () -> new CompletionCommand());
        all.put("train", () -> new TrainCommand());
        all.put("train-client", () -> new TrainClientCommand(words -> Main.run(words, terminal)));
        return all;
    }

    private void everywhere(CommandSpec spec) {
        if (spec.userObject() instanceof BaseCommand command) {
            command.attach(terminal);
        }
        CommentOption.addTo(spec);
        FenceOptions.addTo(spec);
        spec.addOption(OptionSpec.builder("-h", "--help")
                .usageHelp(true)
                .description("Show this help.")
                .build());
        spec.usageMessage().sortOptions(false).abbreviateSynopsis(true);
        // A command is there once for each of its names.
        spec.subcommands().values().stream().distinct().forEach(line -> everywhere(line.getCommandSpec()));
    }

    /** The commands without {@code help}, which is none of them. */
    public CommandLine line() {
        return root;
    }

    public int run(String... arguments) {
        if (arguments.length == 1 && arguments[0].equals("version")) {
            return run("--version");
        }
        boolean asksForHelp = arguments.length > 0 && arguments[0].equals("help");
        int exitCode = asksForHelp
                ? help(List.of(arguments).subList(1, arguments.length))
                : root.execute(withFlagsBehindTheCommand(List.of(arguments)).toArray(String[]::new));
        return CommandExit.ended(terminal, exitCode);
    }

    /** The clients of other stores take {@code --endpoint} before the command, too. */
    private List<String> withFlagsBehindTheCommand(List<String> arguments) {
        int command = flagsBefore(arguments);
        if (command == 0 || command >= arguments.size()) {
            return arguments;
        }
        int behind = command;
        for (Optional<CommandLine> next = Optional.of(root); next.isPresent() && behind < arguments.size(); ) {
            next = Optional.ofNullable(next.get().getSubcommands().get(arguments.get(behind)));
            behind += next.isPresent() ? 1 : 0;
        }
        List<String> ordered = new ArrayList<>(arguments.subList(command, behind));
        ordered.addAll(arguments.subList(0, command));
        ordered.addAll(arguments.subList(behind, arguments.size()));
        return behind == command ? arguments.subList(command, arguments.size()) : ordered;
    }

    private static int flagsBefore(List<String> arguments) {
        int command = 0;
        while (command < arguments.size()
                && arguments.get(command).matches("--json|(--endpoint|--output)(=.*)?|-o.*")) {
            command += arguments.get(command).matches("--endpoint|--output|-o") ? 2 : 1;
        }
        return command;
    }

    /** Help for a command that is none would be that of the level above, which hides the slip. */
    private int execute(ParseResult parsed) {
        ParseResult last = lastCommand(parsed);
        CommandSpec command = last.commandSpec();
        List<String> unknown = last.unmatched();
        boolean isCommand = !unknown.isEmpty() && !unknown.getFirst().startsWith("-");
        if (isCommand && !command.subcommands().isEmpty()) {
            return usage(new UnmatchedArgumentException(command.commandLine(), unknown), false);
        }
        List<String> words = parsed.originalArgs();
        Optional<ParameterException> misread =
                ProgramArguments.findTaken(last).or(() -> FalseHelpFlag.find(root, words));
        if (misread.isPresent()) {
            return usage(misread.get(), OutputForm.isJson(words));
        }
        if (last.hasMatchedOption(CommandHelp.ALL)) {
            command.commandLine().usage(terminal.rawOut());
            return ExitCode.OK;
        }
        if (command.userObject() instanceof PrintingCommand) {
            GivenOptions.require(last); // the settings of a node say themselves what they take
        }
        return new CommandLine.RunLast().execute(parsed);
    }

    private static ParseResult lastCommand(ParseResult parsed) {
        return parsed.hasSubcommand() ? lastCommand(parsed.subcommand()) : parsed;
    }

    /** Java cannot name every file in every locale. */
    private static Path path(String name) {
        try {
            return Path.of(name);
        } catch (InvalidPathException unusable) {
            throw new TypeConversionException(CommandExit.unusable(unusable));
        }
    }

    /** {@code help kv put} says what {@code kv put --help} does, but forgives no command that is none. */
    private int help(List<String> about) {
        CommandLine command = root;
        for (String name : about) {
            CommandLine next = command.getSubcommands().get(name);
            if (next == null) {
                return usage(new UnmatchedArgumentException(command, List.of(name)), false);
            }
            command = next;
        }
        command.usage(terminal.rawOut());
        return ExitCode.OK;
    }

    /** picocli reads {@code -host} as {@code -h -o st}, and would blame the output format. */
    private int unparsed(ParameterException wrong, List<String> words) {
        Optional<ParameterException> misread =
                ProgramArguments.findTaken(wrong).or(() -> FalseHelpFlag.find(root, words));
        return usage(misread.orElse(wrong), OutputForm.isJson(words));
    }

    private int usage(ParameterException wrong, boolean isJson) {
        CommandSpec command = wrong.getCommandLine().getCommandSpec();
        CommandExit.failed(terminal, new CommandFailure(ExitCode.USAGE, sentence(wrong)), isJson);
        if (!isJson) {
            terminal.err().println("See " + command.qualifiedName() + " --help");
        }
        return ExitCode.USAGE;
    }

    /** An unknown flag comes first, because it can be the reason why an argument is missing. */
    private static String sentence(ParameterException wrong) {
        CommandSpec command = wrong.getCommandLine().getCommandSpec();
        if (wrong instanceof UnmatchedArgumentException unmatched) {
            return UnknownWords.explain(command, unmatched.getUnmatched().getFirst());
        }
        List<String> unknown = wrong.getCommandLine().getUnmatchedArguments();
        if (!(wrong instanceof MissingParameterException)) {
            return firstLine(wrong);
        }
        return unknown.isEmpty()
                ? firstLine(wrong) + UnknownWords.missingArgumentHint(command)
                : UnknownWords.explain(command, unknown.getFirst());
    }

    private int failed(Exception failure, ParseResult parsed) {
        boolean isJson = OutputForm.isJson(parsed.originalArgs());
        if (failure instanceof CommandFailure refused) {
            return CommandExit.failed(terminal, RefusedOption.explain(refused, lastCommand(parsed)), isJson);
        }
        return failure instanceof ParameterException wrong
                ? usage(wrong, isJson)
                : CommandExit.failed(terminal, failure, isJson);
    }

    private static String firstLine(Exception failure) {
        return String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
    }

    /** Without a command: says which there are. */
    @Command(
            name = "parley",
            description = "A replicated key-value and configuration store over HTTP.",
            versionProvider = Root.Versions.class,
            synopsisSubcommandLabel = "COMMAND")
    static final class Root extends BaseCommand implements Runnable {
        @CommandLine.Option(
                names = {"-V", "--version"},
                versionHelp = true,
                description = "Print the version, the commit and the data format level.")
        boolean version;

        @Override
        public void run() {
            throw usageError("missing command");
        }

        static final class Versions implements CommandLine.IVersionProvider {
            @Override
            public String[] getVersion() {
                return BuildVersion.lines().toArray(String[]::new);
            }
        }
    }
}
