package dev.parley.store.view;

import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.HookCommand;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Limits;
import dev.parley.store.data.MapView;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.data.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Who is told of events by HTTP, read from any view. */
public final class Hooks {
    private Hooks() {}

    /**
     * @param event its name; {@code *} is every one except {@link HookCommand#CONFIG_CHANGED}
     * @param url that gets it
     * @param priority higher ones are told first
     * @param created revision that made it
     * @param revision that changed it last
     */
    public record Hook(String id, String event, String url, int priority, long created, long revision) {
        public boolean wants(String eventName) {
            return event.equals(eventName) || event.equals("*") && !eventName.equals(HookCommand.CONFIG_CHANGED);
        }
    }

    /** All of them, in the order of their ids; at most {@link Limits#HOOKS_MAX}. */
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
                        ? "The hook belongs to no user. Put it again."
                        : "The user " + user + " lacks the right: " + missing + ".");
    }

    /** The hook needs no notification of cluster events up to this sequence. */
    public static long notified(MapView view, String id) {
        return SystemKeys.number(view, SystemKeys.hookNotified(id), 0);
    }

    public static long count(MapView view) {
        return SystemKeys.number(view, SystemKeys.HOOK_COUNT, 0);
    }

    public static Bytes encode(HookCommand.PutHook put) {
        return new BinaryWriter(128)
                .text(put.event())
                .text(put.url())
                .i32(put.priority())
                .toBytes();
    }

    private static Hook decode(String id, Version.Live live) {
        BinaryReader in = new BinaryReader(live.value());
        return new Hook(id, in.text(), in.text(), in.i32(), live.createRevision(), live.modRevision());
    }
}
