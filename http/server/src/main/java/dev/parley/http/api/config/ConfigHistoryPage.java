package dev.parley.http.api.config;

import dev.parley.coordination.config.read.HistoryRedactor;
import dev.parley.coordination.config.rollout.RolloutAccess;
import dev.parley.http.api.answer.ConfigJson;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadableFilter;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Times;
import dev.parley.store.config.ConfigHistoryItem;
import dev.parley.store.config.ReplacedValues;
import dev.parley.store.config.ReplacedValues.Replaced;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Version;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ConfigEntry;
import dev.parley.store.view.Rollout;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Writes one page of the configuration's history as JSON. A page never splits a revision. */
final class ConfigHistoryPage {
    private static final int BYTES_MAX = 4 << 20;

    /** The size of a release limits its new values, but one that deletes can replace any amount. Beyond this, old values are omitted. */
    private static final int BYTES_WITH_OLD_VALUES_MAX = 2 * BYTES_MAX;

    private static final Set<Rollout.State> REVERTED = Set.of(Rollout.State.STOPPED, Rollout.State.ABORTED);

    private record Reason(long rollout, String text) {}

    private final JsonWriter json = new JsonWriter(4 << 10);
    private final StateView state;
    private final ReadableFilter filter;
    private final HistoryRedactor redactor;
    private final long limit;
    private final Map<Reason, String> visibleReasons = new HashMap<>();
    private int written;

    /** The {@code before} of the next page; 0 if there is none. */
    private long next;

    ConfigHistoryPage(OpenRead read, ReadableFilter filter, HistoryRedactor redactor, long limit) {
        this.state = read.view();
        this.filter = filter;
        this.redactor = redactor;
        this.limit = limit;
        json.object().name("revision").number(read.revision()).name("items").array();
    }

    /** Adds the items of one revision. Returns false if the page is full, in which case the next page begins with them. */
    boolean add(List<ConfigHistoryItem> revision) {
        List<ConfigHistoryItem> items =
                revision.stream().filter(item -> filter.includes(item.path())).toList();
        if (items.isEmpty()) {
            return true;
        }
        if (written > 0 && written + items.size() > limit || json.size() >= BYTES_MAX) {
            continueAt(items.getFirst().revision());
            return false;
        }
        for (ConfigHistoryItem item : items) {
            json.object().name("revision").number(item.revision());
            json.name("path").utf8(item.path().bytes().unsafeArray());
            switch (item) {
                case ConfigHistoryItem.Write write -> write(write);
                case ConfigHistoryItem.RolloutStep step -> write(step);
            }
            writeOldValues(item);
            item.clearance().ifPresent(clearance -> ConfigJson.clearance(json, clearance));
            json.end();
        }
        written += items.size();
        return true;
    }

    private void write(ConfigHistoryItem.Write write) {
        if (write.version() instanceof Version.Live live) {
            json.name("type").text("put");
            writeValue(
                    "value",
                    write.path(),
                    write.revision(),
                    ConfigEntry.of(live).json());
            json.name("version").number(live.version());
        } else {
            json.name("type").text("delete");
        }
        write.source().ifPresent(source -> {
            json.name("node").text(source.node()).name("proposal").text(Long.toString(source.proposal()));
            textUnlessEmpty("comment", source.comment());
        });
        json.name("at").text(Times.format(write.atMillis()));
        textUnlessEmpty("author", write.author());
    }

    private void write(ConfigHistoryItem.RolloutStep step) {
        json.name("type").text("rollout").name("rollout").text(Long.toString(step.rollout()));
        json.name("state").text(ConfigJson.state(step.state())).name("stage").number(step.stage());
        if (!step.reason().isEmpty()) {
            textUnlessEmpty(
                    "reason", visibleReasons.computeIfAbsent(new Reason(step.rollout(), step.reason()), this::visible));
        }
        step.value().ifPresent(value -> writeValue("value", step.path(), step.revision(), value));
        json.name("at").text(Times.format(step.atMillis()));
        step.clearance().ifPresent(clearance -> textUnlessEmpty("author", clearance.author()));
    }

    private String visible(Reason reason) {
        return RolloutAccess.visibleReason(filter.caller()::may, state, reason.rollout(), reason.text());
    }

    private void writeOldValues(ConfigHistoryItem item) {
        boolean isComplete = json.size() < BYTES_WITH_OLD_VALUES_MAX
                && writeOldValue("previous", item, ReplacedValues.stable(state, item));
        if (isComplete && item instanceof ConfigHistoryItem.RolloutStep step && REVERTED.contains(step.state())) {
            isComplete = writeOldValue("reverted", step, ReplacedValues.staged(state, step));
        }
        if (!isComplete) {
            json.name("old_values_omitted").bool(true);
        }
    }

    /** Returns false if the value is no longer kept. */
    private boolean writeOldValue(String name, ConfigHistoryItem item, Replaced replaced) {
        if (replaced instanceof Replaced.Value(Bytes value, long since)) {
            writeValue(name, item.path(), since, value);
        }
        return !(replaced instanceof Replaced.Unknown);
    }

    /** @param revision at which the value was written or staged, which decides whether it is withheld */
    private void writeValue(String name, Key path, long revision, Bytes value) {
        json.name(name).json(redactor.redact(state, path, revision, value).unsafeArray());
    }

    private void textUnlessEmpty(String name, String text) {
        if (!text.isEmpty()) {
            json.name(name).text(text);
        }
    }

    /** Ends the page, and lets the next one begin with this revision. */
    void continueAt(long revision) {
        next = revision + 1;
    }

    boolean hasMore() {
        return next > 0;
    }

    boolean isEmpty() {
        return written == 0;
    }

    /** @param completeSince the revision from which the history has every change; 1 if nothing is missing */
    JsonWriter end(long completeSince) {
        json.endArray().name("more").bool(hasMore()).name("next");
        if (hasMore()) {
            json.number(next);
        } else {
            json.nothing();
        }
        if (completeSince > 1) {
            json.name("complete_since").number(completeSince);
        }
        return json.end();
    }
}
