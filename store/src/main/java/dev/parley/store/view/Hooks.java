package dev.parley.store.view;

import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.HookCommand;
import dev.parley.store.command.HookOptions;
import dev.parley.store.command.HookScope;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Limits;
import dev.parley.store.data.MapView;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.data.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/** Who is told of events by HTTP, read from any view. */
public final class Hooks {
    /**
     * The internal field of a cluster event that lists the limited hooks whose scope the event touches. The state machine decides this,
     * because the event keeps only the first few of its paths.
     */
    public static final String IN_SCOPE_FIELD = "hooks_in_scope";

    private Hooks() {}

    /**
     * @param event names separated by commas, or {@code *}, which includes {@link HookCommand#CONFIG_CHANGED} only in a limited scope
     * @param url of the receiver; without its path and query if the options have the sealed URL
     * @param priority higher ones are told first
     * @param created revision that made it
     * @param revision that changed it last
     */
    public record Hook(
            String id,
            String event,
            String url,
            int priority,
            HookScope scope,
            HookOptions options,
            long created,
            long revision) {
        public List<String> events() {
            return List.of(event.split(",", -1));
        }

        public boolean wants(String eventName) {
            if (!event.equals("*")) {
                return events().contains(eventName);
            }
            return scope.isLimited() ? HookScope.appliesTo(eventName) : !eventName.equals(HookCommand.CONFIG_CHANGED);
        }

        public boolean wants(ClusterEvents.ClusterEvent candidate) {
            return wants(candidate.name()) && (!scope.isLimited() || isListedIn(candidate));
        }

        private boolean isListedIn(ClusterEvents.ClusterEvent candidate) {
            return candidate.data().stream()
                    .filter(field -> field.name().equals(IN_SCOPE_FIELD))
                    .anyMatch(field -> List.of(field.value().split(" ", -1)).contains(id));
        }
    }

    /**
     * How the last call of a hook ended.
     *
     * @param node that made the call
     * @param error empty if the receiver accepted the event
     */
    public record LastResult(long atMillis, String node, String event, String error) {
        public Bytes encode() {
            return new BinaryWriter(128)
                    .i64(atMillis)
                    .text(node)
                    .text(event)
                    .text(error)
                    .toBytes();
        }
    }

    /**
     * The events that were dropped before a hook received them, since the hook was last saved.
     *
     * @param atMillis agreed time of the latest loss
     * @param firstSequence of the cluster events among them; 0, as is {@code lastSequence}, if all were events of nodes
     * @param nodeTotals what each node has reported last, oldest first
     */
    public record Missed(long count, long atMillis, long firstSequence, long lastSequence, List<NodeTotal> nodeTotals) {
        public static final Missed NONE = new Missed(0, 0, 0, 0, List.of());

        /** See {@link dev.parley.store.command.RecordHookResult}. */
        public record NodeTotal(String node, long series, int events) {}

        public Missed plusClusterEvent(long sequence, long nowMillis) {
            long first = firstSequence == 0 ? sequence : Math.min(firstSequence, sequence);
            return new Missed(count + 1, nowMillis, first, Math.max(lastSequence, sequence), nodeTotals);
        }

        /** Adds the events that the node has not reported before. */
        public Missed with(NodeTotal total, long nowMillis) {
            int counted = nodeTotals.stream()
                    .filter(former -> former.node().equals(total.node()) && former.series() == total.series())
                    .mapToInt(NodeTotal::events)
                    .sum();
            if (total.events() <= counted) {
                return this;
            }
            List<NodeTotal> totals = new ArrayList<>(nodeTotals);
            totals.removeIf(former -> former.node().equals(total.node()));
            totals.add(total);
            if (totals.size() > Limits.MEMBERS_MAX) {
                totals.removeFirst();
            }
            return new Missed(
                    count + total.events() - counted, nowMillis, firstSequence, lastSequence, List.copyOf(totals));
        }

        /** The leader has the event that it is delivering in memory, so that event can arrive after it was counted. */
        public Missed afterLateDelivery(long sequence) {
            boolean wasCounted = count > 0 && firstSequence <= sequence && sequence <= lastSequence;
            return wasCounted ? new Missed(count - 1, atMillis, firstSequence, lastSequence, nodeTotals) : this;
        }

