package dev.parley.coordination.config.change;

import com.google.common.collect.Iterables;
import dev.parley.coordination.config.fleet.InstanceDirectory;
import dev.parley.coordination.config.fleet.LiveInstances;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.ProfileEffect;
import dev.parley.coordination.config.layer.ValueChange;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.coordination.json.MalformedJson;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Texts;
import dev.parley.store.rollout.Target;
import dev.parley.store.view.ApplicationSchemas;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The targets that a change would give other values outside of any roll-out. The lists are bounded.
 *
 * @param omitted how many targets are left out because of a permission or a limit
 * @param areInstancesUnknown whether targets may be missing because a node could not be asked for its instances
 */
public record ChangeEffect(List<Affected> affected, int unaffected, int omitted, boolean areInstancesUnknown) {
    private static final int PROFILES_MAX = 20_000;
    private static final int TEXTS_PER_LIST_MAX = 20;
    private static final int TEXT_CHARS_MAX = 500;
    private static final int CHARS_MAX = 2 << 20;
    private static final int VALUES_PER_PROFILE_MAX = 1_000;
    private static final int VALUE_BYTES_MAX = 16 << 10;
    private static final int ALL_VALUES_BYTES_MAX = 2 << 20;
    private static final int VALUE_OVERHEAD_BYTES = 64;

    /** @param values empty unless they were asked for */
    public record Affected(
            Target target,
            long differences,
            List<String> added,
            List<String> changed,
            List<String> removed,
            List<String> problems,
            List<String> warnings,
            Optional<List<Value>> values) {}

    public record Value(String name, ShownValue before, ShownValue after) {}

    public static ChangeEffect of(
            ProposedLayers layers,
            StateSnapshot read,
            List<ConfigChange> changes,
            InstanceDirectory directory,
            boolean withValues) {
        LiveInstances readers = ApplicationSchemas.touchedBy(changes).isEmpty()
                ? new LiveInstances(Map.of(), true)
                : directory.recentReaders(read.view());
        var tally = new Tally(layers, withValues);
        ProposedLayers.targetsOf(read, changes).all(readers).forEach(tally::add);
        return new ChangeEffect(
                tally.listed,
                tally.unaffected,
                tally.omitted,
                !readers.isCompleteFor(read.view(), read.revision(), changes));
    }

    private static final class Tally {
        private final ProposedLayers layers;
        private final boolean withValues;
        private final List<Affected> listed = new ArrayList<>();
        private long valueBytes;
        private long chars;
        private int unaffected;
        private int omitted;

        Tally(ProposedLayers layers, boolean withValues) {
            this.layers = layers;
            this.withValues = withValues;
        }

        void add(Target affected) {
            if (listed.size() == PROFILES_MAX
                    || chars > CHARS_MAX
                    || !layers.missingPermissions(LayerNames.prefixes(affected)).isEmpty()
                    || !layers.mayList(affected.application())) {
                omitted++;
                return;
            }
            ProfileEffect effect;
            try {
                effect = layers.effectOn(affected);
            } catch (RefusedChange | MalformedJson outOfTimeOrMemory) {
                // The effect is only advice, so a valid change must not fail because of it.
                omitted++;
                return;
            }
            if (effect.isEmpty()) {
                unaffected++;
                return;
            }

            listed.add(new Affected(
                    affected,
                    effect.differences(),
                    bounded(effect.added()),
                    bounded(effect.changed()),
                    bounded(effect.removed()),
                    bounded(effect.problems()),
                    bounded(effect.warnings()),
                    withValues ? Optional.of(values(effect.values())) : Optional.empty()));
        }

        /** The values have a limit of their own, so that large values do not shorten the list of affected profiles. */
        private List<Value> values(List<ValueChange> changes) {
            List<Value> values = new ArrayList<>();
            for (ValueChange change : Iterables.limit(changes, VALUES_PER_PROFILE_MAX)) {
                if (valueBytes > ALL_VALUES_BYTES_MAX) {
                    break;
                }
                valueBytes += change.name().length() + VALUE_OVERHEAD_BYTES;
                values.add(new Value(change.name(), shown(change.before()), shown(change.after())));
            }
            return values;
        }

        private ShownValue shown(@Nullable Bytes value) {
            if (value == null) {
                return new ShownValue.Absent();
            }
            if (value.size() > VALUE_BYTES_MAX) {
                return new ShownValue.Omitted();
            }
            valueBytes += value.size();
            return new ShownValue.Present(value);
        }

        private List<String> bounded(List<String> texts) {
            List<String> kept = texts.stream()
                    .limit(TEXTS_PER_LIST_MAX)
                    .map(text -> Texts.shortened(text, TEXT_CHARS_MAX))
                    .toList();
            chars += kept.stream().mapToLong(String::length).sum();
            return kept;
        }
    }
}
