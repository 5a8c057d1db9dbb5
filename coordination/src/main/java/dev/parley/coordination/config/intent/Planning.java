package dev.parley.coordination.config.intent;

import dev.parley.coordination.config.change.ChangeContext;
import dev.parley.coordination.config.change.ProposedLayers;
import dev.parley.coordination.config.change.RefusedChange;
import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.KeyOrder;
import dev.parley.coordination.config.read.HistoryRedactor;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LayerPath;
import dev.parley.store.data.TypedPrefix;
import dev.parley.store.data.Version;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.ConfigEntry;
import dev.parley.store.view.Rollouts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The snapshot from which one request computes its changes, and what the caller may do with it.
 *
 * @param resealed the sealed texts that this request has made
 */
record Planning(ChangeContext context, StateSnapshot read, Map<SecretCopies.Copy, String> resealed) {
    Planning(ChangeContext context, StateSnapshot read) {
        this(context, read, new HashMap<>());
    }

    boolean mayRead(Key path) {
        return context.mayRead(path);
    }

    static Need toRead(String prefix) {
        return Need.of(Verb.READ, AccessKind.CONFIG, range(prefix));
    }

    static KeyRange range(String prefix) {
        return KeyRange.prefix(Bytes.utf8(prefix));
    }

    /** Whether all nodes serve the {@link KeyOrder} of a layer, so that one may be stored. */
    boolean keepsOrders() {
        return ClusterState.formatLevel(read.view()) >= EntryCodec.LEVEL_OF_INTENDED_CONFIG;
    }

    /** A user who may write only a part of a layer can still add values there, although not their order. */
    boolean mayWriteOnlyValues(String prefix, Collection<String> entries) {
        Predicate<String> mayWrite =
                entry -> Key.ruleBrokenBy(Bytes.utf8(prefix + entry)).isEmpty()
                        && context.may(Need.of(Verb.WRITE, AccessKind.CONFIG, Key.of(prefix + entry)));
        return !mayWrite.test(KeyOrder.ENTRY) && entries.stream().anyMatch(mayWrite);
    }

    /** A roll-out that adds a key also changes the layer's order, which must not hold up the changes of other values. */
    boolean isOrderInRollout(String prefix) {
        return !Rollouts.passages(read.view(), range(prefix + KeyOrder.ENTRY), read.revision())
                .isEmpty();
    }

    /** Whether these values change without the layer's order. An order alone is refused instead, because the change would have no effect. */
    boolean leavesOrder(ConfigLayer layer, List<ConfigChange> values) {
        List<String> written =
                values.stream().map(change -> layer.entryOf(change.path())).toList();
        return mayWriteOnlyValues(layer.prefix(), written) || (!written.isEmpty() && isOrderInRollout(layer.prefix()));
    }

    ProposedLayers storedLayers() {
        return new ProposedLayers(read, context, List.of(), () -> false);
    }

    /**
     * Reads a layer whatever the caller's permissions are, and charges it to the request's memory.
     *
     * @throws UnrepresentableConfig if the layer is too large to be read
     */
    ConfigLayer layer(String prefix) {
        ConfigLayer layer = storedLayers().stored(prefix);
        context.reserve(ProposedLayers.heapToMerge(List.of(layer)));
        return layer;
    }

    Optional<Bytes> current(Key path) {
        return valueAt(read, path);
    }

    static Optional<Bytes> valueAt(StateSnapshot snapshot, Key path) {
        return snapshot.get(Keyspace.CONFIG, path)
                .map(live -> ConfigEntry.of(live).json());
    }

    boolean isEmpty(String prefix) {
        List<Key> first = new ArrayList<>(1);
        read.scan(
                Keyspace.CONFIG, range(prefix), false, (path, live) -> LayerPath.isKeyOrder(path) || !first.add(path));
        return first.isEmpty();
    }

    /**
     * Refuses to revert a prefix that {@linkplain TypedPrefix#slip selects other paths than were meant}.
     *
     * @param field where the request has the prefix
     * @param paths those that the request selects, all of which the caller may read
     */
    void requireMeant(TypedPrefix prefix, String field, Collection<String> paths) {
        List<String> names = new ArrayList<>(paths);
        if (context.may(toRead(prefix.folder())) && !isEmpty(prefix.folder())) {
            names.add(prefix.folder());
        }
        prefix.slip(names).ifPresent(slip -> {
            throw RefusedChange.field(
                    field,
                    "The prefix " + slip + ". To take it as typed, add \"literal\":true, or --literal to a command.");
        });
    }

    /**
     * The change that gives a path the value that it has in an earlier snapshot.
     *
     * @throws RefusedChange if that value is withheld from the caller, because restoring it would reveal it
     */
    ConfigChange restoration(StateSnapshot past, Key path, HistoryRedactor redactor) {
        Optional<Version.Live> then = past.get(Keyspace.CONFIG, path);
        if (then.filter(live -> !redactor.redact(read.view(), path, live).equals(live))
                .isPresent()) {
            LayerPath.split(path)
                    .map(LayerPath::layer)
                    .map(HistoryRedactor::toOpen)
                    .ifPresent(context::require);
        }
        return new ConfigChange(path, then.map(live -> ConfigEntry.of(live).json()));
    }

    /** The changes that alter a value, with that value as it is now. An order that only follows added and deleted values is left out. */
    List<IntentPlan.EntryChange> differences(List<ConfigChange> changes) {
        var budget = new ValueBudget();
        List<IntentPlan.EntryChange> entries = new ArrayList<>();
        for (ConfigChange change : changes) {
            Optional<Bytes> current = current(change.path());
            boolean onlyFollows = changes.size() > 1
                    && LayerPath.isKeyOrder(change.path())
                    && !KeyOrder.movesNames(current, change.json());
            if (!current.equals(change.json()) && !onlyFollows) {
                entries.add(
                        new IntentPlan.EntryChange(change.path(), budget.show(current), budget.show(change.json())));
            }
        }
        return entries;
    }
}
