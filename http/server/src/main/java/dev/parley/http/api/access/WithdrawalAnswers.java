package dev.parley.http.api.access;

import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Numbers;
import dev.parley.http.message.Preferences;
import dev.parley.store.storage.DamagedTables;
import dev.parley.store.storage.StateView;
import dev.parley.store.turns.TurnDenied;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Adds to the response of a write in access control what the state says about it. */
final class WithdrawalAnswers {
    /** Writes members into the body of a response. */
    @FunctionalInterface
    interface Description {
        void write(JsonWriter json, StateView view, long revision);
    }

    private WithdrawalAnswers() {}

    /** Turns the 204 of a deletion into a 200 with a body, if the client prefers one. */
    static Answer described(ApiRequest request, Answer deleted, Description description) {
        if (!Preferences.wantsRepresentation(request)) {
            return deleted;
        }
        long revision = deleted.header(Answer.REVISION).flatMap(Numbers::parse).orElseThrow();
        return afterWrite(request, view -> {
                    JsonWriter json =
                            new JsonWriter(256).object().name("revision").number(revision);
                    description.write(json, view, revision);
                    Answer described = Answer.json(200, json.end()).revision(revision);
                    for (String name : List.of(Outcomes.REPLAY, "Parley-Deleted")) {
                        deleted.header(name).ifPresent(value -> described.header(name, value));
                    }
                    return described;
                })
                .orElse(deleted);
    }

    /** Empty if the state cannot be read. The write has been applied by now, so it must not be reported as refused. */
    static <T> Optional<T> afterWrite(ApiRequest request, Function<StateView, T> read) {
        return request.replica().view().flatMap(newest -> {
            try (StateView view = newest) {
                return Optional.of(read.apply(view));
            } catch (DamagedTables | TurnDenied unreadable) {
                return Optional.empty();
            }
        });
    }

    static void writeWarnings(JsonWriter json, List<String> warnings) {
        if (!warnings.isEmpty()) {
            writeSentences(json, "warnings", warnings);
        }
    }

    static void writeSentences(JsonWriter json, String field, List<String> sentences) {
        json.name(field).array();
        sentences.forEach(json::text);
        json.endArray();
    }
}
