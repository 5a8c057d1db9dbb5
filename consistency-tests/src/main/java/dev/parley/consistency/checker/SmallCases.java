package dev.parley.consistency.checker;

import dev.parley.consistency.history.History;
import dev.parley.consistency.history.HistoryEvent;
import dev.parley.consistency.history.HistoryReader;
import dev.parley.consistency.history.MalformedHistoryException;
import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Judges a file of small histories, each with its model and often with the expected verdict. */
public final class SmallCases {
    private static final String INTERVALS = "-intervals";

    private SmallCases() {}

    /**
     * The verdict of one case.
     *
     * @param verdict empty when there is no checker for the model
     * @param expected the expected answer, if the case has one
     * @param expectedAnomalies kinds of findings that the case names
     */
    public record Judged(
            String id,
            String model,
            Optional<Verdict> verdict,
            Optional<Validity> expected,
            List<String> expectedAnomalies) {
        /** Whether nothing contradicts the expected answer. */
        public boolean asExpected() {
            return verdict.isEmpty() || expected.isEmpty() || verdict.get().answer() == expected.get();
        }
    }

    /** Judges every case of a file. */
    public static List<Judged> judge(String source, Json file, SearchLimits limits) {
        if (!((file instanceof Json.Obj ? file.get("cases") : file) instanceof Json.Array(List<Json> cases))) {
            throw new MalformedHistoryException(source + ": the file has no list of cases");
        }
        List<Judged> judged = new ArrayList<>();
        for (Json one : cases) {
            judged.add(judgeOne(source + ": case " + (judged.size() + 1), one, limits));
        }
        return judged;
    }

    private static Judged judgeOne(String where, Json one, SearchLimits limits) {
        if (!(one.get("history") instanceof Json.Array(List<Json> events))) {
            throw new MalformedHistoryException(where + ": the case has no history");
        }
        String model = one.get("model").asText();
        Optional<Verdict> verdict = Checkers.named(checkerName(model), one.get("init"))
                .map(checker -> checker.check(
                        history(where, model.endsWith(INTERVALS) ? ofIntervals(where, events) : events), limits));
        Json expected = one.get("expected");
        return new Judged(
                one.get("id").isNull() ? where : one.get("id").asText(),
                model,
                verdict,
                answer(expected instanceof Json.Obj ? expected.get("valid") : expected),
                expected.get("anomalies").items().stream().map(Json::plainText).toList());
    }

    /**
     * The name without the options that the original checker was given in brackets, as in
     * {@code rw-register (wfr-keys)}.
     */
    private static String checkerName(String model) {
        String name = model.replaceFirst("\\s*\\(.*", "");
        return name.endsWith(INTERVALS) ? name.substring(0, name.length() - INTERVALS.length()) : name;
    }

    private static Optional<Validity> answer(Json valid) {
        if (valid instanceof Json.Bool(boolean value)) {
            return Optional.of(value ? Validity.VALID : Validity.INVALID);
        }
        return valid.asText().equals("unknown") ? Optional.of(Validity.UNKNOWN) : Optional.empty();
    }

    private static History history(String where, List<Json> events) {
        List<HistoryEvent> read = new ArrayList<>();
        events.forEach(event -> read.add(HistoryReader.event(where, read.size() + 1, read.size(), event)));
        return new History(where, read);
    }

    /**
     * The events of operations that are given as intervals of time. Intervals that touch are concurrent, so of events
     * at one time the invocations come first. One client can then begin an operation before its last one has completed,
     * so each interval gets a process of its own.
     */
    private static List<Json> ofIntervals(String where, List<Json> operations) {
        record Moment(long time, boolean completion, Json event) {}
        List<Moment> moments = new ArrayList<>();
        for (Json operation : operations) {
            if (!(operation.get("call") instanceof Json.Int(long call))
                    || !(operation.get("return") instanceof Json.Int(long end))) {
                throw new MalformedHistoryException(
                        where + ": an interval must have a call and a return, both whole numbers");
            }
            long process = moments.size() / 2;
            moments.add(new Moment(call, false, event(operation, process, "invoke")));
            moments.add(new Moment(end, true, event(operation, process, "ok")));
        }
        moments.sort(Comparator.comparingLong(Moment::time).thenComparing(Moment::completion));
        return moments.stream().map(Moment::event).toList();
    }

    private static Json event(Json operation, long process, String type) {
        Map<String, Json> members = new LinkedHashMap<>(((Json.Obj) operation).members());
        members.put("process", Json.of(process));
        members.put("type", Json.of(type));
        return new Json.Obj(members);
    }
}
