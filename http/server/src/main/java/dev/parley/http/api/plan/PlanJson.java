package dev.parley.http.api.plan;

import com.google.common.collect.Iterables;
import dev.parley.coordination.config.edit.Promotion;
import dev.parley.http.api.config.ReleaseBody;
import dev.parley.http.message.JsonWriter;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Bytes;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Writes the members of a plan that list entries. Values are left out once they would make the plan too large. */
final class PlanJson {
    private static final int SHOWN_BYTES_MAX = 4 << 20;
    private static final int REMAINING_MAX = 1_000;

    private final Planning planning;
    private final JsonWriter json;
    private long shownBytes;

    PlanJson(Planning planning, JsonWriter json) {
        this.planning = planning;
        this.json = json;
    }

    /** The body with which a client carries out the plan. */
    void writeRelease(ReleaseBody release, Optional<Long> restores) {
        json.name("release").object().name("changes").array();
        for (ConfigChange change : release.changes()) {
            json.object().name("path").text(change.path().toString());
            change.json().ifPresentOrElse(value -> json.name("value").value(value), () -> json.name("delete")
                    .bool(true));
            json.end();
        }
        json.endArray();
        release.unchanged().ifPresent(unchanged -> {
            json.name("unchanged").object().name("since").number(unchanged.revision());
            json.name("prefixes").array();
            unchanged.prefixes().forEach(prefix -> json.utf8(prefix.unsafeArray()));
            json.endArray().end();
        });
        restores.ifPresent(revision -> json.name("restores").number(revision));
        json.end();
    }

    void writeEntries(List<ConfigChange> changes) {
        json.name("entries").array();
        for (ConfigChange change : changes) {
            Optional<Bytes> current = planning.current(change.path());
            if (!current.equals(change.json())) {
                beginEntry(change.path().toString(), current, change.json());
                json.end();
            }
        }
        json.endArray();
    }

    /** A promotion is shown by setting, which may be finer than the entries that it changes. */
    void writePromotion(Promotion.Result promotion) {
        json.name("entries").array();
        for (Promotion.Difference promoted : promotion.promoted()) {
            beginEntry(promoted.path(), bytes(promoted.target()), bytes(promoted.source()));
            json.name("name").text(promoted.name());
            if (!promoted.targetLayer().isEmpty() && !promoted.targetLayer().equals(promotion.layer())) {
                json.name("inherited_from").text(promoted.targetLayer());
            }
            json.end();
        }
        json.endArray().name("remaining").array();
        for (Promotion.Remaining remaining : Iterables.limit(promotion.remaining(), REMAINING_MAX)) {
            Promotion.Difference difference = remaining.difference();
            json.object().name("name").text(difference.name()).name("path").text(difference.path());
            json.name("reason")
                    .text(remaining.reason().name().toLowerCase(Locale.ROOT).replace('_', '-'));
            writeValue("source", bytes(difference.source()));
            writeValue("target", bytes(difference.target()));
            json.end();
        }
        json.endArray();
        if (promotion.remaining().size() > REMAINING_MAX) {
            json.name("remaining_omitted").number(promotion.remaining().size() - REMAINING_MAX);
        }
    }

    private void beginEntry(String path, Optional<Bytes> from, Optional<Bytes> to) {
        String type = from.isEmpty() ? "add" : to.isEmpty() ? "delete" : "change";
        json.object().name("type").text(type).name("path").text(path);
        writeValue("from", from);
        writeValue("to", to);
    }

    private void writeValue(String field, Optional<Bytes> value) {
        if (value.isEmpty()) {
            return;
        }
        if (shownBytes + value.get().size() > SHOWN_BYTES_MAX) {
            json.name(field + "_omitted").bool(true);
        } else {
            shownBytes += value.get().size();
            json.name(field).value(value.get());
        }
    }

    private static Optional<Bytes> bytes(JsonNode value) {
        return value.isMissingNode() ? Optional.empty() : Optional.of(Bytes.utf8(value.toString()));
    }
}
