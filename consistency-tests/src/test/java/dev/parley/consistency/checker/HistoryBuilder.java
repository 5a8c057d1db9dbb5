package dev.parley.consistency.checker;

import dev.parley.consistency.history.History;
import dev.parley.consistency.history.HistoryEvent;
import dev.parley.consistency.history.HistoryEvent.Type;
import dev.parley.consistency.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Builds a history event by event. */
final class HistoryBuilder {
    private final List<HistoryEvent> events = new ArrayList<>();
    private long skippedNanos;

    /** Lets time pass before the next event. */
    void skip(Duration time) {
        skippedNanos += time.toNanos();
    }

    void add(int process, Type type, String f, String key, Json value) {
        add(process, type, f, key, value, Map.of());
    }

    /** @param more further fields of the event, such as a revision */
    void add(int process, Type type, String f, String key, Json value, Map<String, Json> more) {
        add(Integer.toString(process), type, f, key, value, more);
    }

    /** Adds a phase of a fault. */
    void note(String f, String phase, Json value) {
        add(HistoryEvent.NEMESIS, Type.INFO, f, "", value, Map.of("phase", Json.of(phase)));
    }

    private void add(String process, Type type, String f, String key, Json value, Map<String, Json> more) {
        Map<String, Json> fields = new LinkedHashMap<>(more);
        fields.put("value", value);
        int position = events.size();
        events.add(new HistoryEvent(
                position, position + 1, process, type, f, key, value, position + skippedNanos, new Json.Obj(fields)));
    }

    /** Adds an invocation and its completion. */
    void addOperation(int process, String f, Json argument, Type type, Json result) {
        add(process, Type.INVOKE, f, "", argument);
        add(process, type, f, "", result);
    }

    History history() {
        return new History("built", events);
    }
}
