package dev.parley.client;

import dev.parley.client.failover.ClientRequest;
import dev.parley.client.failover.RequestFailure;
import dev.parley.client.failover.RequestTimeouts;
import java.lang.System.Logger.Level;
import java.util.Objects;

/** The work behind {@link ParleyClient#singleton}. A task that returns may have started work on other threads, so the term goes on. */
final class SingletonWork implements SingletonCampaign.Work {
    private final Nodes nodes;
    private final SingletonTask task;
    private boolean hasLogged;

    SingletonWork(Nodes nodes, SingletonTask task) {
        this.nodes = nodes;
        this.task = Objects.requireNonNull(task, "the task is null");
    }

    @Override
    public void run(HeldLock term, BackgroundLoop loop) throws Exception {
        task.run(term);
        // The task may have left an interrupt behind, which would cancel the next request.
        Thread.interrupted();
        if (!term.isHeld() || term.stops().hasBegun() || !loop.isRunning()) {
            return;
        }
        if (!hasLogged) {
            hasLogged = true;
            BackgroundLoop.LOG.log(
                    Level.INFO,
                    "the task of the singleton " + term.name() + " has returned; this instance keeps its term until it"
                            + " loses it, closes the term, or closes the singleton");
        }
        mark(term);
        term.stops().awaitBeginning();
    }

    private void mark(HeldLock term) {
        RequestTimeouts timeouts = RequestTimeouts.onePass(nodes.timeouts().attempt());
        try {
            nodes.failover().send(ClientRequest.again("PUT", term.path() + "/returned", new byte[0]), timeouts);
        } catch (RequestFailure | ParleyException ignored) {
            // The mark only informs operators, and a cluster with nodes of version 1.5 refuses it.
        }
    }
}
