package dev.parley.http.cli.help;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.jwk.JWKSet;
import dev.parley.http.TestPorts;
import dev.parley.http.cli.Main;
import dev.parley.http.cli.fixture.BusyMachine;
import dev.parley.http.cli.node.ClusterLayout;
import dev.parley.http.cli.shared.client.AccessFile;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.GivenOptions;
import dev.parley.http.cli.shared.terminal.StandardOutput;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.http.node.Node;
import dev.parley.http.node.config.ConfigSources;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.http.oidc.TestProvider;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.ParseResult;

/**
 * Runs the examples of every {@code --help} against one node, in the order of {@code examples.txt}. Paths are moved into a temporary
 * directory, and made-up values such as revision 17 are replaced with real ones, see {@link #prepare}.
 */
final class HelpExamplesTest {
    /** Patterns for the beginnings of the examples that are only parsed and validated, each with the reason. */
    private static final Map<String, String> NOT_RUN = Map.of(
            "(dev|cluster|node)",
            "runs nodes until it is stopped",
            "login",
            "needs an identity provider and a browser",
            "(bench|consistency)",
            "keeps the machine busy",
            "run",
            "needs Node.js or nginx",
            "(members (promote|demote|replace|remove|drain)|process migrate)",
            "needs several nodes",
            "(backup --follow|(restore|extract) /backups)",
            "needs a continuous backup, which runs until it is stopped",
            "audit verify copy-of-audit",
            "needs a snapshot of the ledger, which a node writes only after some time",
            "config rollback orders/prod/ 2h",
            "needs a history of two hours",
            "hook test",
            "needs a chat",
            "(import etcd|drop-log)",
            "needs etcd or an external ZooKeeper");

    private static final Pattern WORD = Pattern.compile("'([^']*)'|\"([^\"]*)\"|(\\S+)");

    @TempDir
    Path directory;

    private final CommandLine root = Main.commandLine();
    private final Map<String, String> environment = new HashMap<>();

    /** The real values of words in the examples. */
    private final Map<String, String> replacements = new HashMap<>(Map.of("./report.sh", "true", "psql", "true"));

    private int writes;

    @Test
    void everyCommandShowsAnExample() {
        var without = new TreeSet<String>();
        leaves(root)
                .filter(command -> !command.getUsageMessage().matches("(?s).*\nExamples?:\n  parley .*"))
                .forEach(command -> without.add(command.getCommandSpec().qualifiedName()));

        assertEquals(Set.of(), without);
    }

    private static Stream<CommandLine> leaves(CommandLine command) {
        return command.getSubcommands().isEmpty()
                ? Stream.of(command)
                : command.getSubcommands().values().stream()
                        .filter(below -> !below.getCommandSpec().usageMessage().hidden())
                        .flatMap(HelpExamplesTest::leaves);
    }

    @Test
    void everyExceptionIsStillNeeded() {
        NOT_RUN.forEach((beginning, reason) ->
                assertTrue(CommandHelp.examples().stream().anyMatch(example -> begins(example, beginning)), reason));
    }

    private static boolean begins(String example, String beginning) {
        return example.matches("parley " + beginning + "\\b.*");
    }

    @Test
    @Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void everyExampleRuns() throws IOException {
        writeFiles();
        Node node = startNode();
        try {
            assertTrue(node.awaitReady(BusyMachine.TIMEOUT), node::missing);
            await().atMost(BusyMachine.TIMEOUT)
                    .ignoreExceptionsInstanceOf(AssertionError.class)
                    .until(() -> run("status --json").contains("\"role\":\"leader\""));
            assertAll(CommandHelp.examples().stream().<Executable>map(example -> () -> {
                if (begins(example, "recover")) {
                    node.close();
                }
                check(example);
            }));
        } finally {
            node.close();
        }
    }

    private void check(String example) throws IOException {
        List<String> words = words(example.replaceFirst("^parley ", "").replaceFirst(" [<>] .*", ""));
        ParseResult parsed = root.parseArgs(words.toArray(String[]::new));
        while (parsed.hasSubcommand()) {
            parsed = parsed.subcommand();
        }
        GivenOptions.require(parsed);
        if (NOT_RUN.keySet().stream().anyMatch(beginning -> begins(example, beginning))) {
            return;
        }

        String command = CommandHelp.commandOf(root, example);
        prepare(command, words);
        Map<String, String> real = new HashMap<>(replacements);
        for (ArgSpec argument : parsed.matchedArgs()) {
            if (Arrays.asList(argument.auxiliaryTypes()).contains(Path.class)) {
                argument.originalStringValues()
                        .forEach(path -> real.put(path, file(path).toString()));
            }
        }
        if (parsed.hasMatchedOption("--endpoint")) {
            real.put(parsed.matchedOptionValue("--endpoint", ""), environment.get(Endpoint.VARIABLE));
        }
        words.replaceAll(word -> real.getOrDefault(word, word));
        String[] input = example.split(" < ");
        String printed = run(words, input.length > 1 ? Files.readAllBytes(file(input[1])) : new byte[0]);
        String[] output = example.split(" > ");
        if (output.length > 1) {
            write(output[1], printed);
        }
        remember(command, printed);
    }

