package dev.parley.coordination.config.rollout;

import dev.parley.coordination.config.fleet.InstanceIdentity;
import dev.parley.coordination.config.fleet.RolloutExposure;
import dev.parley.coordination.config.fleet.Sighting;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.UnrepresentableConfig;
import dev.parley.coordination.config.read.LayerAccess;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.store.access.Need;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Limits;
import dev.parley.store.data.MapView;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.rollout.ClientMap;
import dev.parley.store.rollout.ConfigClient;
import dev.parley.store.rollout.PathTrail;
import dev.parley.store.rollout.Target;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.ConfigAck;
import dev.parley.store.view.Rollouts;
import dev.parley.store.view.Rollouts.Said;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Works out the states of an application's instances from their reports, at one revision. One request uses an object of this class. */
public final class InstanceStates {
    public enum State {
        CURRENT,
        BEHIND,
        CANARY,
        REJECTED,
        /** The cluster may have evicted the report of the instance. */
        UNKNOWN,
        GONE
    }

    /** @param reason why the instance has no verdict, rejects its configuration, or did so before it went away */
    public record Status(State state, Optional<String> reason) {}

    /** What the node works out at the revision of the read, and may have cached. */
    public interface Lookups {
        RolloutExposure exposure(InstanceIdentity instance);

        /** @throws UnrepresentableConfig if the layer cannot be merged */
        String digest(MapView seen, Bytes layer, long revision);
    }

    /**
     * What all instances have in common about a layer.
     *
     * @param rolledOut the paths whose versions depend on the client
     * @param lastWrite the newest revision among the other paths
     * @param lastChange the newest revision among all entries and their roll-outs' trails
     * @param size the number of those entries and trails
     */
    private record Layer(
            Bytes prefix,
            Set<PathTrail.Passage> rollouts,
            Set<Key> rolledOut,
            long lastWrite,
            long lastChange,
            long size) {}

    private static final String WITHHELD_REASON = "it rejected its configuration";

    private final Predicate<Need> may;
    private final AckReasons ackReasons;
    private final StateSnapshot read;
    private final Lookups lookups;
    private final String application;
    private final Map<String, Layer> layersByPrefix = new HashMap<>();
    private final Map<List<String>, List<Layer>> layersByProfiles = new HashMap<>();

    public InstanceStates(String user, Predicate<Need> may, StateSnapshot read, Lookups lookups, String application) {
        this.may = may;
        this.ackReasons = new AckReasons(user, may, read.view());
        this.read = read;
        this.lookups = lookups;
        this.application = application;
    }

    public Status of(Sighting sighting) {
        var client = new ConfigClient(sighting.name(), sighting.labels());
        List<Layer> layers = layersByProfiles.computeIfAbsent(sighting.profiles(), this::readableLayers);
        Status own = sighting.known().report().standing() == Sighting.Standing.UNREPORTED
                ? fromAcks(client, layers)
                : fromPoll(sighting, client, layers);
        List<PathTrail.Passage> rollouts =
                layers.stream().flatMap(layer -> layer.rollouts().stream()).toList();
        Optional<String> rejection = own.reason()
                .filter(reason -> own.state() == State.REJECTED)
                .or(() -> rollouts.stream()
                        .flatMap(rollout -> rejection(rollout, client).stream())
                        .findFirst());
        if (sighting.hasGone()) {
            return new Status(State.GONE, rejection);
        }
        if (rejection.isPresent()) {
            return new Status(State.REJECTED, rejection);
        }
        return own.state() == State.CURRENT && !rollouts.isEmpty() && isCanary(sighting, client, layers)
                ? new Status(State.CANARY, rejection)
                : own;
    }

    private Optional<String> rejection(PathTrail.Passage rollout, ConfigClient client) {
        return Rollouts.reader(read.view(), rollout.rollout(), client.name())
                .filter(reader -> reader.said() == Said.REJECTED)
                .flatMap(reader -> Rollouts.find(read.view(), rollout.rollout())
                        .map(found -> RolloutAccess.visibleReason(may, found, reader)));
    }

    private boolean isCanary(Sighting sighting, ConfigClient client, List<Layer> layers) {
        List<String> prefixes =
                layers.stream().map(layer -> layer.prefix().utf8()).toList();
        var instance = new InstanceIdentity(
                client,
                "",
                Target.of(application, sighting.profiles()),
                prefixes,
                sighting.known().scope());
        return !lookups.exposure(instance).delivered().isEmpty();
    }

    private boolean mayReadAll(Sighting sighting, List<Layer> readable) {
        // An instance that reads several applications has layers beyond those of the listed one.
        return OwnLayers.mayRead(may, sighting.known().report().ownLayers())
                && LayerNames.prefixes(List.of(application), sighting.profiles()).stream()
                        .map(Bytes::utf8)
                        .allMatch(prefix -> readable.stream()
                                        .anyMatch(layer -> layer.prefix().equals(prefix))
                                || read.view().count(Keyspace.CONFIG, KeyRange.prefix(prefix), read.revision()) == 0);
    }

