package dev.parley.http.api.config;

import com.google.common.collect.Iterables;
import dev.parley.http.appconfig.ProfileEffect;
import dev.parley.http.appconfig.ValueChange;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Problem;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Texts;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes the member {@code effect} of a plan or a dry run: the profiles of applications that would get other values outside of any roll-out. */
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

    public void write(List<ConfigChange> changes) {
        json.name("effect").object().name("affected").array();
        layers.affectedProfiles(changes).forEach(this::add);
        json.endArray()
                .name("unaffected")
                .number(unaffected)
                .name("omitted")
                .number(omitted)
                .end();
    }

    private void add(ProposedLayers.ServiceProfile affected) {
        if (listed == PROFILES_MAX
                || chars > CHARS_MAX
                || !layers.missingPermissions(affected.prefixes()).isEmpty()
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
                .text(affected.profile())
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
