package dev.parley.coordination.config.fleet;

import com.google.common.collect.Sets;
import dev.parley.coordination.config.fleet.ProgramScope.Reach;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.rollout.ClientMap;
import dev.parley.store.rollout.PathTrail;
import dev.parley.store.rollout.TrialSession;
import dev.parley.store.rollout.TrialStatus;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.ConfigEntry;
import dev.parley.store.view.Rollouts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The running roll-outs that have selected one instance, and how much of each reaches its program. Only a program that gets a changed value
 * has a say in a roll-out.
 *
 * @param trials in the order of their ids
 */
public record RolloutExposure(List<Trial> trials) {
    public static final RolloutExposure NONE = new RolloutExposure(List.of());

    /**
     * @param since the revision at which the roll-out selected the instance
     * @param record what the cluster has stored about the instance's name in this roll-out
     */
    public record Trial(long rollout, long since, Reach reach, Optional<Rollouts.Reader> record) {
        /** A rejection by a client that reports only once is not remembered for it, because such a client keeps its former value itself. */
        public boolean isRejected() {
            return record.filter(reader -> reader.said() == Rollouts.Said.REJECTED
                            && !reader.sessions().isEmpty())
                    .isPresent();
        }
    }

    /** Lets the instances of a fleet share the parts of the work that are the same for all of them. */
    public interface Memo {
        Memo NONE = new Memo() {
            @Override
            public List<PathTrail.Passage> passages(Supplier<List<PathTrail.Passage>> compute) {
                return compute.get();
            }

            @Override
            public Reach reach(long rollout, Set<Long> withheld, Supplier<Reach> compute) {
                return compute.get();
            }
        };

        List<PathTrail.Passage> passages(Supplier<List<PathTrail.Passage>> compute);

        /** @param withheld the other running roll-outs of the layers whose values the instance does not get */
        Reach reach(long rollout, Set<Long> withheld, Supplier<Reach> compute);
    }

    /** @param view the state as a client without a name sees it */
    public static RolloutExposure of(MapView view, long revision, InstanceIdentity instance, Memo memo) {
        if (Rollouts.underWay(view).isEmpty()) {
            return NONE;
        }
        Set<Long> withheld = new TreeSet<>();
        List<Trial> selected = new ArrayList<>();
        for (PathTrail.Passage passage : memo.passages(() -> passages(view, revision, instance.layers()))) {
            long id = passage.rollout();
            Optional<Trial> trial = passage.since(view, instance.client(), revision)
                    .map(since -> new Trial(
                            id,
                            since,
                            Reach.FULL,
                            Rollouts.reader(view, id, instance.client().name())));
            trial.ifPresent(selected::add);
            if (trial.filter(present -> !present.isRejected()).isEmpty()) {
                withheld.add(id);
            }
        }
        // Of two roll-outs that set the same value, only one is found to have no effect, because it is then withheld.
        selected.replaceAll(trial -> {
            long id = trial.rollout();
            if (trial.isRejected() || !Rollouts.hasTargets(view, id)) {
                return trial;
            }
            Set<Long> others = Set.copyOf(withheld);
            Reach reach = memo.reach(
                    id, others, () -> instance.scope().reach(changedNames(view, revision, instance, id, others)));
            if (reach == Reach.NONE) {
                withheld.add(id);
            }
            return new Trial(id, trial.since(), reach, trial.record());
        });
        return new RolloutExposure(selected);
    }

    private static List<PathTrail.Passage> passages(MapView view, long revision, List<String> layers) {
        return layers.stream()
                .flatMap(layer -> Rollouts.passages(view, KeyRange.prefix(Bytes.utf8(layer)), revision).stream())
                .distinct()
                .sorted(Comparator.comparingLong(PathTrail.Passage::rollout))
                .toList();
    }

    /** The names whose values a roll-out changes for the instance. */
    Set<String> changedNames(MapView view, InstanceIdentity instance, long rollout) {
        return changedNames(view, ClusterState.revision(view), instance, rollout, Set.copyOf(withheld()));
    }

    private static Set<String> changedNames(
            MapView view, long revision, InstanceIdentity instance, long rollout, Set<Long> withheld) {
        List<ConfigChange> changes = new ArrayList<>();
        for (String layer : instance.layers()) {
            view.scan(Keyspace.CONFIG_TRAIL, KeyRange.prefix(Bytes.utf8(layer)), revision, false, (path, trail) -> {
                PathTrail.of(trail)
                        .running()
                        .filter(running -> running.passage().rollout() == rollout)
                        .ifPresent(running -> changes.add(
                                new ConfigChange(path, running.entry().map(entry -> ConfigEntry.decode(entry)
                                        .json()))));
                return true;
            });
        }
        var without =
                new ClientMap(view, instance.client(), ClientMap.Reader.NOBODY, Sets.union(withheld, Set.of(rollout)));
        return new ChangedValues(without, revision, changes)
                .in(instance.layers())
                .names();
    }

    /** The roll-outs whose values the program gets, and may therefore reject. */
    public List<Long> delivered() {
        return ids(trial -> trial.reach() != Reach.NONE && !trial.isRejected());
    }

    /** The roll-outs whose values an instance that reports in its polls does not get, although they have selected it. */
    public List<Long> withheld() {
        return ids(trial -> trial.reach() == Reach.NONE || trial.isRejected());
    }

    public List<Long> ids(Predicate<Trial> selected) {
        return trials.isEmpty()
                ? List.of()
                : trials.stream().filter(selected).map(Trial::rollout).toList();
    }

    /**
     * What the node must record after it has responded to the instance.
     *
     * @param sent the status of a session that has just been sent a value
     */
    public Map<Trial, TrialStatus> notes(InstanceIdentity instance, TrialStatus sent) {
        Map<Trial, TrialStatus> notes = new LinkedHashMap<>();
        for (Trial trial : trials) {
            Optional<TrialSession> session = trial.record().flatMap(reader -> reader.session(instance.session()));
            boolean isRecorded = session.filter(known -> known.status() != TrialStatus.HIDDEN
                            && !known.target().isEmpty())
                    .isPresent();
            if (trial.reach() == Reach.FULL && !trial.isRejected() && !isRecorded) {
                notes.put(trial, sent);
            } else if (trial.reach() != Reach.FULL
                    && session.filter(TrialSession::isOpen).isPresent()) {
                notes.put(trial, TrialStatus.HIDDEN);
            }
        }
        return notes;
    }
}
