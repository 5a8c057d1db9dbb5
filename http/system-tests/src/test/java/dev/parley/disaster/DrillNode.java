package dev.parley.disaster;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.parley.fixture.TestCluster;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.node.runtime.StartFailure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;

/** A node as its operator handles it in {@link SlipsTest}: by settings, starts and commands. */
final class DrillNode {
    private final TestCluster cluster;
    private final int number;
    private final Map<String, String> intended;
    private final Map<String, String> settings;
    private final IntSupplier acknowledged;
    private Optional<String> refusal = Optional.empty();

    /**
     * @param intended the settings without any slip
     * @param acknowledged the number of writes that the node must have whenever it serves
     */
    DrillNode(TestCluster cluster, int number, Map<String, String> intended, IntSupplier acknowledged) {
        this.cluster = cluster;
        this.number = number;
        this.intended = Map.copyOf(intended);
        this.settings = new HashMap<>(intended);
        this.acknowledged = acknowledged;
    }

    DrillNode set(String setting, String value) {
        return set(Map.of(setting, value));
    }

    DrillNode set(Map<String, String> changed) {
        settings.putAll(changed);
        return this;
    }

    /** Removes all settings whose names begin with this text. */
    DrillNode unset(String prefix) {
        settings.keySet().removeIf(setting -> setting.startsWith(prefix));
        return this;
    }

    /** Gives the settings that begin with this text their intended values, and restarts the node. */
    void correct(String prefix) {
        unset(prefix);
        intended.forEach((setting, value) -> {
            if (setting.startsWith(prefix)) {
                settings.put(setting, value);
            }
        });
        start();
    }

    DrillNode start() {
        try {
            cluster.start(number, settings);
            refusal = Optional.empty();
        } catch (StartFailure refused) {
            refusal = Optional.of(refused.getMessage());
        }
        return this;
    }

    DrillNode stop() {
        cluster.stop(number);
        return this;
    }

    DrillNode awaitReady() {
        refusal.ifPresent(message -> {
            throw new AssertionError(message);
        });
        cluster.awaitReady(number);
        return this;
    }

    /** The message of the refused start, or else the output of {@code parley doctor}. */
    String diagnosis() {
        if (refusal.isPresent()) {
            return refusal.get();
        }
        try {
            cluster.node(number).awaitReady(Duration.ofMillis(300));
        } catch (StartFailure refused) {
            return refused.getMessage();
        }
        CommandRun doctor = parley("doctor");
        doctor.exitCode();
        return doctor.outputSoFar() + doctor.errors();
    }

    DrillNode recover() {
        stop().parley("recover --new-log --data " + data()).output();
        return this;
    }

    /** Replaces the running node's data with a backup of it. */
    DrillNode restore(String flags) {
        parley("backup --out " + data() + ".backup").output();
        lose("").parley("restore " + data() + ".backup --data " + data() + " " + flags)
                .output();
        return this;
    }

    DrillNode dropLog(String id) {
        String flags =
                settings.entrySet().stream().map(setting -> " --" + setting).collect(Collectors.joining());
        stop().parley("drop-log " + id + flags).output();
        return this;
    }

    /** Stops the node, and takes away a part of its data directory, or all of it for the empty path. */
    DrillNode lose(String path) {
        stop();
        assertDoesNotThrow(() -> Files.move(
                data().resolve(path),
                Files.createTempDirectory(data().getParent(), "lost").resolve("files")));
        return this;
    }

    private CommandRun parley(String line) {
        return new CommandRun(port(), line, new byte[0]);
    }

    Path data() {
        return Path.of(settings.get("data.directory"));
    }

    int port() {
        return cluster.port(number);
    }

    int acknowledged() {
        return acknowledged.getAsInt();
    }
}
