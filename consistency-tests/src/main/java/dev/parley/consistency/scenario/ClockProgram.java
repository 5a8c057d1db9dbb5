package dev.parley.consistency.scenario;

import dev.parley.consistency.checker.ProgramInstance;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.HostRequirement;
import dev.parley.consistency.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A program for singletons that appends a {@linkplain ProgramInstance tick} to a file every 50 ms. Unlike a heartbeat, a tick is not fenced, so
 * the file shows when an instance really ran.
 */
final class ClockProgram {

    private ClockProgram() {}

    /**
     * Returns the value of {@code PARLEY_PROCESSES_COMMANDS} that defines the program.
     *
     * @param directory gets a file with the name of each singleton; the program's shell expands the variables in it
     */
    static String definition(String directory) {
        HostRequirement.LINUX.require("a soak whose nodes run programs");
        // The program ignores SIGPIPE, so that it outlives its node unless the guard kills it. It waits by reading from
        // an empty pipe, because starting sleep so often would take most of a processor.
        String script = "trap '' PIPE; exec 9<> <(:); while :; do read up rest </proc/uptime;"
                + " echo \"$PARLEY_NODE $PARLEY_RUN $up\" >>\"" + directory + "/$PARLEY_PROCESS\";"
                + " echo tick; read -t 0.05 -u 9; done";
        return "clock="
                + Json.array(Json.of("/bin/bash"), Json.of("-c"), Json.of(script))
                        .text();
    }

    /** Registers a singleton unless it exists, and returns whether it is running. */
    static boolean start(NodeClient node, String name) {
        String body = "{\"name\":\"" + name + "\",\"kind\":\"command\",\"arguments\":{\"command\":\"clock\"}}";
        Reply reply = node.send("POST", "/v1/singletons", Map.of("Content-Type", "application/json"), body);
        return reply.success() && reply.member("state").asText().equals("running");
    }

    /** Returns the instances that have written to these files, in the order in which they started. */
    static List<ProgramInstance> instances(List<Path> files) {
        List<String> ticks = new ArrayList<>();
        files.forEach(file -> ticks.addAll(lines(file)));
        return ProgramInstance.parse(ticks);
    }

    /** Returns the current time on the clock of the ticks. */
    static long uptimeMillis() {
        String seconds = lines(Path.of("/proc/uptime")).getFirst().split(" ", 2)[0];
        return Math.round(Double.parseDouble(seconds) * 1_000);
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (NoSuchFileException notStarted) {
            return List.of();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
