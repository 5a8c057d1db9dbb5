package dev.parley.http.api.config;

import dev.parley.coordination.config.edit.ChangeSource;
import dev.parley.coordination.config.edit.EffectCheck;
import dev.parley.coordination.config.edit.EffectCheck.Occasion;
import dev.parley.coordination.config.edit.PlanWarning;
import dev.parley.coordination.config.edit.ReadableLayers;
import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.http.api.answer.ConfigJson;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Texts;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** Runs the {@link EffectCheck} for a request, and puts its warnings into the response. */
public record ResultWarnings(ApiRequest request, List<ConfigChange> changes, ChangeSource source) {
    private static final String WARNINGS_HEADER = "Parley-Warnings";

    /** Proxies refuse responses with more than a few kilobytes of headers. */
    private static final int HEADER_CHARS_MAX = 2_500;

    private static final int MESSAGE_CHARS_IN_HEADER_MAX = 300;

    /** @param read the configuration without the changes */
    public List<PlanWarning> ofPlan(OpenRead read) {
        return check(readable(read), Occasion.PLAN);
    }

    /** Writes the member {@code checked} of a plan or a dry run, and returns the warnings. */
    public List<PlanWarning> preview(JsonWriter json, OpenRead read, Occasion occasion) {
        ReadableLayers layers = readable(read);
        List<PlanWarning> warnings = check(layers, occasion);
        List<String> prefixes = layers.consulted();
        writeChecked(json, prefixes, layers.gap());
        return warnings;
    }

    /** As {@link #preview}, for a caller who may not read the changed entries. Such a caller learns what the write would tell it. */
    public List<PlanWarning> previewBlindly(JsonWriter json, OpenRead read) {
        writeChecked(json, List.of(), Optional.of(ReadableLayers.Gap.PERMISSION));
        return check(readable(read), Occasion.WRITE);
    }

    private static void writeChecked(JsonWriter json, List<String> prefixes, Optional<ReadableLayers.Gap> gap) {
        json.name("checked").object().name("complete").bool(gap.isEmpty());
        gap.ifPresent(why -> json.name("reason").text(why.text()));
        ConfigJson.texts(json, "prefixes", prefixes);
        json.end();
    }

    /** The warnings of a write that has been committed at a revision. A repeated request gets the same ones until a compaction. */
    private List<PlanWarning> ofWrite(long revision) {
        try (OpenRead before =
                new ReadLevel(true, 0, Optional.of(revision - 1), Duration.ZERO).open(request.replica())) {
            return check(readable(before), Occasion.WRITE);
        } catch (RuntimeException unreadable) {
            // The change is in force, so its response must not become a refusal.
            return List.of();
        }
    }

    /** Writes the member {@code warnings} of the response to a write, if there is anything to warn of. */
    public void writeAfterCommit(JsonWriter json, long revision) {
        List<PlanWarning> warnings = ofWrite(revision);
        if (!warnings.isEmpty()) {
            write(json, warnings);
        }
    }

    /** For a response without a body. The header has the JSON of the member {@code warnings}, in ASCII. */
    Answer addHeader(Answer answer, long revision) {
        StringJoiner items = new StringJoiner(",", "[", "]").setEmptyValue("");
        for (PlanWarning warning : ofWrite(revision)) {
            var json = new JsonWriter(256);
            write(
                    json,
                    new PlanWarning(warning.type(), Texts.shortened(warning.message(), MESSAGE_CHARS_IN_HEADER_MAX)));
            String item = new String(json.toBytes(), StandardCharsets.UTF_8)
                    .chars()
                    .mapToObj(unit -> unit > '~' ? "\\u%04x".formatted(unit) : Character.toString(unit))
                    .collect(Collectors.joining());
            if (items.length() + item.length() <= HEADER_CHARS_MAX) {
                items.add(item);
            }
        }
        return items.length() == 0 ? answer : answer.header(WARNINGS_HEADER, items.toString());
    }

    private List<PlanWarning> check(ReadableLayers layers, Occasion occasion) {
        return new EffectCheck(layers, changes, source, occasion, this::withHeap).warnings();
    }

    private ReadableLayers readable(OpenRead read) {
        return new ReadableLayers(
                (range, visitor) -> read.scan(Keyspace.CONFIG, range, false, visitor),
                range -> request.caller().may(Need.of(Verb.READ, AccessKind.CONFIG, range)));
    }

    private void withHeap(List<ConfigLayer> layers, Runnable merge) {
        long heap = ProposedLayers.heapToMerge(layers);
        request.heap().require(heap);
        try {
            merge.run();
        } finally {
            request.heap().release(heap);
        }
    }

    public static void write(JsonWriter json, List<PlanWarning> warnings) {
        json.name("warnings").array();
        warnings.forEach(warning -> write(json, warning));
        json.endArray();
    }

    private static void write(JsonWriter json, PlanWarning warning) {
        json.object().name("type").text(warning.type().text());
        json.name("message").text(warning.message()).end();
    }
}
