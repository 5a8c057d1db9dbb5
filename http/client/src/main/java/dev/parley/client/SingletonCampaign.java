package dev.parley.client;

import dev.parley.client.instance.InstanceSession;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Campaigns again and again, and works during each term. It resigns only after the work has ended, so that terms do not overlap. */
final class SingletonCampaign implements BackgroundLoop.Activity {
    interface Work {
        void run(HeldLock term, BackgroundLoop loop) throws Exception;

        /** Sends a request that reveals a missing permission before the first campaign. */
        default void checkAccess() {}
    }

    private final Nodes nodes;
    private final String name;
    private final Work work;

    /** The term that this instance has won and has not resigned yet. */
    private volatile Optional<HeldLock> won = Optional.empty();

    /** The term whose loss interrupts the work. Guarded by this. */
    private @Nullable HeldLock serving;

    SingletonCampaign(Nodes nodes, String name, Work work) {
        this.nodes = nodes;
        this.name = name;
        this.work = work;
    }

    @Override
    public void begin() {
        work.checkAccess();
        won = HeldLock.lead(nodes.briefly(), name, nodes.settings().name(), Duration.ZERO);
    }

    @Override
    public void step(BackgroundLoop loop) throws Exception {
        Optional<HeldLock> term = won.filter(HeldLock::isHeld)
                .or(() -> HeldLock.lead(nodes, name, nodes.settings().name(), InstanceSession.FOREVER));
        won = term;
        if (term.isPresent() && loop.isRunning()) {
            serve(term.get(), loop);
        }
        loop.pause(BackgroundLoop.DELAY_MIN);
    }

    private void serve(HeldLock term, BackgroundLoop loop) throws Exception {
        Thread worker = Thread.currentThread();
        setServing(term);
        term.lost().thenRun(() -> interruptIfServing(term, worker));
        try {
            work.run(term, loop);
        } catch (InterruptedException toldToStop) {
            // This is how most tasks end.
        } finally {
            setServing(null);
            Thread.interrupted();
            end();
        }
    }

    private synchronized void setServing(@Nullable HeldLock term) {
        serving = term;
    }

    private synchronized void interruptIfServing(HeldLock term, Thread worker) {
        if (serving == term) {
            worker.interrupt();
            BackgroundLoop.LOG.log(Level.WARNING, "this instance has lost the singleton " + name);
        }
    }

    @Override
    public void end() {
        won.ifPresent(term -> term.lease().revoke());
        // If closing the loop has interrupted the revocation, the loop's last call repeats it.
        if (!Thread.currentThread().isInterrupted()) {
            won = Optional.empty();
        }
    }
}