        public void store(StateMap map, String id) {
            if (count > 0) {
                BinaryWriter out = new BinaryWriter(64)
                        .i64(count)
                        .i64(atMillis)
                        .i64(firstSequence)
                        .i64(lastSequence)
                        .i32(nodeTotals.size());
                nodeTotals.forEach(
                        total -> out.text(total.node()).i64(total.series()).i32(total.events()));
                map.putCell(SystemKeys.hookMissed(id), out.toBytes());
            } else if (map.cell(SystemKeys.hookMissed(id)).isPresent()) {
                map.removeCell(SystemKeys.hookMissed(id));
            }
        }
    }

    public static Missed missed(MapView view, String id) {
        return view.cell(SystemKeys.hookMissed(id))
                .map(BinaryReader::new)
                .map(in -> new Missed(
                        in.i64(),
                        in.i64(),
                        in.i64(),
                        in.i64(),
                        in.list(Limits.MEMBERS_MAX, () -> new Missed.NodeTotal(in.text(), in.i64(), in.i32()))))
                .orElse(Missed.NONE);
    }

    /** The oldest cluster event after the given sequence that the hook wants, from its backlog or from the cluster's list. */
    public static Optional<ClusterEvents.ClusterEvent> nextEvent(MapView view, Hook hook, long after) {
        long first = ClusterEvents.first(view);
        List<HookBacklog.Entry> backlog =
                after + 1 < first ? HookBacklog.of(view, hook.id()).entries() : List.of();
        return LongStream.concat(
                        backlog.stream().mapToLong(HookBacklog.Entry::sequence).filter(sequence -> sequence > after),
                        LongStream.range(Math.max(after + 1, first), ClusterEvents.next(view)))
                .boxed()
                .flatMap(sequence -> ClusterEvents.find(view, sequence).stream())
                .filter(hook::wants)
                .findFirst();
    }

    /** Empty if the hook has not been called since it was saved. */
    public static Optional<LastResult> lastResult(MapView view, String id) {
        return view.cell(SystemKeys.hookResult(id))
                .map(BinaryReader::new)
                .map(in -> new LastResult(in.i64(), in.text(), in.text(), in.text()));
    }

    /** All of them, in the order of their ids; at most {@link CountedLimit#HOOKS}. */
    public static List<Hook> all(MapView view, long revision) {
        if (count(view) == 0) {
            return List.of();
        }
        List<Hook> hooks = new ArrayList<>();
        view.scan(Keyspace.HOOK, KeyRange.ALL, revision, false, (key, live) -> hooks.add(decode(key.toString(), live)));
        return List.copyOf(hooks);
    }

    public static Optional<Hook> find(MapView view, String id, long revision) {
        return view.liveAt(Keyspace.HOOK, Key.of(id), revision).map(live -> decode(id, live));
    }

    /** Why a hook is not notified: it is told what the user may read who made it or changed it last. Empty when it is notified. */
    public static Optional<String> silence(MapView view, String id, long revision) {
        if (Access.state(view).mode() != Access.Mode.ENFORCE) {
            return Optional.empty();
        }
        String user = Access.ownerOf(view, AccessKind.HOOK, id).orElse("");
        return Access.rights(view, user, revision)
                .missing(Need.ofCluster(Verb.READ))
                .map(missing -> user.isEmpty()
                        ? "The hook has no owner. Save the hook again to become its owner."
                        : "The user " + user + " lacks the permission: " + missing + ".");
    }

    /** The hook needs no notification of cluster events up to this sequence. */
    public static long notified(MapView view, String id) {
        return SystemKeys.number(view, SystemKeys.hookNotified(id), 0);
    }

    public static long count(MapView view) {
        return SystemKeys.number(view, SystemKeys.HOOK_COUNT, 0);
    }

    public static Bytes encode(HookCommand.Save put) {
        BinaryWriter out =
                new BinaryWriter(128).text(put.event()).text(put.url()).i32(put.priority());
        boolean hasOptions = !put.options().equals(HookOptions.DEFAULT);
        if (put.scope().isLimited() || hasOptions) {
            put.scope().writeTo(out);
        }
        if (hasOptions) {
            put.options().writeTo(out);
        }
        return out.toBytes();
    }

    private static Hook decode(String id, Version.Live live) {
        BinaryReader in = new BinaryReader(live.value());
        return new Hook(
                id,
                in.text(),
                in.text(),
                in.i32(),
                in.isAtEnd() ? HookScope.UNLIMITED : HookScope.read(in),
                in.isAtEnd() ? HookOptions.DEFAULT : HookOptions.read(in),
                live.createRevision(),
                live.modRevision());
    }
}
