package dev.parley.coordination.config;

import dev.parley.coordination.config.ConfigChecker.Fault;
import dev.parley.store.command.Command;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Limits;
import dev.parley.store.data.Texts;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ConfigProposal;
import dev.parley.store.view.ConfigProposals;
import dev.parley.store.view.Reviews;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's part in the agreement on the configuration: reads the proposals that it has applied, judges them and
 * votes. Also ends proposals whose proposer is gone, when this node leads. Has a thread of its own, so that no
 * validator delays apply; a vote that was lost is sent again as long as the proposal is pending. Schemas that take long
 * are checked on a second thread, so that they delay no other vote.
 */
public final class ConfigVoter implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigVoter.class);

    private static final Duration LOOK_EVERY = Duration.ofMillis(500);
    private static final Duration VOTE_TIMEOUT = Duration.ofSeconds(5);

    /** What the proposer itself is given to end its proposal. */
    private static final Duration PROPOSER_PATIENCE = Duration.ofSeconds(10);

    private static final int REASON_CHARS_MAX = 1_000;

    /** Each look checks at most one proposal with more JSON than this, so that small ones do not wait for a series of large ones. */
    private static final long LARGE_BYTES = 64 << 10;

    /** A check of schemas that takes longer than this begins again on the thread for long checks. */
    private static final long QUICK_NANOS_MAX = Duration.ofMillis(100).toNanos();

    private final Replica replica;
    private final String node;
    private final ConfigChecker judge;
    private final LongSupplier nanos;
    private final ConfigNotifier news;
    private final Thread thread;
    private final Set<Long> underWay = ConcurrentHashMap.newKeySet();
    private final Map<Long, Long> giveUpAtNanos = new HashMap<>();
    /** Pending ones that await nothing of this node any more; they need not be read again. */
    private final Set<Long> voted = new HashSet<>();

    /** The proposals that wait for a long check, or are in one. Removing a proposal ends its check. */
    private final Set<Long> inLongCheck = ConcurrentHashMap.newKeySet();

    private final ExecutorService longChecks = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("config-long-checks").factory());

    private volatile boolean closed;
    private int largeInThisLook;

    private ConfigVoter(Replica replica, String node, ConfigChecker judge, LongSupplier nanos, ConfigNotifier news) {
        this.replica = replica;
        this.node = node;
        this.judge = judge;
        this.nanos = nanos;
        this.news = news;
        this.thread = Thread.ofPlatform().daemon().name("config-votes").unstarted(this::run);
    }

    /** @param nanos monotonic */
    public static ConfigVoter start(
            Replica replica, String node, ConfigChecker judge, LongSupplier nanos, ConfigNotifier news) {
        ConfigVoter voting = new ConfigVoter(replica, node, judge, nanos, news);
        voting.thread.start();
        return voting;
    }

    private void run() {
        try (longChecks) {
            voteUntilClosed();
            Thread.interrupted(); // so that closing waits for the long check, which ends at its next pause
        }
    }

    private void voteUntilClosed() {
        while (!closed) {
            try {
                look();
            } catch (Throwable fault) { // a node that cannot vote holds up every change
                LOG.atError().setCause(fault).log("could not validate the pending configuration proposals");
                LockSupport.parkNanos(this, LOOK_EVERY.toNanos());
            }
        }
    }

    private void look() {
        long seen = 0;
        largeInThisLook = 0;
        Optional<StateView> newest = replica.view();
        if (newest.isPresent()) {
            seen = vote(newest.get());
        }
        // Without a quorum, votes fail at once, and looking again at once would spin.
        if (largeInThisLook <= 1 || !replica.status().ready()) {
            replica.awaitChange(Keyspace.PROPOSAL, KeyRange.ALL, seen, LOOK_EVERY);
        }
    }

    /** @return revision of the state that was looked at */
    private long vote(StateView newest) {
        try (StateView view = newest) {
            List<Long> pending = ConfigProposals.pending(view);
            pending.forEach(id -> attend(view, id));
            Set<Long> left = Set.copyOf(pending);
            giveUpAtNanos.keySet().retainAll(left);
            voted.retainAll(left);
            inLongCheck.retainAll(left);
            return view.position().revision();
        }
    }

    private void attend(StateView view, long id) {
        if (underWay.contains(id)) {
            return;
        }
        if (!voted.contains(id) && !inLongCheck.contains(id)) {
            Optional<ConfigProposal> proposal = ConfigProposals.find(view, id).filter(ConfigProposal::isPending);
            if (proposal.isEmpty()) {
                return;
            }
            long patience = Duration.ofMillis(proposal.get().timeoutMillis())
                    .plus(PROPOSER_PATIENCE)
                    .toNanos();
            giveUpAtNanos.putIfAbsent(id, nanos.getAsLong() + patience);
            if (proposal.get().awaits(node)) {
                if (!isLarge(proposal.get()) || ++largeInThisLook == 1) {
                    vote(view, proposal.get());
                }
            } else {
                voted.add(id);
            }
        }
        endWhenAbandoned(id);
    }

    private static boolean isLarge(ConfigProposal proposal) {
        return proposal.changes().stream()
                        .flatMap(change -> change.json().stream())
                        .mapToLong(Bytes::size)
                        .sum()
                > LARGE_BYTES;
    }

    private void vote(StateView view, ConfigProposal proposal) {
        long began = nanos.getAsLong();
        try {
            vote(view, proposal, heldBytes -> {
                if (nanos.getAsLong() - began > QUICK_NANOS_MAX) {
                    throw new CancellationException();
                }
            });
        } catch (CancellationException isLong) {
            long id = proposal.id();
            inLongCheck.add(id);
            longChecks.execute(() -> voteAfterLongCheck(id));
        }
    }

    private void voteAfterLongCheck(long id) {
        try {
            replica.view().ifPresent(newest -> {
                try (StateView view = newest) {
                    ConfigProposals.find(view, id)
                            .filter(ConfigProposal::isPending)
                            .ifPresent(proposal -> vote(view, proposal, heldBytes -> {
                                if (closed || !inLongCheck.contains(id)) {
                                    throw new CancellationException();
                                }
                            }));
                }
            });
        } catch (CancellationException ended) {
            LOG.atDebug().addKeyValue("proposal", id).log("the proposal ended before it was validated");
        } catch (RuntimeException fault) {
            LOG.atError().setCause(fault).log("could not validate a pending configuration proposal");
        } finally {
            inLongCheck.remove(id);
        }
    }

    private void vote(StateView view, ConfigProposal proposal, CheckPacer pacer) {
        // Users without access to secrets can see votes, so only the proposer checks the content of a secret.
        long revision = view.position().revision();
        List<Fault> faults = judge.pacedBy(pacer)
                .faults(
                        view,
                        revision,
                        proposal.changes(),
                        Reviews.schemasOf(view, revision, proposal),
                        layer -> false);
        String reason = faults.stream()
                .map(fault -> fault.path() + ": " + fault.rule())
                .distinct()
                .collect(Collectors.joining(" "));
        var vote = new ConfigCommand.CastVote(proposal.id(), faults.isEmpty(), shortened(reason));
        submit(vote, proposal.id(), () -> news.voted(proposal.id(), node, vote.ack(), vote.reason()));
    }

    private static String shortened(String reason) {
        return reason.length() <= Math.min(REASON_CHARS_MAX, Limits.TEXT_BYTES_MAX / 3)
                ? reason
                : Texts.beginning(reason, REASON_CHARS_MAX) + "…";
    }

    /** Under way until it is known what became of it: the proposal tells whether to send it again. */
    private void submit(Command command, long proposal, Runnable done) {
        if (underWay.add(proposal)) {
            replica.submit(Submission.of(command), VOTE_TIMEOUT, (Result result) -> {
                underWay.remove(proposal);
                if (result instanceof Result.Decided(Outcome.Done counted, long revision)) {
                    done.run();
                }
            });
        }
    }

    private void endWhenAbandoned(long id) {
        if (nanos.getAsLong() - giveUpAtNanos.get(id) >= 0 && replica.status().leader()) {
            submit(new ConfigCommand.AbortProposal(id), id, () -> {});
        }
    }

    /** Returns when no more votes are made. May be called twice. */
    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        try {
            thread.join(Duration.ofSeconds(2));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
