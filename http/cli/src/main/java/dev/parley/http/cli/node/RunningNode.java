package dev.parley.http.cli.node;

import dev.parley.http.cli.help.BuildVersion;
import dev.parley.http.cli.shared.output.WaitNotice;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.http.node.Node;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.runtime.HaltOnFault;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.http.node.runtime.RestartRequired;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.http.node.runtime.StartSpace;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * A node as the whole business of this process: it ends with a signal, or with the parent that holds the other end of
 * standard input, within {@link Node#timeToStop} either way.
 */
final class RunningNode {

    /** What a person may have to wait for without a word. */
    private static final Duration TELL_AFTER = Duration.ofSeconds(5);

    private static final Duration LOOK_EVERY = Duration.ofMillis(500);

    private final NodeConfig config;
    private volatile Node node;
    private final CompletableFuture<String> stopped = new CompletableFuture<>();
    private final AtomicInteger exitCode = new AtomicInteger(ExitCode.OK);
    private volatile boolean stopping;

    private RunningNode(NodeConfig config) {
        this.config = config;
        this.node = open(config);
    }

    private static Node open(NodeConfig config) {
        return Node.open(config, BuildVersion.text(), NodeEnvironment.real());
    }

    /** @throws CommandFailure when it cannot start */
    static RunningNode start(NodeConfig config, Terminal terminal) {
        unlessStopped(() -> {
            StartSpace.await(config.dataDirectory(), terminal.err());
            return config;
        });
        // Before the node, which may replay log entries while it opens.
        HeapWatch.start();
        FullHeapWarning.start();
        try {
            var running = new RunningNode(config);
            Runtime.getRuntime().addShutdownHook(new Thread(running::stop, "stop"));
            return running;
        } catch (StartFailure failure) {
            throw new CommandFailure(ExitCode.FAILED, failure.getMessage());
        }
    }

    /** Waits for something before there is a node. A signal ends that in order, too. */
    static <T> T unlessStopped(Supplier<T> waiting) {
        var stop = new Thread(() -> Runtime.getRuntime().halt(ExitCode.OK), "stop");
        Runtime.getRuntime().addShutdownHook(stop);
        try {
            return waiting.get();
        } finally {
            forget(stop);
        }
    }

    private static void forget(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException stopping) {
            // The hook ends the process.
        }
    }

    /** How long a start may wait for one thing before the user is told. A log gets fewer such lines than a terminal. */
    static Duration tellAfter(Terminal terminal) {
        return terminal.errKind() == StreamKind.TERMINAL ? WaitNotice.DELAY : TELL_AFTER;
    }

    Node node() {
        return node;
    }

    /**
     * As {@link Node#awaitReady}, and says what the node waits for when that stays the same for long.
     *
     * @param tellAfter how long that is
     * @throws CommandFailure when the node never will be ready
     */
    boolean awaitReady(Duration patience, Duration tellAfter, PrintWriter told) {
        String reason = "";
        String toldLast = "";
        long now = System.nanoTime();
        long deadline = now + patience.toNanos();
        long since = now;
        try {
            while (!stopping && System.nanoTime() - deadline < 0) {
                if (becomesReady()) {
                    return true;
                }
                if (node.end().isDone()) {
                    join();
                }
                String next = node.waitsFor();
                if (!next.equals(reason)) {
                    reason = next;
                    since = System.nanoTime();
                } else if (!reason.equals(toldLast) && System.nanoTime() - since >= tellAfter.toNanos() && !stopping) {
                    toldLast = reason;
                    told.println("parley: not ready yet: " + reason);
                }
            }
            if (stopping) {
                join();
            }
            return false;
        } catch (StartFailure failure) {
            throw abandoned(new CommandFailure(ExitCode.FAILED, failure.getMessage()));
        }
    }

    /** The node is ready, so nothing else would show that it is of no use to other machines. */
    void tellIfExposed(PrintWriter told) {
        if (node.isExposed()) {
            told.println("parley: clients on other machines are refused without TLS and enforced access control; see"
                    + " docs/operating/security.md, or set http.allow-plaintext to true if the network is trusted");
        }
    }

    private boolean becomesReady() {
        try {
            return node.awaitReady(LOOK_EVERY);
        } catch (RestartRequired restart) {
            reopen();
            return false;
        }
    }

    private synchronized void reopen() {
        if (!stopping) {
            node.close();
            node = open(config);
        }
    }

    private synchronized void closeNode() {
        node.close();
    }

    /** Ends the process when {@code parent} ends, which it does when the parent dies in whatever way. */
    void endWith(InputStream parent) {
        Thread.ofPlatform().daemon().name("parent").start(() -> {
            try {
                while (parent.read() >= 0) {
                    // Nothing is expected; only the end matters.
                }
            } catch (IOException gone) {
                // As good as the end.
            }
            System.exit(ExitCode.OK);
        });
    }

    /** The process ends with this failure, after an orderly stop. */
    CommandFailure abandoned(CommandFailure why) {
        exitCode.set(why.exitCode());
        return why;
    }

    /** Returns when the node was stopped. @throws CommandFailure when it cannot stay in the cluster */
    void join() {
        String why = stopped.applyToEither(node.end(), reason -> reason).join();
        if (!why.isEmpty()) {
            throw abandoned(new CommandFailure(ExitCode.FAILED, why));
        }
    }

    private void stop() {
        stopping = true;
        Duration timeout = node.timeToStop();
        Thread.ofPlatform().daemon().name("stop-watch").start(() -> {
            try {
                stopped.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException late) {
                Runtime.getRuntime().halt(ExitCode.INTERNAL);
            } catch (InterruptedException | ExecutionException nobodyDoesThat) {
                Thread.currentThread().interrupt();
            }
        });
        try {
            closeNode();
        } catch (RuntimeException fault) {
            new HaltOnFault().fault("the node must shut down cleanly", fault);
        }
        stopped.complete("");
        // Nothing is left to be done, and what is durable does not depend on a tidy end.
        Runtime.getRuntime().halt(exitCode.get());
    }
}