    /** Creates what an example refers to by a made-up value, and gives a watch an end. */
    private void prepare(String command, List<String> words) {
        if (words.contains("17")) {
            replacements.put("17", change(command));
        }
        if (command.equals("kv watch") || command.equals("config watch")) {
            words.addAll(List.of("--from", change(command), "--count", "1"));
        }
        if (command.startsWith("config rollout") && words.contains("12")) {
            String id = run("config rollout start example/" + ++writes + " 1 --stage zone=a:1h");
            replacements.put("12", id);
            switch (command) {
                case "config rollout continue" -> run("config rollout pause " + id);
                case "config rollout watch" -> run("config rollout finish " + id);
                default -> {}
            }
        }
        if (command.startsWith("config review") && words.contains("57")) {
            replacements.put("57", reviewOfAnotherUser());
        }
        if (command.startsWith("audit")) {
            Path log = file("data/node/audit/audit.log");
            await().atMost(BusyMachine.TIMEOUT)
                    .until(() -> Files.exists(log) && Files.readString(log).endsWith("\n"));
        }
        if (command.equals("token remove")) {
            replacements.put("4f1c", AccessFile.idOf(AccessFile.headers(file("bob.access"))));
        }
    }

    private String reviewOfAnotherUser() {
        String author = file("author" + ++writes + ".access").toString();
        run("user put author leads");
        run("token new author --out " + author);
        String approver = environment.put(AccessFile.VARIABLE, author);
        try {
            return run("config set example/" + writes + " 1 --review");
        } finally {
            environment.put(AccessFile.VARIABLE, approver);
        }
    }

    /** Changes the key or the configuration entry that most examples use, and returns the revision. */
    private String change(String command) {
        return run((command.startsWith("kv") ? "kv put db/host " : "config set db/pool ") + (100 + ++writes));
    }

    /** Keeps the results that later examples refer to. */
    private void remember(String command, String printed) {
        switch (command) {
            case "lease grant" -> replacements.put("42", printed);
            case "locks acquire" -> replacements.putAll(Map.of("43", printed, "printer:43", "printer:" + printed));
            case "election campaign" -> replacements.put("44", printed);
            case "admin" ->
                environment.put(AccessFile.VARIABLE, file("ann.access").toString());
            default -> {}
        }
    }

    private void writeFiles() throws IOException {
        write("page.html", "<p>Hello</p>");
        write("jwks", new JWKSet(TestProvider.newKey()).toString());
        write("password.txt", "correct horse");
        write("consul.json", "[{\"key\":\"config/orders/pool\",\"flags\":0,\"value\":\"MjA=\"}]");
        write("transaction.json", "{\"success\":[{\"put\":{\"key\":\"a\",\"value\":\"1\"}}]}");
        write("config/orders.yml", "db:\n  pool: 10\n");
        write("config/orders-prod.yml", "db:\n  pool: 20\n");
        write("shop.toml", "[eu]\ncurrency = \"EUR\"\n");
        write("secret", "the-secret-of-the-examples\n");
        // doctor checks that a node could start with this file, so it has a port and a directory of its own.
        write("/etc/parley/node.yaml", """
                cluster:
                  secret-file: %s
                data:
                  directory: %s
                http:
                  port: %d
                """.formatted(file("secret"), file("data/other"), TestPorts.free(1)));
    }

    private Node startNode() {
        int port = TestPorts.free(1);
        environment.put(Endpoint.VARIABLE, "127.0.0.1:" + port);
        var sources = new ConfigSources()
                .flag("http.port", Integer.toString(port))
                .flag("data.directory", file("data/node").toString())
                .flag("cluster.secret-file", file("secret").toString())
                .flag(
                        "config.key-file",
                        ClusterLayout.sealingKeyFile(directory, new SecureRandom())
                                .toString())
                .flag("zookeeper.session-timeout", "60s")
                .flag("audit.level", "changes")
                .flag("processes.commands", "clean=[\"/bin/sleep\",\"600\"]");
        return Node.open(NodeConfig.from(sources), BuildVersion.text(), NodeEnvironment.real());
    }

    private Path file(String path) {
        return Path.of(directory.toString(), path);
    }

    private void write(String path, String content) throws IOException {
        Files.createDirectories(file(path).getParent());
        Files.writeString(file(path), content);
    }

    /** Splits a line as a shell does. */
    private static List<String> words(String line) {
        return new ArrayList<>(WORD.matcher(line)
                .results()
                .map(word -> word.group().replaceAll("^['\"]|['\"]$", ""))
                .toList());
    }

    private String run(String line) {
        return run(words(line), new byte[0]);
    }

    /** Returns the output of a command that must succeed. */
    private String run(List<String> words, byte[] input) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        var terminal = Terminal.of(
                new ByteArrayInputStream(input),
                StreamKind.OTHER,
                new StandardOutput(out, StreamKind.OTHER),
                err,
                environment);
        int exitCode = Main.run(words, terminal);
        assertEquals(
                ExitCode.OK,
                exitCode,
                () -> "parley " + String.join(" ", words) + ": " + err.toString(UTF_8) + out.toString(UTF_8));
        return out.toString(UTF_8).strip();
    }
}
