package dev.parley.consistency.cluster;

import dev.parley.consistency.cluster.Machine.State;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A node, ZooKeeper server or worker as a process of this machine. */
public final class LocalMachine implements Machine {
    private static final int STOP_SECONDS = 20;
    private static final int LOG_BYTES = 256 << 10;

    private final String name;
    private final Map<String, String> settings;
    private final Path log;
    private final int zooKeeperPort;
    private final List<Integer> earlierExitCodes = new ArrayList<>();
    private Optional<Process> started = Optional.empty();
    private Optional<DiskDelays> diskDelays = Optional.empty();
    private List<String> command;
    private URI url;
    private Supplier<ClusterCredentials> credentials = () -> ClusterCredentials.NONE;
    private boolean paused;

    /**
     * Describes a process, and does not start it.
     *
     * @param settings environment variables; those of this process that begin with {@code PARLEY_} are removed
     * @param log gets the output
     * @param zooKeeperPort the port of its ZooKeeper server; 0 when it runs none
     */
    public LocalMachine(
            String name, URI url, List<String> command, Map<String, String> settings, Path log, int zooKeeperPort) {
        this.name = name;
        this.url = url;
        this.command = command;
        this.settings = new HashMap<>(settings);
        this.log = log;
        this.zooKeeperPort = zooKeeperPort;
    }

    @Override
    public boolean leadsZooKeeper() {
        return zooKeeperPort > 0
                && state() == State.RUNNING
                && FourLetters.mode("127.0.0.1", zooKeeperPort).equals("leader");
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public URI url() {
        return url;
    }

    @Override
    public State state() {
        if (started.filter(Process::isAlive).isEmpty()) {
            return State.DOWN;
        }
        return paused ? State.PAUSED : State.RUNNING;
    }

    @Override
    public void start() {
        if (state() != State.DOWN) {
            throw new ClusterException(name + " is already running");
        }
        started.ifPresent(ended -> earlierExitCodes.add(ended.exitValue()));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().removeIf(variable -> variable.startsWith("PARLEY_"));
        builder.environment().putAll(settings);
        builder.redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        try {
            started = Optional.of(builder.start());
            paused = false;
        } catch (IOException notStarted) {
            throw new ClusterException(name + " could not be started", notStarted);
        }
    }

    @Override
    public List<Integer> exitCodes() {
        Optional<Integer> last = started.filter(process -> !process.isAlive()).map(Process::exitValue);
        return Stream.concat(earlierExitCodes.stream(), last.stream()).toList();
    }

    /** Changes an environment variable for the following starts. */
    void changeSetting(String variable, UnaryOperator<String> change) {
        settings.put(variable, change.apply(settings.getOrDefault(variable, "")));
    }

    /** Changes the program for the following starts. */
    void changeCommand(List<String> other) {
        command = other;
    }

    /** Makes the following starts require TLS, with the certificates in this directory. */
    void requireTls(Path certificates, Supplier<ClusterCredentials> ofClients) {
        settings.put("PARLEY_TLS_MODE", "require");
        settings.put("PARLEY_TLS_DIRECTORY", certificates.toString());
        url = URI.create("https://" + url.getAuthority());
        useCredentials(ofClients);
    }

    void useCredentials(Supplier<ClusterCredentials> ofClients) {
        credentials = ofClients;
    }

    @Override
    public ClusterCredentials credentials() {
        return credentials.get();
    }

    /** Makes the file calls of the following starts subject to {@link #diskDelays}. */
    void installDiskDelays(Path control, Path data) {
        diskDelays = Optional.of(DiskDelays.install(control, data));
        DiskDelays.preload(settings, control);
    }

    @Override
    public DiskDelays diskDelays() {
        return diskDelays.orElseGet(Machine.super::diskDelays);
    }

    private Process process() {
        return started.orElseThrow(() -> new ClusterException(name + " was never started"));
    }

    @Override
    public void kill() {
        process().destroyForcibly();
        await();
    }

    @Override
    public void stop() {
        process().destroy();
        await();
    }

    private void await() {
        try {
            if (!process().waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
                throw new ClusterException(name + " did not stop within " + STOP_SECONDS + " s");
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new ClusterException(name + " was still stopping when the suite was interrupted", interrupted);
        }
        paused = false;
    }

    @Override
    public void pause() {
        Shell.run(List.of("kill", "-STOP", Long.toString(process().pid())));
        paused = true;
    }

    @Override
    public void resume() {
        Shell.run(List.of("kill", "-CONT", Long.toString(process().pid())));
        paused = false;
    }

    @Override
    public String log() {
        Path written = Path.of(settings.get("PARLEY_DATA_DIRECTORY"), "parley.log");
        return end(log) + "\n-- last lines of parley.log --\n" + end(written);
    }

    @Override
    public List<String> searchLog(String text) {
        Path data = Path.of(settings.get("PARLEY_DATA_DIRECTORY"));
        return Stream.concat(LogSearch.inFile(log, text).stream(), LogSearch.inDataDirectory(data, text).stream())
                .toList();
    }

    private static String end(Path file) {
        try {
            byte[] bytes = Files.readAllBytes(file);
            int from = Math.max(0, bytes.length - LOG_BYTES);
            return new String(bytes, from, bytes.length - from, StandardCharsets.UTF_8);
        } catch (IOException none) {
            return "";
        }
    }

    @Override
    public String shell(String script) {
        throw new ClusterException("running a command on a node requires --runner docker");
    }

    @Override
    public String onDisk(String script) {
        return Shell.run(
                List.of("sh", "-c", "cd '" + settings.get("PARLEY_DATA_DIRECTORY") + "' || exit 1\n" + script));
    }

    @Override
    public String address() {
        return "127.0.0.1";
    }
}
