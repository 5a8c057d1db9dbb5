package dev.parley.http.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.StandardOutput;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.http.message.Percent;
import dev.parley.store.command.EntryCodec;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

final class CommandTreeTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        clutser                      | unknown command clutser; did you mean cluster?
        frobnicate                   | unknown command frobnicate
        trian                        | unknown command trian
        kv gte a                     | unknown command gte; did you mean get?
        kv                           | missing subcommand; expected get, put, del, ls, watch, history, txn, export, load, restore or compact
        config                       | missing subcommand; expected plan, apply, export, get, list, explain, diff, watch, set, delete, promote, history, undo, rollback, seal, secrets, instances, acks, ack, rollout, schema, review, protect, unprotect, protections, freeze, unfreeze or freezes
        config rollout               | missing subcommand; expected start, list, show, watch, pause, continue, finish or abort
        config rollout start a 1 --stage 5% | --stage must have the form instances:duration, such as 1:10m, 5%:10m or zone=a:30m, but was 5%
        config set a 1 --untried a   | --rejected, --silent, --healthy and --untried require --stage
        config get                   | give the path of an entry, or use --as or --service to print several entries
        bench --clinets 3            | unknown flag --clinets; did you mean --clients?
        bench --clinets=3            | unknown flag --clinets; did you mean --clients?
        node --prot 7071             | unknown flag --prot; did you mean --port?
        node --http.prot 7071        | unknown flag --http.prot; did you mean --http.port?
        node --port 70710            | http.port must be a port from 1 to 65535, was 70710 (command line)
        dev --zookeeper.session-timeout 6 | zookeeper.session-timeout must be a whole number with a unit, such as 500ms, 30s, 5m or 1h, was 6 (command line)
        dev a                        | unexpected argument a
        bench --workload putt        | --workload must be one of put, get, get-stale, mixed, bulk, lock, events, kubernetes, fleet, but was putt; did you mean put?
        bench compare --rounds 0     | --rounds must be from 1 to 100, but was 0
        bench compare --connections 0,1 | --connections must be from 1 to 20000, but was [0, 1]
        bench --duration 10          | --duration must be a whole number and a unit, such as 10s, but was 10
        bench --clients 0            | --clients must be from 1 to 20000, but was 0
        bench --target ftp://x       | --target must be a URL such as http://127.0.0.1:7070, but was ftp://x
        import                       | missing subcommand; expected etcd or consul
        import etcd                  | specify either --from or --file
        import etcd --file a --follow | --follow cannot be combined with --file; use --from to follow a running etcd cluster
        import etcd --from ftp://x   | --from must be a URL such as http://127.0.0.1:7070, but was ftp://x
        export etcd                  | Missing required parameter: '<file>'
        cluster --nodes 0            | --nodes must be from 1 to 9, but was 0
        """)
    void aWrongCommandLineIsOneSentenceThatHelpsAndExits64(String line, String sentence) {
        int exitCode = run(line.split(" "));

        assertEquals("parley: " + sentence, err.toString().lines().findFirst().orElse(""));
        assertFalse(err.toString().contains("\tat "), err.toString());
        assertEquals(ExitCode.USAGE, exitCode);
        assertEquals("", out.toString());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "dev",
                "cluster",
                "node",
                "bench",
                "kv",
                "kv get",
                "kv put",
                "kv del",
                "kv ls",
                "config",
                "config get",
                "config set",
                "config delete",
                "config watch",
                "config history",
                "config diff",
                "config rollback",
                "config rollout",
                "config rollout start",
                "config rollout watch",
                "config rollout abort",
                "status",
                "members",
                "members list",
                "members remove",
                "process",
                "process ls",
                "process get",
                "process start",
                "process stop",
                "process restart",
                "process migrate",
                "process rm"
            })
    void everyCommandHasHelp(String command) {
        int exitCode = run((command + " --help").strip().split(" "));

        assertEquals(ExitCode.OK, exitCode, err.toString());
        assertTrue(
                out.toString().startsWith("Usage: parley" + (command.isEmpty() ? "" : " " + command)), out.toString());
        assertEquals("", err.toString());
    }

    @Test
    void noTwoCommandsHaveTheSameHelp() {
        CommandLine root = new CommandTree(terminal()).line();
        var names = new TreeSet<String>();
        addLeaves(root, "", names);
        var owners = new HashMap<String, String>();

        for (String name : names) {
            CommandLine command = root;
            for (String word : name.split(" ")) {
                command = command.getSubcommands().get(word);
            }
            String help =
                    String.join(" ", command.getCommandSpec().usageMessage().description());
            assertFalse(help.isBlank(), name);
            assertEquals(name, owners.computeIfAbsent(help, first -> name), help);
        }
    }

    private static void addLeaves(CommandLine group, String path, Set<String> leaves) {
        group.getSubcommands().forEach((name, command) -> {
            CommandSpec spec = command.getCommandSpec();
            if (!spec.usageMessage().hidden() && name.equals(spec.name())) {
                String whole = (path + " " + name).strip();
                if (command.getSubcommands().isEmpty()) {
                    leaves.add(whole);
                }
                addLeaves(command, whole, leaves);
            }
        });
    }

    @Test
    void theOverviewHasALineForEachCommandInItsGroup() {
        assertEquals(ExitCode.OK, run("--help"), err.toString());
        assertTrue(out.toString().contains("\nUse the store\n  kv          Reads and writes keys.\n"), out.toString());
        assertTrue(out.toString().lines().allMatch(line -> line.length() <= 120), out.toString());
    }

    @Test
    void optionHelpIsNotWrappedInsideAnAddressOrAFileName() {
        run("config", "rollout", "start", "--help");
        run("cluster", "--help");
        for (String word : List.of("127.0.0.1:7070", "1,zone=b:1h", "./data/cluster", "cluster.voters")) {
            assertTrue(out.toString().contains(word), out.toString());
        }
    }

    @Test
    void shellsGetWhatCompletesTheirLines() {
        assertEquals(ExitCode.OK, run("completion", "bash"), err.toString());
        assertTrue(out.toString().contains("complete -F _complete_parley"), out.toString());
        assertEquals(ExitCode.OK, run("completion", "fish"), err.toString());
        assertTrue(out.toString().contains("-n '__fish_seen_subcommand_from kv; and not __fish_seen"), out.toString());
        assertEquals(ExitCode.USAGE, run("completion", "tcsh"));
    }

    @Test
    void helpBeforeACommandIsHelpToo() {
        assertEquals(ExitCode.OK, run("help", "kv", "put"));
        assertTrue(out.toString().startsWith("Usage: parley kv put"), out.toString());
        assertEquals(ExitCode.OK, run("help"));
        assertEquals(ExitCode.USAGE, run("help", "frobnicate"));
    }

    @Test
    void everySettingIsAFlagOfANodeWithItsText() {
        run("node", "--help");
        assertTrue(out.toString().contains("--data"), out.toString());
        assertTrue(out.toString().lines().count() < 50, out.toString());
        run("node", "--help-all");
        for (var setting : dev.parley.http.node.config.Setting.values()) {
            assertTrue(out.toString().contains("--" + setting.key() + "="), setting.key());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--version", "version"})
    void theVersionIsPrinted(String asked) {
        assertEquals(ExitCode.OK, run(asked));
        assertLinesMatch(
                List.of(
                        "parley \\S+",
                        "commit (unknown|[0-9a-f]{8,}(-dirty)?)",
                        "format level " + EntryCodec.FORMAT_LEVEL),
                out.toString().lines().toList());
    }

    @Test
    void withNobodyAtTheEndpointTheSentenceNamesTheFlag() throws Exception {
        int port;
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = socket.getLocalPort();
        }
        String url = "http://127.0.0.1:" + port;

        assertEquals(ExitCode.UNAVAILABLE, run("kv", "get", "a", "--endpoint", url));
        assertEquals(
                "parley: no node answers at " + url
                        + "; if Parley runs at another address, set PARLEY_ENDPOINT or use --endpoint,"
                        + " and otherwise start it with parley dev\n",
                err.toString());
    }

    @Test
    void keysAreEscapedSoThatNothingOnTheWayChangesThem() {
        assertEquals("a/%2E%2E/b%20%2B%25%C3%A9", Percent.encode("a/../b +%é"));
    }

    private int run(String... arguments) {
        return CommandTree.of(terminal(), List.of(arguments)).run(arguments);
    }

    private Terminal terminal() {
        return new Terminal(
                new ByteArrayInputStream(new byte[0]),
                StreamKind.OTHER,
                new StandardOutput(new ByteArrayOutputStream(), StreamKind.OTHER),
                new PrintWriter(out, true),
                new PrintWriter(err, true),
                Map.of());
    }
}