    /** An instance that reports in its polls has told its node, so its state does not depend on stored reports. */
    private Status fromPoll(Sighting sighting, ConfigClient client, List<Layer> readable) {
        String reason = sighting.known().report().reason();
        return switch (sighting.known().report().standing()) {
            case REJECTED ->
                new Status(State.REJECTED, Optional.of(mayReadAll(sighting, readable) ? reason : WITHHELD_REASON));
            case BEHIND ->
                new Status(
                        State.BEHIND,
                        Optional.of(reason).filter(text -> !text.isEmpty() && mayReadAll(sighting, readable)));
            case CURRENT, LEFT, UNREPORTED -> {
                // The instance's node may not have got round to sending it the latest change.
                var seen = new ClientMap(read.view(), client, ClientMap.Reader.NOBODY);
                long compared = Math.min(sighting.known().report().revision(), read.revision());
                boolean isBehind = readable.stream().anyMatch(layer -> hasChanged(seen, layer, compared));
                yield new Status(isBehind ? State.BEHIND : State.CURRENT, Optional.empty());
            }
        };
    }

    private Status fromAcks(ConfigClient client, List<Layer> layers) {
        var seen = new ClientMap(read.view(), client, ClientMap.Reader.NOBODY);
        Map<Bytes, ConfigAck> acks = acksOf(client, layers);
        for (Layer layer : layers) {
            ConfigAck ack = acks.get(layer.prefix());
            if (ack != null && !ack.applied() && !hasChanged(seen, layer, ack.revision())) {
                return new Status(
                        State.REJECTED, Optional.of(ackReasons.isVisible(ack) ? ack.reason() : WITHHELD_REASON));
            }
        }
        // An instance reports on every layer that has changed, so its newest report also vouches for the others.
        Optional<Long> newestAck =
                acks.values().stream().map(ConfigAck::revision).max(Long::compare);
        if (newestAck
                .filter(revision -> layers.stream().anyMatch(layer -> hasChanged(seen, layer, revision)))
                .isPresent()) {
            return new Status(State.BEHIND, Optional.empty());
        }
        boolean lacksLatestReport = layers.stream()
                .filter(layer -> layer.size() > 0)
                .max(Comparator.comparingLong(Layer::lastChange))
                .filter(latest -> !acks.containsKey(latest.prefix()))
                .isPresent();
        boolean evicts = SystemKeys.number(read.view(), SystemKeys.CONFIG_ACK_COUNT, 0) >= Limits.CONFIG_ACKS_MAX;
        return new Status(lacksLatestReport && evicts ? State.UNKNOWN : State.CURRENT, Optional.empty());
    }

    /** A reason can quote values, so layers that the caller may not read are left out. */
    private List<Layer> readableLayers(List<String> profiles) {
        return LayerNames.prefixes(List.of(application), profiles).stream()
                .filter(prefix -> may.test(LayerAccess.toRead(prefix)))
                .map(prefix -> layersByPrefix.computeIfAbsent(prefix, absent -> readLayer(Bytes.utf8(prefix))))
                .toList();
    }

    private Layer readLayer(Bytes prefix) {
        KeyRange range = KeyRange.prefix(prefix);
        Set<Key> rolledOut = new HashSet<>();
        var revisions = new LongSummaryStatistics();
        read.scan(Keyspace.CONFIG_TRAIL, range, false, (path, trail) -> {
            revisions.accept(trail.modRevision());
            return rolledOut.add(path);
        });
        long[] lastWrite = {0};
        read.scan(Keyspace.CONFIG, range, false, (path, entry) -> {
            revisions.accept(entry.modRevision());
            if (!rolledOut.contains(path)) {
                lastWrite[0] = Math.max(lastWrite[0], entry.modRevision());
            }
            return true;
        });
        return new Layer(
                prefix,
                Rollouts.passages(read.view(), range, read.revision()),
                rolledOut,
                lastWrite[0],
                revisions.getMax(),
                revisions.getCount());
    }

    private Map<Bytes, ConfigAck> acksOf(ConfigClient client, List<Layer> layers) {
        Map<Bytes, ConfigAck> acks = new HashMap<>();
        read.scan(Keyspace.CONFIG_ACK, ConfigAck.keysOf(client.name()), false, (key, live) -> {
            ConfigAck ack = ConfigAck.of(live);
            layers.stream()
                    .map(Layer::prefix)
                    .filter(prefix -> ack.scope().range().overlaps(KeyRange.prefix(prefix)))
                    .forEach(prefix ->
                            acks.merge(prefix, ack, (one, other) -> one.revision() > other.revision() ? one : other));
            return true;
        });
        return acks;
    }

    /** Compares contents while the history has them, because writing the same value again changes nothing for an instance. */
    private boolean hasChanged(ClientMap seen, Layer layer, long since) {
        long compacted = ClusterState.compactionRevision(read.view());
        // Most layers are untouched: nothing in them is newer than the report, and nothing was deleted.
        if (layer.lastChange() <= since && layer.size() == sizeAt(layer, Math.max(since, compacted))) {
            return false;
        }
        if (!digest(seen, layer, Math.max(since, compacted)).equals(digest(seen, layer, read.revision()))) {
            return true;
        }
        return since < compacted
                && (layer.lastWrite() > since
                        || layer.rolledOut().stream()
                                .flatMap(path -> seen.at(Keyspace.CONFIG, path, read.revision()).stream())
                                .anyMatch(version -> version.modRevision() > since));
    }

    private long sizeAt(Layer layer, long revision) {
        KeyRange range = KeyRange.prefix(layer.prefix());
        return read.view().count(Keyspace.CONFIG, range, revision)
                + read.view().count(Keyspace.CONFIG_TRAIL, range, revision);
    }

    private String digest(ClientMap seen, Layer layer, long revision) {
        try {
            return lookups.digest(seen, layer.prefix(), revision);
        } catch (UnrepresentableConfig unreadable) {
            return ""; // no instance can have read this version of the layer
        }
    }
}
