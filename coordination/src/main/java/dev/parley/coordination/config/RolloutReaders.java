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
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Writes into the log which clients this node showed a new value, so that a roll-out can tell who has it and who is silent. While one group
 * of names is under way the next one gathers. Any thread.
 */
public final class RolloutReaders implements ClientMap.Reader {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final long RETRY_MILLIS = 1_000;

    /** What a client takes in {@link #seen} and {@link #waiting}, besides the characters of its name. */
    private static final int CLIENT_BYTES = 144;

    /** Holds the 10,000 clients that a roll-out counts. Forgetting a client is harmless: its next read is recorded again. */
    private static final long SEEN_BYTES_MAX = MemoryBudget.ROLLOUT_READERS.bytes();

    /** @param session empty for a client that reports only once */
    private record Seen(long rollout, String client, String session) {}

    /** What the names of one command have in common. */
    private record Group(long rollout, long since, boolean hasSessions) {}

    private final Replica replica;
    private final Executor later = CompletableFuture.delayedExecutor(RETRY_MILLIS, TimeUnit.MILLISECONDS);
    private final Set<Seen> seen = ConcurrentHashMap.newKeySet();
    private final Map<Group, Set<Seen>> waiting = new LinkedHashMap<>();
    private final AtomicLong seenBytes = new AtomicLong();
    private boolean sending;

    public RolloutReaders(Replica replica) {
        this.replica = replica;
    }

    @Override
    public void read(long rollout, ConfigClient client, long since) {
        read(rollout, client, "", since);
    }

    /** @param session empty for a client that reports only once */
    public void read(long rollout, ConfigClient client, String session, long since) {
        if (seenBytes.get() >= SEEN_BYTES_MAX) {
            forget();
        }
        Seen reader = new Seen(rollout, client.name(), session);
        if (seen.add(reader)) {
            seenBytes.addAndGet(CLIENT_BYTES + client.name().length() + session.length());
            add(new Group(rollout, since, !session.isEmpty()), List.of(reader));
            sendNext();
        }
    }

    /** Clients name themselves as they like, and while nothing can be written, their names must not fill the memory. */
    private synchronized void forget() {
        seen.clear();
        seenBytes.set(0);
        waiting.clear();
    }

    private synchronized void add(Group group, List<Seen> clients) {
        waiting.computeIfAbsent(group, absent -> new HashSet<>()).addAll(clients);
    }

    private void sendNext() {
        Group group;
        List<Seen> clients;
        synchronized (this) {
            if (sending || waiting.isEmpty()) {
                return;
            }
            sending = true;
            Map.Entry<Group, Set<Seen>> next = waiting.entrySet().iterator().next();
            group = next.getKey();
            Set<Seen> all = next.getValue();
            clients = all.stream().limit(Limits.LABELS_MAX).toList();
            clients.forEach(all::remove);
            if (all.isEmpty()) {
                waiting.remove(group);
            }
        }
        List<String> names = clients.stream().map(Seen::client).toList();
        RolloutCommand note = group.hasSessions()
                ? new RolloutCommand.NoteSessions(
                        group.rollout(),
                        group.since(),
                        names,
                        clients.stream().map(Seen::session).toList())
                : new NoteReaders(group.rollout(), group.since(), names);
        replica.submit(Submission.of(note), TIMEOUT, result -> sent(result, group, clients));
    }

    private void sent(Result result, Group group, List<Seen> clients) {
        if (result instanceof Result.Decided) {
            done();
        } else {
            add(group, clients);
            later.execute(this::done);
        }
    }

    private void done() {
        synchronized (this) {
            sending = false;
        }
        sendNext();
    }
}
