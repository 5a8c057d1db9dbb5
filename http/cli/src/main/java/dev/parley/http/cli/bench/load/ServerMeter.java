package dev.parley.http.cli.bench.load;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Measures what the local processes of one store use during one load. The load starts and stops the meter itself, so that its preparation
 * does not count. Confined to the thread that runs the load.
 */
public final class ServerMeter {
    private static final String PRIVATE_MEMORY = "RssAnon:";

    private final List<ProcessHandle> servers;
    private Duration usedAtStart = Duration.ZERO;
    private Usage usage = new Usage(Duration.ZERO, OptionalLong.empty());

    /**
     * @param processorTime the sum over all servers, in user and kernel mode
     * @param privateBytes the resident memory of the largest server at the end, without mapped files; empty except on Linux
     */
    public record Usage(Duration processorTime, OptionalLong privateBytes) {}

    public ServerMeter(List<ProcessHandle> servers) {
        this.servers = List.copyOf(servers);
    }

    /** Measures a load that needs no preparation. */
    public BenchReport during(Supplier<BenchReport> load) {
        start();
        BenchReport report = load.get();
        stop();
        return report;
    }

    void start() {
        usedAtStart = processorTime(servers);
    }

    void stop() {
        usage = new Usage(
                processorTime(servers).minus(usedAtStart),
                servers.stream()
                        .flatMapToLong(server -> privateBytes(server).stream())
                        .max());
    }

    /** What was used between {@link #start} and {@link #stop}. */
    public Usage usage() {
        return usage;
    }

    /** The time that these processes have used since they started. */
    public static Duration processorTime(List<ProcessHandle> processes) {
        return processes.stream()
                .flatMap(process -> process.info().totalCpuDuration().stream())
                .reduce(Duration.ZERO, Duration::plus);
    }

    private static OptionalLong privateBytes(ProcessHandle server) {
        Path status = Path.of("/proc", Long.toString(server.pid()), "status");
        try {
            return Files.readAllLines(status, StandardCharsets.ISO_8859_1).stream()
                    .filter(line -> line.startsWith(PRIVATE_MEMORY))
                    .mapToLong(line -> 1024 * Long.parseLong(line.replaceAll("\\D", "")))
                    .findFirst();
        } catch (IOException unavailable) {
            return OptionalLong.empty();
        }
    }
}
