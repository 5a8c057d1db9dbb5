package dev.parley.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.fixture.ParleyProcess;
import dev.parley.fixture.TestCluster;
import dev.parley.http.TestPorts;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A lead repairs three incidents with one command each, on three nodes with the roles and the protection of the guide for teams. */
@Tag("extended")
final class IncidentProcessTest {
    private static final Path GUIDE = Path.of("../../docs/guides/team.md");
    private static final Pattern GUIDE_SETUP =
            Pattern.compile("^\\$ \\./parley ((?:role put|config protect) (?:.*\\\\\n)*.*)", Pattern.MULTILINE);
    private static final Pattern WORD = Pattern.compile("'([^']*)'|([^\\s\\\\]+)");
    private static final int NODES = 3;

    @TempDir
    Path directory;

    private final int port = TestPorts.free(NODES);
    private int commands;

    @Test
    void aLeadRepairsABadReleaseABadRolloutAndADeletedService() throws IOException {
        try (var cluster =
                TestCluster.atPort(port, directory.resolve("data/cluster")).withSealingKey()) {
            cluster.startFounders(NODES);
            setUpTeam();
            String[] program = words("run orders --env prod --instance o1 -- sh -c 'echo $DB_POOL; exec sleep 600'")
                    .toArray(String[]::new);
            try (var instance = ParleyProcess.start(directory, environment("ann"), program)) {
                awaitPool(instance, "20");
                repairRelease(instance);
                repairRollout(instance);
            }
            repairDeletion();
        }
    }

    private void setUpTeam() throws IOException {
        run("", "admin ann --secret-file " + quotedPath("data/cluster/secret") + " --out " + quotedPath("ann.access"));
        run("ann", "access enforce");
        Path files = Files.createDirectory(directory.resolve("config"));
        Files.writeString(files.resolve("orders-prod.yml"), "db:\n  pool: 20\n");
        Files.writeString(files.resolve("orders.schema.json"), "{\"type\":\"object\"}");
        run("ann", "config apply " + quotedPath("config") + " --env prod");
        run("ann", "config schema set orders/prod/db/pool '{\"type\":\"integer\"}'");

        List<String> setup = GUIDE_SETUP
                .matcher(Files.readString(GUIDE))
                .results()
                .map(found -> found.group(1))
                .toList();
        setup.stream().filter(command -> command.startsWith("role")).forEach(command -> run("ann", command));
        Map.of("dev", "developers", "lead", "developers leads", "deploy", "pipeline")
                .forEach((user, roles) -> {
                    run("ann", "user put " + user + " " + roles);
                    run("ann", "token new " + user + " --out " + quotedPath(user + ".access"));
                });
        setup.stream().filter(command -> command.startsWith("config")).forEach(command -> run("ann", command));
    }

    private void repairRelease(ParleyProcess instance) {
        String bad = run("ann", "config set orders/prod/db/pool 500 --emergency 'the sale'")
                .output()
                .lines()
                .findFirst()
                .orElseThrow();
        awaitPool(instance, "500");
        for (String user : List.of("dev", "ann")) {
            try (var refused = start(user, "config undo " + bad)) {
                assertNotEquals(0, refused.exitCode());
                assertSays(refused, "--review");
            }
        }
        run("dev", "config rollback orders/ " + (Long.parseLong(bad) - 1) + " --review");

        run("lead", "config undo " + bad);
        awaitPool(instance, "20");
        assertSays(run("dev", "config history orders/prod/ --limit 1"), "by lead", "with the incident permission");
    }

    private void repairRollout(ParleyProcess instance) {
        String rollout = run("deploy", "config set orders/prod/db/pool 600 --stage 1:10m")
                .output()
                .lines()
                .findFirst()
                .orElseThrow();
        awaitPool(instance, "600");

        // The id of a roll-out is the revision that proposed it.
        assertSays(run("lead", "config rollback orders/ " + rollout), "aborted", rollout);
        awaitPool(instance, "20");
    }

    private void repairDeletion() {
        String deletion = run("ann", "service delete orders --force --emergency 'the wrong service'")
                .output()
                .lines()
                .findFirst()
                .orElseThrow();

        assertSays(run("lead", "config undo " + deletion), "schema", "orders/prod/db/pool");
        assertEquals("20\n", run("dev", "config get orders/prod/db/pool").output());
        assertSays(run("dev", "config get orders/_schema"), "object");
    }

    private static void awaitPool(ParleyProcess instance, String pool) {
        ParleyProcess.await(
                "a pool of " + pool,
                () -> !instance.out().isEmpty() && instance.out().getLast().equals(pool),
                () -> instance.out() + " " + instance.err());
    }

    private static void assertSays(CommandRun command, String... parts) {
        String output = command.outputSoFar() + " " + command.errors();
        for (String part : parts) {
            assertTrue(output.contains(part), () -> "\"" + part + "\" is missing from " + output);
        }
    }

    /** Repeats a command that was refused with 503, which on a busy machine happens during an election, and changes nothing. */
    private CommandRun run(String user, String command) {
        List<CommandRun> attempts = new ArrayList<>();
        ParleyProcess.await(
                "service for " + command,
                () -> {
                    attempts.add(start(user, command));
                    return attempts.getLast().exitCode() == ExitCode.OK
                            || !attempts.getLast().errors().contains("(HTTP 503)");
                },
                () -> attempts.getLast().errors());
        attempts.getLast().output();
        return attempts.getLast();
    }

    private CommandRun start(String user, String command) {
        return new CommandRun(environment(user), words(command));
    }

    /** Each command goes to the next node. */
    private Map<String, String> environment(String user) {
        Map<String, String> environment = new HashMap<>();
        environment.put("PARLEY_ENDPOINT", "http://127.0.0.1:" + (port + commands++ % NODES));
        if (!user.isEmpty()) {
            environment.put(
                    "PARLEY_ACCESS_FILE", directory.resolve(user + ".access").toString());
        }
        return environment;
    }

    private static List<String> words(String command) {
        return WORD.matcher(command)
                .results()
                .map(word -> word.group(word.group(1) == null ? 2 : 1))
                .toList();
    }

    private String quotedPath(String name) {
        return "'" + directory.resolve(name) + "'";
    }
}
