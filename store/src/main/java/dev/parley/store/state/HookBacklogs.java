package dev.parley.store.state;

import dev.parley.store.access.AccessKind;
import dev.parley.store.command.RecordHookResult;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.HolderAccount;
import dev.parley.store.data.Limits;
import dev.parley.store.view.Access;
import dev.parley.store.view.ClusterEvents;
import dev.parley.store.view.ClusterEvents.ClusterEvent;
import dev.parley.store.view.HookBacklog;
import dev.parley.store.view.HookBacklog.Entry;
import dev.parley.store.view.Hooks;
import dev.parley.store.view.Hooks.Hook;
import dev.parley.store.view.Hooks.Missed;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the events that leave the cluster's list for the hooks that have not received them, and counts those that it cannot keep. One
 * command can add thousands of events, so this class collects the changes of a batch and stores them at its {@link #end}. An instance is
 * valid until a hook is saved or deleted. It reads a hook's backlog only when it needs it.
 */
final class HookBacklogs {
    /** The backlog and the losses of one hook. */
    private final class Line {
        private final String id;
        private final Deque<Entry> entries;
        private long weight;
        private boolean isChanged;
        private @Nullable Missed missed;

        Line(String id) {
            HookBacklog stored = HookBacklog.of(run.map(), id);
            this.id = id;
            this.entries = new ArrayDeque<>(stored.entries());
            this.weight = stored.weight();
        }

        void add(Entry entry) {
            entries.addLast(entry);
            weight += entry.weight();
            isChanged = true;
            while (weight > Limits.HOOK_BACKLOG_MAX) {
                evict();
            }
        }

        Entry evict() {
            Entry oldest = entries.removeFirst();
            release(oldest);
            miss(oldest.sequence());
            return oldest;
        }

        void removeIf(Predicate<Entry> isObsolete) {
            for (Iterator<Entry> all = entries.iterator(); all.hasNext(); ) {
                Entry entry = all.next();
                if (isObsolete.test(entry)) {
                    all.remove();
                    release(entry);
                }
            }
        }

        private void release(Entry entry) {
            weight -= entry.weight();
            isChanged = true;
            released.add(entry.sequence());
        }

        void miss(long sequence) {
            count(before -> before.plusClusterEvent(sequence, run.atMillis()));
        }

        void count(UnaryOperator<Missed> change) {
            missed = change.apply(missed == null ? Hooks.missed(run.map(), id) : missed);
        }

        void store() {
            if (isChanged) {
                new HookBacklog(List.copyOf(entries)).store(run.map(), id);
            }
            if (missed != null) {
                missed.store(run.map(), id);
            }
        }
    }

    private final BatchContext run;
    private final SortedMap<String, Line> lines = new TreeMap<>();
    private final Map<String, Long> notified = new HashMap<>();

    /** The events that some backlog has let go of. Another one may still need them. */
    private final Set<Long> released = new TreeSet<>();

    private @Nullable List<Hook> hooks;
    private boolean hasGrown;

    HookBacklogs(BatchContext run) {
        this.run = run;
    }

    /** An event has left the cluster's list. */
    void unlisted(long sequence) {
        boolean isKept = false;
        if (!hooks().isEmpty()) {
            ClusterEvent event = ClusterEvents.find(run.map(), sequence).orElseThrow();
            Entry entry = Entry.of(event);
            for (Hook hook : hooks()) {
                if (notified(hook.id()) >= sequence || !hook.wants(event)) {
                    continue;
                }
                if (Shares.evictsByHolder(run)) {
                    line(hook.id()).add(entry);
                    isKept = true;
                } else {
                    line(hook.id()).miss(sequence);
                }
            }
        }
        hasGrown |= isKept;
        if (!isKept) {
            ClusterEvents.forget(run.map(), sequence);
        }
    }

    /** The hook has received this event, and needs no older one. */
    void delivered(String id, long sequence) {
        Line line = line(id);
        notified.put(id, sequence);
        if (line.entries.stream().noneMatch(entry -> entry.sequence() == sequence)) {
            line.count(missed -> missed.afterLateDelivery(sequence));
        }
        line.removeIf(entry -> entry.sequence() <= sequence);
    }

    void missedNodeEvents(RecordHookResult result) {
        var total = new Missed.NodeTotal(run.node(), result.series(), result.missed());
        line(result.id()).count(missed -> missed.with(total, run.atMillis()));
    }

    /** Forgets the losses of a hook that is saved or deleted, and the events that it no longer wants. */
    void reset(String id, Predicate<ClusterEvent> isWanted) {
        Line line = line(id);
        line.removeIf(entry ->
                !isWanted.test(ClusterEvents.find(run.map(), entry.sequence()).orElseThrow()));
        line.count(missed -> Missed.NONE);
    }

    private List<Hook> hooks() {
        if (hooks == null) {
            hooks = Hooks.all(run.unkept(), run.revision());
        }
        return hooks;
    }

    private long notified(String id) {
        return notified.computeIfAbsent(id, unread -> Hooks.notified(run.map(), id));
    }

    private Line line(String id) {
        return lines.computeIfAbsent(id, Line::new);
    }

    void end() {
        if (hasGrown || !released.isEmpty()) {
            hooks().forEach(hook -> line(hook.id()));
            trim();
        }
        lines.values().forEach(Line::store);
        if (!released.isEmpty()) {
            lines.values().forEach(line -> line.entries.forEach(entry -> released.remove(entry.sequence())));
            released.forEach(sequence -> ClusterEvents.forget(run.map(), sequence));
        }
    }

    /** Takes from the longest backlog of the largest holder, so that a user's noisy hook does not cost the same user an alert either. */
    private void trim() {
        long max = CountedLimit.HOOK_BACKLOG.max();
        if (lines.values().stream().mapToLong(line -> line.weight).sum() <= max) {
            return;
        }
        var account = new HolderAccount();
        Map<String, List<Line>> byOwner = lines.values().stream()
                .collect(Collectors.groupingBy(line ->
                        Access.ownerOf(run.map(), AccessKind.HOOK, line.id).orElse("")));
        byOwner.forEach((owner, own) -> own.forEach(line -> account.add(owner, line.weight)));
        while (account.total() > max) {
            String owner = account.largest().orElseThrow().user();
            Line longest = Collections.max(
                    byOwner.getOrDefault(owner, List.of()), Comparator.comparingLong(line -> line.weight));
            account.add(owner, -longest.evict().weight());
        }
    }
}
