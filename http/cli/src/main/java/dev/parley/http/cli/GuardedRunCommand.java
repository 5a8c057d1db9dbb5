package dev.parley.http.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.parley.http.cli.client.AskingCommand;
import dev.parley.http.cli.client.Endpoint;
import dev.parley.http.cli.console.CommandFailure;
import dev.parley.http.cli.console.ExitCode;
import dev.parley.http.cli.console.HostName;
import dev.parley.http.cli.console.OneLine;
import dev.parley.http.cli.console.Terminal;
import dev.parley.http.node.config.Units;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.IExitCodeGenerator;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code parley lock}: runs a program while a lock is held, so that it runs once in the cluster. */
@Command(
        name = "lock",
        description =
                "Runs a program while holding a lock, and exits as it does. A program whose lock is lost is ended."
                        + " In its environment, PARLEY_FENCE is what a write sends as Parley-Fence, so that the store refuses it"
                        + " when the lock is lost.")
final class GuardedRunCommand extends AskingCommand implements IExitCodeGenerator {
    /** The longest that a node lets a request wait for a lock. */
    private static final Duration ROUND = Duration.ofMinutes(5);

    private static final Duration FOREVER = Duration.ofDays(36_500);

    private static final Duration ANSWERS_WITHIN = Duration.ofSeconds(20);

    private static final Duration ENDS_WITHIN = Duration.ofSeconds(2);

    @Option(
            names = "--ttl",
            converter = OneLine.class,
            paramLabel = "<duration>",
            description = "How long others wait when this machine fails, 10s to 24h. Default: 30s")
    String ttl = "30s";

    @Option(
            names = "--wait",
            converter = OneLine.class,
            paramLabel = "<duration>",
            description = "Gives up after this long, with exit code 1. Without it: waits until the lock is free.")
    String wait = "";

    @Parameters(index = "0", converter = OneLine.class, paramLabel = "<lock>")
    String name = "";

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "<program>",
            description = "With its arguments. Put -- before it when they begin with a dash.")
    List<String> program = List.of();

    private int exitCode = ExitCode.OK;

    GuardedRunCommand(Terminal terminal) {
        super(terminal);
    }

    /** A lock that is held. @param fence as a Parley-Fence header has it */
    private record Held(String lease, String fence) {}

    @Override
    public int getExitCode() {
        return exitCode;
    }

    @Override
    public void run() {
        Duration life = duration("--ttl", ttl);
        if (life.toSeconds() < 10 || life.toHours() > 24) {
            throw new CommandFailure(ExitCode.USAGE, "--ttl must be from 10s to 24h, was " + ttl);
        }
        Held held = acquire();
        var released = new CountDownLatch(1);
        try {
            exitCode = runProgram(held, life, released);
        } finally {
            release(held);
            released.countDown();
        }
    }

    private void release(Held held) {
        try {
            delete("/v1/leases/" + held.lease());
        } catch (CommandFailure failure) {
            if (failure.status() != 404) {
                terminal.err().println("parley: others may wait for up to " + ttl + " longer: " + failure.getMessage());
            }
        }
    }

    private Held acquire() {
        Duration patience = wait.isEmpty() ? FOREVER : duration("--wait", wait);
        long began = System.nanoTime();
        while (true) {
            Duration left = patience.minusNanos(System.nanoTime() - began);
            Duration round = left.isNegative() ? Duration.ZERO : left.compareTo(ROUND) < 0 ? left : ROUND;
            try {
                return acquire(round);
            } catch (CommandFailure refused) {
                boolean othersHoldIt = refused.status() == 409;
                if (!othersHoldIt || left.compareTo(ROUND) <= 0) {
                    throw othersHoldIt ? refused.withMessage("others hold the lock " + name) : refused;
                }
            }
        }
    }

    private Held acquire(Duration round) {
        ObjectNode wanted = Endpoint.JSON
                .createObjectNode()
                .put("owner", owner())
                .put("ttl", ttl)
                .put("wait", round.toMillis() + "ms");
        JsonNode grant = endpoint.ask(
                        terminal,
                        "POST",
                        "/v1/locks/" + Endpoint.encodeName(name),
                        wanted.toString().getBytes(StandardCharsets.UTF_8),
                        JSON,
                        round.plus(ANSWERS_WITHIN))
                .json();
        return new Held(
                grant.path("lease").asText(), name + ":" + grant.path("token").asText());
    }

    /** For people who look who holds a lock. */
    private static String owner() {
        return HostName.read().orElse("parley") + "/" + ProcessHandle.current().pid();
    }

    /** @param released counted down when nothing is left to be done after the program */
    private int runProgram(Held held, Duration life, CountDownLatch released) {
        long until = renewed(held, life, System.nanoTime());
        Process running = start(held);
        // A signal to this process ends the program first, and the lock after it.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> endBefore(running, released), "stop"));
        try {
            while (!running.waitFor(life.toNanos() / 6, TimeUnit.NANOSECONDS)) {
                until = renewed(held, life, until);
                if (System.nanoTime() - until >= 0) {
                    throw new CommandFailure(
                            ExitCode.FAILED, "the lock " + name + " was lost, and the program was ended");
                }
            }
            return running.exitValue();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return ExitCode.FAILED;
        } finally {
            end(running);
        }
    }

    /**
     * Renews the lease.
     *
     * @return until when the program may run, by System.nanoTime(): a quarter of the lease is left then to end it in
     */
    private long renewed(Held held, Duration life, long until) {
        long sent = System.nanoTime();
        String path = "/v1/leases/" + held.lease() + ":keepalive";
        try {
            endpoint.ask(terminal, "POST", path, new byte[0], Map.of(), life.dividedBy(8));
            return sent + life.toNanos() * 3 / 4;
        } catch (CommandFailure failure) {
            return failure.status() == 404 ? sent : until;
        }
    }

    private Process start(Held held) {
        var builder = new ProcessBuilder(program).inheritIO();
        builder.environment().put("PARLEY_FENCE", held.fence());
        try {
            return builder.start();
        } catch (IOException missing) {
            throw new CommandFailure(ExitCode.FAILED, program.getFirst() + " cannot be run: " + missing.getMessage());
        }
    }

    private static void endBefore(Process running, CountDownLatch released) {
        end(running);
        try {
            released.await(ENDS_WITHIN.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        }
    }

    private static void end(Process running) {
        running.destroy();
        try {
            if (!running.waitFor(ENDS_WITHIN.toMillis(), TimeUnit.MILLISECONDS)) {
                running.destroyForcibly();
            }
        } catch (InterruptedException hurried) {
            running.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }

    private static Duration duration(String flag, String text) {
        return Units.duration(text)
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.USAGE, flag + " must be a whole number and a unit, such as 30s, was " + text));
    }
}
