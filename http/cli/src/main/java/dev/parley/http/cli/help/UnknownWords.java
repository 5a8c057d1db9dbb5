package dev.parley.http.cli.help;

import dev.parley.coordination.text.Nearest;
import dev.parley.http.cli.shared.terminal.ProgramArguments;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Explains a word that no command takes, and names what Parley has in its place. New users try the names of features, and the commands and
 * flags of etcdctl, Consul and Redis.
 */
public final class UnknownWords {
    private static final String LIST_KEYS = "to list keys, run: parley kv ls <prefix>";
    private static final String EXPIRE = "to let a key expire, run: parley kv put <key> <value> --ttl 30s";
    private static final String SET_PASSWORD = "to set a user's password, edit the user in the console at /console/,"
            + " or send {\"password\": \"<password>\"} with PUT /v1/access/users/<user>";

    private UnknownWords() {}

    public static String explain(CommandSpec command, String given) {
        if (given.startsWith("-")) {
            String flag = given.contains("=") ? given.substring(0, given.indexOf('=')) : given;
            return "unknown flag " + flag + flagHint(command, flag);
        }
        return command.subcommands().isEmpty()
                ? "unexpected argument " + given + argumentHint(command, given.toLowerCase(Locale.ROOT))
                : "unknown command " + given + commandHint(command, given.toLowerCase(Locale.ROOT));
    }

    /** {@code parley lock} reads a subcommand of {@code parley locks} as the name of a lock, and then lacks its program. */
    public static String missingArgumentHint(CommandSpec command) {
        if (!command.qualifiedName().equals("parley lock")) {
            return "";
        }
        return command.positionalParameters().getFirst().originalStringValues().stream()
                .filter(List.of("list", "ls", "show", "acquire", "release")::contains)
                .findFirst()
                .map(name -> "; did you mean parley locks " + name + "?")
                .orElse("");
    }

    private static String flagHint(CommandSpec command, String flag) {
        String name = flag.replaceFirst("^-+", "");
        if (hasArgument(command, ProgramArguments.LABEL)) {
            // The flag may be the program's, so the flags of other stores say nothing about it.
            String nearest = nearestFlag(command, name);
            return nearest.isEmpty()
                    ? "; if it is the program's flag, put -- before the program's name"
                    : nearest + " If it is the program's flag, put -- before the program's name.";
        }
        String hint =
                flagAdvice(command, name).map(advice -> "; " + advice).orElseGet(() -> nearestFlag(command, name));
        boolean takesValues = !command.positionalParameters().isEmpty();
        return hint.isEmpty() && takesValues ? "; if it is a value, put -- before it" : hint;
    }

    /** Every short name is near every other one, so only longer names get a hint. */
    private static String nearestFlag(CommandSpec command, String name) {
        List<String> known = command.optionsMap().keySet().stream()
                .filter(option -> option.startsWith("--"))
                .toList();
        return Nearest.to("--" + name, known)
                .filter(nearest -> Nearest.distance("--" + name, nearest) <= name.length() / 2)
                .map(nearest -> "; did you mean " + nearest + "?")
                .orElse("");
    }

    private static Optional<String> flagAdvice(CommandSpec command, String name) {
        if (command.findOption("--" + name) != null) {
            return Optional.empty();
        }
        if (command.qualifiedName().equals("parley user put") && name.contains("passw")) {
            return Optional.of(SET_PASSWORD);
        }
        boolean isGet = command.qualifiedName().equals("parley kv get");
        return switch (name) {
            case "w", "write-out", "format" -> use(command, "--output", " json or --output table");
            case "endpoints", "http-addr", "host", "port", "p", "address", "url", "server" ->
                use(command, "--endpoint", " host:port");
            case "recurse", "recursive", "r", "prefix" -> prefixAdvice(command);
            case "keys-only", "keys", "count-only", "limit" -> keysAdvice(command, name);
            case "print-value-only", "raw" ->
                isGet
                        ? Optional.of("kv get prints only the value, and so does kv get --prefix --values-only")
                        : Optional.empty();
            case "rev" -> use(command, "--revision", "").or(() -> use(command, "--from", ""));
            case "cas", "modify-index" -> use(command, "--if-revision", "");
            case "nx" -> use(command, "--if-revision", " 0");
            case "ex", "px", "expire" -> use(command, "--ttl", " 30s");
            case "consistency" -> use(command, "--stale", "");
            case "environment", "e", "profile", "profiles" -> use(command, "--env", "");
            case "client" -> use(command, "--instance", "");
            case "service", "app", "application" ->
                use(command, "--service", "").or(() -> asArgument(command, "<service>"));
            case "token", "token-file", "user", "password" ->
                forClients(command, "run parley login, or set PARLEY_ACCESS_FILE to a file with a token");
            case "cacert", "ca-file" -> forClients(command, "set PARLEY_CA_FILE instead");
            case "cert", "client-cert" -> forClients(command, "set PARLEY_CERTIFICATE_FILE instead");
            default -> asArgument(command, "<" + name + ">");
        };
    }

    private static Optional<String> prefixAdvice(CommandSpec command) {
        OptionSpec prefix = command.findOption("--prefix");
        if (prefix != null) {
            return Optional.of("use --prefix" + (prefix.arity().max() == 0 ? "" : " <prefix>"));
        }
        return command.qualifiedName().equals("parley config get")
                ? Optional.of("to print all entries with a prefix, add --as tree")
                : asArgument(command, "<prefix>");
    }

