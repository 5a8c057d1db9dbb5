package dev.parley.consistency.cluster;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.exception.DockerException;
import dev.parley.consistency.cluster.Machine.State;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.Container;
import org.testcontainers.containers.ExecConfig;
import org.testcontainers.containers.GenericContainer;

/** A node or ZooKeeper server in a container. */
final class DockerMachine implements Machine {
    private static final int STOP_SECONDS = 15;
    private static final Duration ENDED_WITHIN = Duration.ofSeconds(20);
    private static final int PAUSE_ATTEMPTS = 5;
    private static final int LOG_CHARACTERS = 256 << 10;

    private final String name;
    private final URI url;
    private final String address;
    private final Path disk;
    private final GenericContainer<?> container;
    private final Optional<DockerSecurity> security;
    private final Optional<DiskDelays> diskDelays;
    private final List<Integer> earlierExitCodes = new ArrayList<>();

    DockerMachine(
            String name,
            URI url,
            String address,
            Path disk,
            GenericContainer<?> container,
            Optional<DockerSecurity> security,
            Optional<DiskDelays> diskDelays) {
        this.name = name;
        this.url = url;
        this.address = address;
        this.disk = disk;
        this.container = container;
        this.security = security;
        this.diskDelays = diskDelays;
    }

    void create() {
        container.start();
    }

    /** Removes the container, if it was created. */
    void remove() {
        container.stop();
    }

    String containerId() {
        return container.getContainerId();
    }

    Path disk() {
        return disk;
    }

    private static DockerClient docker() {
        return DockerClientFactory.instance().client();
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
    public ClusterCredentials credentials() {
        return security.map(DockerSecurity::credentials).orElse(ClusterCredentials.NONE);
    }

    @Override
    public String address() {
        return address;
    }

    @Override
    public State state() {
        InspectContainerResponse.ContainerState state =
                docker().inspectContainerCmd(container.getContainerId()).exec().getState();
        if (!Boolean.TRUE.equals(state.getRunning())) {
            return State.DOWN;
        }
        return Boolean.TRUE.equals(state.getPaused()) ? State.PAUSED : State.RUNNING;
    }

    @Override
    public void kill() {
        if (!killHere()) {
            attempt("kill", () -> docker().killContainerCmd(container.getContainerId())
                    .withSignal("KILL")
                    .exec());
        }
        awaitDown();
    }

    /** Kills the process directly, because a busy engine takes up to a second, and some faults must hit a moment of milliseconds. */
    private boolean killHere() {
        String id = container.getContainerId();
        Long first = docker().inspectContainerCmd(id).exec().getState().getPidLong();
        if (first == null || first == 0) {
            return false;
        }
        try { // The engine may be on another machine, where the number belongs to another process.
            return Files.readString(Path.of("/proc", first.toString(), "cgroup"))
                            .contains(id)
                    && ProcessHandle.of(first)
                            .map(ProcessHandle::destroyForcibly)
                            .orElse(false);
        } catch (IOException notHere) {
            return false;
        }
    }

    @Override
    public void stop() {
        attempt("stop", () -> docker().stopContainerCmd(container.getContainerId())
                .withTimeout(STOP_SECONDS)
                .exec());
        awaitDown();
    }

    private void awaitDown() {
        Polling.require(() -> state() == State.DOWN, ENDED_WITHIN, name + " did not stop");
    }

    @Override
    public void start() {
        exitCode().ifPresent(earlierExitCodes::add);
        attempt("start", () -> docker().startContainerCmd(container.getContainerId())
                .exec());
    }

    @Override
    public List<Integer> exitCodes() {
        return Stream.concat(earlierExitCodes.stream(), exitCode().stream()).toList();
    }

    private Optional<Integer> exitCode() {
        return Optional.of(docker().inspectContainerCmd(container.getContainerId())
                        .exec()
                        .getState())
                .filter(state -> !Boolean.TRUE.equals(state.getRunning()))
                .map(InspectContainerResponse.ContainerState::getExitCodeLong)
                .map(Long::intValue);
    }

    /** Tries again, because a busy kernel sometimes fails to freeze all threads. */
    @Override
    public void pause() {
        for (int attempt = 1; ; attempt++) {
            try {
                attempt("pause", () -> docker().pauseContainerCmd(container.getContainerId())
                        .exec());
                return;
            } catch (ClusterException notFrozen) {
                if (attempt == PAUSE_ATTEMPTS) {
                    throw notFrozen;
                }
                LockSupport.parkNanos(100_000_000);
            }
        }
    }

    @Override
    public void resume() {
        attempt("resume", () -> docker().unpauseContainerCmd(container.getContainerId())
                .exec());
    }

    private void attempt(String what, Runnable action) {
        try {
            action.run();
        } catch (DockerException refused) {
            throw new ClusterException("could not " + what + " " + name + ": " + refused.getMessage(), refused);
        }
    }

    @Override
    public String log() {
        return Files.exists(disk.resolve("parley.log"))
                ? printed() + "\n-- last lines of parley.log --\n" + written()
                : printed();
    }

    @Override
    public List<String> searchLog(String text) {
        return Stream.concat(
                        allPrinted().lines().filter(line -> line.contains(text)),
                        LogSearch.inDataDirectory(disk, text).stream())
                .toList();
    }

    @Override
    public DiskDelays diskDelays() {
        return diskDelays.orElseGet(Machine.super::diskDelays);
    }

    private String printed() {
        String log = allPrinted();
        return log.substring(Math.max(0, log.length() - LOG_CHARACTERS));
    }

    private String allPrinted() {
        try {
            return container.getLogs();
        } catch (RuntimeException none) {
            return "";
        }
    }

    private String written() {
        try {
            return onDisk("tail -c 262144 parley.log");
        } catch (ClusterException none) {
            return "";
        }
    }

    @Override
    public String shell(String script) {
        try {
            Container.ExecResult result = container.execInContainer(ExecConfig.builder()
                    .user("root")
                    .command(new String[] {"sh", "-c", script})
                    .build());
            if (result.getExitCode() != 0) {
                throw new ClusterException(
                        "on " + name + ", " + script + " failed: " + (result.getStdout() + result.getStderr()).strip());
            }
            return result.getStdout();
        } catch (IOException | IllegalStateException | DockerException refused) {
            throw new ClusterException("cannot run a command on " + name + ": " + refused.getMessage(), refused);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new ClusterException("interrupted while running a command on " + name, interrupted);
        }
    }

    @Override
    public boolean leadsZooKeeper() {
        if (state() != State.RUNNING) {
            return false;
        }
        try {
            if (security.isPresent()) {
                // Bash cannot speak TLS. Only the leader has connections on its quorum port, 2888 or 0B48.
                return !shell("cat /proc/net/tcp* | awk '$2 ~ /:0B48$/ && $4 == \"01\"'")
                        .isBlank();
            }
            String answer = shell(
                    "bash -c 'exec 3<>/dev/tcp/127.0.0.1/2181 && printf srvr >&3 && timeout 2 cat <&3' 2>/dev/null ||"
                            + " true");
            return FourLetters.modeIn(answer).equals("leader");
        } catch (ClusterException gone) {
            return false;
        }
    }

    @Override
    public String onDisk(String script) {
        return Shell.run(List.of("sh", "-c", "cd '" + disk + "' || exit 1\n" + script));
    }
}
