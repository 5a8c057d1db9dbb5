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
import dev.parley.store.data.MapView;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.data.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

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
