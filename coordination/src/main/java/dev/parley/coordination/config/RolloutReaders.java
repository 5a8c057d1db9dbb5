package dev.parley.coordination.config;

import dev.parley.store.command.RolloutCommand;
import dev.parley.store.command.RolloutCommand.NoteReaders;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Limits;
import dev.parley.store.data.MemoryBudget;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.rollout.ClientMap;
import dev.parley.store.rollout.ConfigClient;
import dev.parley.store.rollout.TrialStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Writes into the log which clients this node showed a new value, so that a roll-out can tell who has it and who is silent. While one group
 * of names is under way the next one gathers. Any thread.
 */
public final class RolloutReaders implements ClientMap.Reader {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final long RETRY_MILLIS = 1_000;
    private static final int COMMANDS_AT_ONCE_MAX = 64;

    /** What a client takes in {@link #seen} and {@link #waiting}, besides the characters of its name. */
    private static final int CLIENT_BYTES = 144;

    /** Holds the 10,000 clients that a roll-out counts. Forgetting a client is harmless: its next read is recorded again. */
    private static final long SEEN_BYTES_MAX = MemoryBudget.ROLLOUT_READERS.bytes();

    /**
     * What the names of one command have in common.
     *
     * @param target empty for clients that read paths without layers, and below format level 12
     */
    private record Group(
            long rollout, long since, boolean hasSessions, String target, String uses, TrialStatus status) {}

    /** @param session empty for a client that reports only once */
    private record Seen(long rollout, String client, String session, int target, boolean isHidden) {}

    /** The clients of one command. */
    private record Batch(Group group, List<Seen> clients) {}

    private final Replica replica;
    private final Executor later = CompletableFuture.delayedExecutor(RETRY_MILLIS, TimeUnit.MILLISECONDS);
    private final Set<Seen> seen = ConcurrentHashMap.newKeySet();
    private final SequencedMap<Group, Set<Seen>> waiting = new LinkedHashMap<>();
    private final AtomicLong seenBytes = new AtomicLong();
    private boolean sending;

    public RolloutReaders(Replica replica) {
        this.replica = replica;
    }

    @Override
    public void read(long rollout, ConfigClient client, long since) {
        note(rollout, client, "", since, "", "", TrialStatus.OFFERED);
    }

    /** Records that an instance of a target was sent the value, or with {@link TrialStatus#HIDDEN} that the value no longer reaches it. */
    public void note(
            long rollout,
            ConfigClient client,
            String session,
            long since,
            String target,
            String uses,
            TrialStatus status) {
        if (seenBytes.get() >= SEEN_BYTES_MAX) {
            forget();
        }
        boolean isHidden = status == TrialStatus.HIDDEN;
        Seen reader = new Seen(rollout, client.name(), session, Objects.hash(target, uses), isHidden);
        if (seen.add(reader)) {
            seen.remove(new Seen(rollout, client.name(), session, Objects.hash(target, uses), !isHidden));
            var group = new Group(rollout, since, !session.isEmpty(), target, uses, status);
            seenBytes.addAndGet(bytes(group, reader));
            add(group, List.of(reader));
            sendNext();
        }
    }

    private static long bytes(Group group, Seen client) {
        return CLIENT_BYTES
                + client.client().length()
                + client.session().length()
                + group.uses().length();
    }

    /**
     * Clients name themselves as they like, and while nothing can be written, their names must not fill the memory. A client that reads
     * only once is not noted again, so only the roll-outs with the most waiting names lose them.
     */
    private synchronized void forget() {
        seen.clear();
        Map<Long, Long> bytesByRollout = new HashMap<>();
        waiting.forEach((group, clients) ->
                clients.forEach(client -> bytesByRollout.merge(group.rollout(), bytes(group, client), Long::sum)));
        long kept = bytesByRollout.values().stream().mapToLong(Long::longValue).sum();
        while (kept > SEEN_BYTES_MAX / 2) {
            long largest = Collections.max(bytesByRollout.entrySet(), Map.Entry.comparingByValue())
                    .getKey();
            kept -= Objects.requireNonNull(bytesByRollout.remove(largest));
            waiting.keySet().removeIf(group -> group.rollout() == largest);
        }
        seenBytes.set(kept);
    }

    private synchronized void add(Group group, List<Seen> clients) {
        waiting.computeIfAbsent(group, absent -> new LinkedHashSet<>()).addAll(clients);
    }

    /**
     * Takes the commands of one round from the groups in turn. A large fleet must be recorded within a few rounds, because an instance that
     * polls again before that makes a write of its own, and a rejection would queue behind thousands of those writes.
     */
    private synchronized List<Batch> takeRound() {
        List<Batch> round = new ArrayList<>();
        while (!sending && !waiting.isEmpty() && round.size() < COMMANDS_AT_ONCE_MAX) {
            Map.Entry<Group, Set<Seen>> next = waiting.pollFirstEntry();
            List<Seen> clients =
                    next.getValue().stream().limit(Limits.LABELS_MAX).toList();
            clients.forEach(next.getValue()::remove);
            if (!next.getValue().isEmpty()) {
                waiting.putLast(next.getKey(), next.getValue());
            }
            round.add(new Batch(next.getKey(), clients));
        }
        sending |= !round.isEmpty();
        return round;
    }

    private void sendNext() {
        List<Batch> round = takeRound();
        var open = new AtomicInteger(round.size());
        var hasFailed = new AtomicBoolean();
        round.forEach(
                batch -> replica.submit(Submission.of(command(batch.group(), batch.clients())), TIMEOUT, result -> {
                    if (!(result instanceof Result.Decided)) {
                        add(batch.group(), batch.clients());
                        hasFailed.set(true);
                    }
                    if (open.decrementAndGet() > 0) {
                        return;
                    }
                    if (hasFailed.get()) {
                        later.execute(this::done);
                    } else {
                        done();
                    }
                }));
    }

    private static RolloutCommand command(Group group, List<Seen> clients) {
        List<String> names = clients.stream().map(Seen::client).toList();
        List<String> sessions = clients.stream().map(Seen::session).toList();
        if (!group.target().isEmpty()) {
            return new RolloutCommand.NoteInstances(
                    group.rollout(), group.since(), group.target(), group.status(), names, sessions, group.uses());
        }
        return group.hasSessions()
                ? new RolloutCommand.NoteSessions(group.rollout(), group.since(), names, sessions, group.uses())
                : new NoteReaders(group.rollout(), group.since(), names);
    }

    private void done() {
        synchronized (this) {
            sending = false;
        }
        sendNext();
    }
}
