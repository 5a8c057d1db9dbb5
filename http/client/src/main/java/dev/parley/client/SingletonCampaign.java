package dev.parley.client;

import dev.parley.client.instance.InstanceSession;
import java.time.Duration;
import java.util.Optional;

/** Campaigns again and again, and works during each term. */
final class SingletonCampaign implements BackgroundLoop.Activity {
    interface Work {
        void run(HeldLock term, BackgroundLoop loop) throws Exception;

        /** Sends a request that reveals a missing permission before the first campaign. */
        default void checkAccess() {}
    }

    private final Nodes nodes;
    private final LockRequest candidacy;
    private final Work work;

    /** The term that this instance has won and has not resigned yet. */
    private volatile Optional<HeldLock> won = Optional.empty();

    private Optional<HeldLock> served = Optional.empty();

    SingletonCampaign(Nodes nodes, String name, Work work) {
        this.nodes = nodes;
        this.candidacy = LockRequest.election(name, nodes.settings().name());
        this.work = work;
    }

    @Override
    public void begin() {
        work.checkAccess();
        won = candidacy.campaign(nodes.briefly(), Duration.ZERO);
    }

    @Override
    public void step(BackgroundLoop loop) throws Exception {
        // The work of the last term may go on for as long as one of its stop callbacks hangs.
        if (served.isPresent()) {
            served.get().stops().awaitEnd();
        }
        Optional<HeldLock> term =
                won.filter(HeldLock::isHeld).or(() -> candidacy.campaign(nodes, InstanceSession.FOREVER));
        won = term;
        if (term.isPresent() && loop.isRunning()) {
            serve(term.get(), loop);
        }
        loop.pause(BackgroundLoop.DELAY_MIN);
    }

    private void serve(HeldLock term, BackgroundLoop loop) throws Exception {
        served = Optional.of(term);
        try {
            new TermRunner(term).run(() -> {
                try {
                    work.run(term, loop);
                } finally {
                    Thread.interrupted();
                }
            });
        } catch (InterruptedException toldToStop) {
            // This is how most tasks end.
        } finally {
            forgetTerm();
        }
    }

    @Override
    public void stop() {
        won.ifPresent(term -> term.stops().begin());
    }

    @Override
    public boolean dependsOnCurrentThread() {
        return won.filter(term -> term.stops().isCalling()).isPresent();
    }

    @Override
    public void end() {
        won.ifPresent(HeldLock::revoke);
        forgetTerm();
    }

    /** If closing the loop has interrupted the revocation, the loop's last call of {@link #end} repeats it. */
    private void forgetTerm() {
        if (!Thread.currentThread().isInterrupted()) {
            won = Optional.empty();
        }
    }
}
