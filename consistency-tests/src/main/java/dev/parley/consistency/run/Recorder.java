package dev.parley.consistency.run;

import dev.parley.consistency.fault.FaultJournal;
import dev.parley.consistency.history.DisasterStep;
import dev.parley.consistency.history.History;
import dev.parley.consistency.history.HistoryEvent;
import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Records the history of a run, in the order of real time. Safe for use by many threads. */
public final class Recorder implements FaultJournal {
    private long begunNanos;
    private final List<HistoryEvent> events = new ArrayList<>();

    /** Records an event at the current time: an invocation before anything is sent, a completion after everything was received. */
    public synchronized void record(
            String process, HistoryEvent.Type type, String f, String key, Json value, Map<String, Json> more) {
        int position = events.size();
        if (position == 0) {
            // Time counts from the first event, because nodes may have taken long to start.
            begunNanos = System.nanoTime();
        }
        long time = System.nanoTime() - begunNanos;
        Map<String, Json> fields = new LinkedHashMap<>();
        fields.put("index", Json.of(position));
        fields.put(
                "process", process.equals(HistoryEvent.NEMESIS) ? Json.of(process) : Json.of(Long.parseLong(process)));
        fields.put("type", Json.of(type.name().toLowerCase(Locale.ROOT)));
        fields.put("f", Json.of(f));
        if (!key.isEmpty()) {
            fields.put("key", Json.of(key));
        }
        fields.put("value", value);
        fields.put("time", Json.of(time));
        fields.putAll(more);
        events.add(new HistoryEvent(position, position + 1, process, type, f, key, value, time, new Json.Obj(fields)));
    }

    /** Records something that is no operation of a client, such as the phase of a fault. */
    public void note(String f, Json value, Map<String, Json> more) {
        record(HistoryEvent.NEMESIS, HistoryEvent.Type.INFO, f, "", value, more);
    }

    /** Returns the notes from a position in the history on. */
    public synchronized List<HistoryEvent> notesFrom(int position) {
        return events.subList(position, events.size()).stream()
                .filter(HistoryEvent::isFault)
                .toList();
    }

    /** Returns the operations that ended without a known outcome. */
    synchronized List<HistoryEvent> unanswered() {
        return events.stream()
                .filter(event -> event.type() == HistoryEvent.Type.INFO && !event.isFault())
                .toList();
    }

    /**
     * Ends an operation that was left open. A remark takes the place of the event that said so.
     *
     * @param unanswered one of {@link #unanswered}
     */
    synchronized void resolve(HistoryEvent unanswered, HistoryEvent.Type type, Json value, Map<String, Json> more) {
        Map<String, Json> remark = new LinkedHashMap<>(unanswered.fields().members());
        remark.put("process", Json.of(HistoryEvent.NEMESIS));
        remark.put("f", Json.of("unanswered"));
        remark.put("client", Json.of(unanswered.process()));
        events.set(
                unanswered.position(),
                new HistoryEvent(
                        unanswered.position(),
                        unanswered.line(),
                        HistoryEvent.NEMESIS,
                        HistoryEvent.Type.INFO,
                        "unanswered",
                        unanswered.key(),
                        unanswered.value(),
                        unanswered.timeNanos(),
                        new Json.Obj(remark)));
        Map<String, Json> fields = new LinkedHashMap<>(more);
        fields.put("resolved", Json.of(true));
        record(unanswered.process(), type, unanswered.f(), unanswered.key(), value, fields);
    }

    @Override
    public void record(DisasterStep step, Json value) {
        note(step.toString(), value, Map.of());
    }

    @Override
    public synchronized History history() {
        return new History("history.jsonl", events);
    }
}