    private static Optional<String> keysAdvice(CommandSpec command, String name) {
        return switch (command.qualifiedName()) {
            case "parley kv get" -> Optional.of(LIST_KEYS + (name.equals("limit") ? " --limit <count>" : ""));
            case "parley kv ls" -> Optional.of("kv ls prints only the keys, one per line, unless you add --output");
            case "parley config get" -> Optional.of("to list paths, run: parley config list <prefix>");
            default -> Optional.empty();
        };
    }

    /** The flags {@code --endpoint} and {@code --output} may also stand before the command. */
    private static Optional<String> use(CommandSpec command, String option, String example) {
        boolean isTaken = command.findOption(option) != null
                || (command.parent() == null
                        && List.of("--endpoint", "--output").contains(option));
        return isTaken ? Optional.of("use " + option + example) : Optional.empty();
    }

    private static Optional<String> forClients(CommandSpec command, String advice) {
        return use(command, "--endpoint", "").map(taken -> advice);
    }

    private static Optional<String> asArgument(CommandSpec command, String label) {
        return hasArgument(command, label)
                ? Optional.of("give " + label + " as an argument, without a flag")
                : Optional.empty();
    }

    private static boolean hasArgument(CommandSpec command, String label) {
        return command.positionalParameters().stream()
                .anyMatch(argument -> argument.paramLabel().equals(label));
    }

    private static String argumentHint(CommandSpec command, String word) {
        return switch (command.qualifiedName()) {
            case "parley kv put" ->
                switch (word) {
                    case "ex", "px" -> "; " + EXPIRE;
                    case "nx" -> "; to create a key only if it does not exist, use --if-revision 0";
                    default -> "; put a value with spaces in quotes";
                };
            case "parley config set" -> "; put a value with spaces in quotes";
            case "parley kv get", "parley kv del", "parley kv watch" -> "; give one key, or one prefix with --prefix";
            default -> "";
        };
    }

    private static String commandHint(CommandSpec group, String word) {
        if (group.subcommands().containsKey(word)) {
            return "; did you mean " + word + "?";
        }
        String line = (group.qualifiedName() + " " + word).substring("parley ".length());
        Optional<String> advice = commandAdvice(word.equals("whoami") ? word : line);
        if (advice.isPresent()) {
            return "; " + advice.get();
        }
        List<String> names = group.subcommands().entrySet().stream()
                .filter(entry ->
                        !entry.getValue().getCommandSpec().usageMessage().hidden())
                .map(Map.Entry::getKey)
                .toList();
        return group.subcommands().entrySet().stream()
                .filter(entry -> entry.getValue().getSubcommands().containsKey(word))
                .map(entry -> entry.getKey() + " " + word)
                .findFirst()
                .or(() -> Nearest.to(word, names))
                .map(meant -> "; did you mean " + meant + "?")
                .orElse("");
    }

    /** @param line the words after {@code parley} */
    private static Optional<String> commandAdvice(String line) {
        return Optional.ofNullable(
                switch (line) {
                    case "singleton", "singletons", "cron", "job", "jobs" ->
                        "for supervised singletons and cron jobs, see parley process --help; for those of the libraries, run: parley election list";
                    case "whoami" -> "to see your user name, run: parley access show";
                    case "passwd", "password", "user passwd", "user password" -> SET_PASSWORD;
                    case "set_cluster_wide", "set-cluster-wide" ->
                        "to change a setting on all nodes, run: parley config set";
                    case "chat" ->
                        "every node serves the chat in the browser at /chat, and by HTTP below /v1/chat/rooms";
                    case "console", "ui" -> "every node serves the console in the browser at /console/";
                    case "soak" -> "the suite is a separate program; in a checkout, run: ./parley " + line + " --help";
                    case "start", "serve", "server", "agent" ->
                        "to try Parley, run: parley dev; for a node of a real cluster, see: parley node --help";
                    case "keys", "scan", "mget", "kv keys", "kv scan" -> LIST_KEYS;
                    case "expire", "setex", "ttl", "kv expire", "kv ttl" -> EXPIRE;
                    case "subscribe", "psubscribe" -> "to follow changes, run: parley kv watch <prefix> --prefix";
                    case "ping", "info", "endpoint", "health", "alarm" ->
                        "to check a node, run: parley status; to check the cluster, run: parley doctor";
                    case "snapshot", "save" -> "to save a snapshot, see: parley backup --help";
                    case "compaction" -> "to drop old revisions, see: parley kv compact --help";
                    case "elect" -> "to take part in an election, see: parley election campaign --help";
                    case "semaphore" -> "a semaphore is a lock with --limit, see: parley lock --help";
                    case "session" -> "leases take the place of sessions, see: parley lease --help";
                    case "auth", "acl" -> "to control access, see: parley access --help";
                    case "leave", "move-leader" -> "before you stop a node, run: parley members drain <node>";
                    case "join", "members add" -> "a new node joins by itself, see --join in: parley node --help";
                    case "app", "application" -> "to manage services, see: parley service --help";
                    case "services", "apps", "environments", "envs", "catalog" ->
                        "to list the services and their environments, run: parley service list";
                    case "service get", "service show" ->
                        "to print a service's configuration, run: parley config get --service <service>";
                    case "service register" ->
                        "to register an instance for discovery, run: parley kv put services/<service>/<instance>"
                                + " <address> --ttl 10s --keep-alive";
                    default -> null;
                });
    }
}
