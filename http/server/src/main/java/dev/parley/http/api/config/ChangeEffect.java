package dev.parley.http.api.config;

import com.google.common.collect.Iterables;
import dev.parley.coordination.config.fleet.LiveInstances;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.ProfileEffect;
import dev.parley.coordination.config.layer.ValueChange;
import dev.parley.http.api.instance.FleetDirectory;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Problem;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Texts;
import dev.parley.store.rollout.Target;
import dev.parley.store.view.ApplicationSchemas;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes the member {@code effect} of a plan or a dry run: the targets that would get other values outside of any roll-out. */
public final class ChangeEffect {
    /** Values are listed only on request, because pipelines print the effect into their logs. */
    public static final String VALUES = "values";

    private static final int PROFILES_MAX = 20_000;
    private static final int TEXTS_PER_LIST_MAX = 20;
    private static final int TEXT_CHARS_MAX = 500;
    private static final int CHARS_MAX = 2 << 20;
    private static final int VALUES_PER_PROFILE_MAX = 1_000;
    private static final int VALUE_BYTES_MAX = 16 << 10;
    private static final int ALL_VALUES_BYTES_MAX = 2 << 20;
    private static final int VALUE_OVERHEAD_BYTES = 64;

    private final ProposedLayers layers;
    private final JsonWriter json;
    private final boolean withValues;
    private long valueBytes;
    private int listed;
    private long chars;
    private int unaffected;
    private int omitted;

    public ChangeEffect(ProposedLayers layers, JsonWriter json, boolean withValues) {
        this.layers = layers;
        this.json = json;
        this.withValues = withValues;
    }

    public void write(OpenRead read, List<ConfigChange> changes, FleetDirectory directory) {
        LiveInstances readers = ApplicationSchemas.touchedBy(changes).isEmpty()
                ? new LiveInstances(Map.of(), true)
                : directory.recentReaders(read.view());
        json.name("effect").object().name("affected").array();
        ProposedLayers.targetsOf(read, changes).all(readers).forEach(this::add);
        json.endArray().name("unaffected").number(unaffected).name("omitted").number(omitted);
        if (!readers.isCompleteFor(read.view(), read.revision(), changes)) {
            json.name("instances_unknown").bool(true);
        }
        json.end();
    }

    private void add(Target affected) {
        if (listed == PROFILES_MAX
                || chars > CHARS_MAX
                || !layers.missingPermissions(LayerNames.prefixes(affected)).isEmpty()
                || !layers.mayList(affected.application())) {
            omitted++;
            return;
        }
        ProfileEffect effect;
        try {
            effect = layers.effectOn(affected);
        } catch (Problem outOfTimeOrMemory) {
            // The effect is only advice, so a valid change must not fail because of it.
            omitted++;
            return;
        }
        if (effect.isEmpty()) {
            unaffected++;
            return;
        }
        listed++;
        json.object()
                .name("application")
                .text(affected.application())
                .name("profile")
                .text(String.join(",", affected.profiles()))
                .name("differences")
                .number(effect.differences());
        writeTexts("added", effect.added());
        writeTexts("changed", effect.changed());
        writeTexts("removed", effect.removed());
        writeTexts("problems", effect.problems());
        writeTexts("warnings", effect.warnings());
        if (withValues) {
            writeValues(effect.values());
        }
        json.end();
    }

    /** The values have a limit of their own, so that large values do not shorten the list of affected profiles. */
    private void writeValues(List<ValueChange> values) {
        json.name(VALUES).array();
        for (ValueChange value : Iterables.limit(values, VALUES_PER_PROFILE_MAX)) {
            if (valueBytes > ALL_VALUES_BYTES_MAX) {
                break;
            }
            valueBytes += value.name().length() + VALUE_OVERHEAD_BYTES;
            json.object().name("name").text(value.name());
            writeValue("from", value.before());
            writeValue("to", value.after());
            json.end();
        }
        json.endArray();
    }

    private void writeValue(String field, @Nullable Bytes value) {
        if (value == null) {
            return;
        }
        if (value.size() > VALUE_BYTES_MAX) {
            json.name(field + "_omitted").bool(true);
        } else {
            valueBytes += value.size();
            json.name(field).json(value.unsafeArray());
        }
    }

    private void writeTexts(String name, List<String> texts) {
        json.name(name).array();
        texts.stream()
                .limit(TEXTS_PER_LIST_MAX)
                .map(text -> Texts.shortened(text, TEXT_CHARS_MAX))
                .forEach(text -> {
                    chars += text.length();
                    json.text(text);
                });
        json.endArray();
    }
}
