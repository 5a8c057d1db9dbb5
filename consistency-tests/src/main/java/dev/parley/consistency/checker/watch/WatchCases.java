package dev.parley.consistency.checker.watch;

import dev.parley.consistency.checker.watch.WatchReport.Change;
import dev.parley.consistency.checker.watch.WatchReport.Previous;
import dev.parley.consistency.checker.watch.WatchReport.Request;
import dev.parley.consistency.checker.watch.WatchReport.Response;
import dev.parley.consistency.checker.watch.WatchValidators.Breach;
import dev.parley.consistency.history.MalformedHistoryException;
import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Judges a file of watch cases in the format of etcd's robustness tests: the requests that were persisted, what watches
 * received, and often the expected verdict.
 */
public final class WatchCases {
    private WatchCases() {}

    /**
     * The verdict of one case.
     *
     * @param breaches broken guarantees, in the order of {@link Guarantee}
     * @param expected whether the case should be valid, if it says so
     * @param expectedGuarantee the guarantee that should be broken first; empty when the case names none
     */
    public record Judged(String name, List<Breach> breaches, Optional<Boolean> expected, String expectedGuarantee) {
        public boolean valid() {
            return breaches.isEmpty();
        }

        /** Whether the verdict and the broken guarantee are as expected. */
        public boolean asExpected() {
            String guarantee = expectedGuarantee.toLowerCase(Locale.ROOT);
            return expected.orElse(valid()) == valid()
                    && (valid()
                            || guarantee.isEmpty()
                            || guarantee.endsWith(
                                    breaches.getFirst().guarantee().plainName()));
        }
    }

    /** Judges every case of a file. */
    public static List<Judged> judge(String source, Json file) {
        if (!((file instanceof Json.Obj ? file.get("cases") : file) instanceof Json.Array(List<Json> cases))) {
            throw new MalformedHistoryException(source + ": the file has no list of cases");
        }
        List<Judged> judged = new ArrayList<>();
        for (Json one : cases) {
            judged.add(judgeOne(source + ": case " + (judged.size() + 1), one));
        }
        return judged;
    }

    private static Judged judgeOne(String where, Json one) {
        if (!(one.get("reports") instanceof Json.Array(List<Json> reports))) {
            throw new MalformedHistoryException(where + ": the case has no list of reports");
        }
        PersistedLog log = new PersistedLog();
        // etcd counts from 2: revision 1 is the empty store.
        log.append(1, List.of());
        one.get("persistedRequests").items().forEach(request -> append(where, request, log));
        WatchValidators validators = new WatchValidators(
                log, one.get("config").get("expectRevisionUnique").isTrue());
        List<Breach> breaches = new ArrayList<>();
        for (Json report : reports) {
            breaches.addAll(validators.judge(report.get("watch").items().stream()
                    .map(watch -> report(where, watch))
                    .toList()));
        }
        Json expected = one.get("expected");
        Optional<Boolean> valid =
                expected.get("valid") instanceof Json.Bool(boolean value) ? Optional.of(value) : Optional.empty();
        return new Judged(
                one.get("name").asText(),
                breaches,
                valid,
                expected.get("guarantee").asText());
    }

    /** Appends a persisted put, delete or transaction. A request that changes nothing gets no revision. */
    private static void append(String where, Json request, PersistedLog log) {
        long revision = log.revision() + 1;
        List<Change> changes = new ArrayList<>();
        Map<String, Optional<Previous>> changed = new HashMap<>();
        for (Json step : steps(where, request)) {
            String key = step.get("key").asText();
            Optional<Previous> before = changed.getOrDefault(key, log.latest(key));
            switch (name(step)) {
                case "put", "put-operation" -> {
                    Json value = step.get("value");
                    changes.add(new Change(false, key, value, revision, before.isEmpty(), before));
                    long version = before.map(Previous::version).orElse(0L) + 1;
                    changed.put(key, Optional.of(new Previous(value, revision, version)));
                }
                case "delete", "delete-operation" -> {
                    if (before.isPresent()) {
                        changes.add(new Change(true, key, Json.NULL, revision, false, before));
                        changed.put(key, Optional.empty());
                    }
                }
                case "" -> throw new MalformedHistoryException(where + ": a persisted request has no op");
                default -> {
                    // Ranges, compactions and the like change nothing.
                }
            }
        }
        if (!changes.isEmpty()) {
            log.append(revision, changes);
        }
    }

    private static List<Json> steps(String where, Json request) {
        for (String name : List.of("operations", "ops", "success", "operationsOnSuccess")) {
            if (request.get(name) instanceof Json.Array(List<Json> steps)) {
                return steps;
            }
        }
        if (name(request).equals("txn")) {
            throw new MalformedHistoryException(
                    where + ": a persisted txn must have its puts and deletes in a list named operations, but was "
                            + request.text());
        }
        return List.of(request);
    }

    private static String name(Json step) {
        return (step.get("op").isNull() ? step.get("type") : step.get("op")).asText();
    }

    private static WatchReport report(String where, Json watch) {
        if (!(watch instanceof Json.Obj)) {
            throw new MalformedHistoryException(where + ": a watch must be an object with request and responses");
        }
        Json request = watch.get("request");
        return new WatchReport(
                new Request(
                        request.get("key").asText(),
                        request.get("withPrefix").isTrue(),
                        request.get("revision").asLong(0),
                        request.get("withPrevKV").isTrue()),
                watch.get("responses").items().stream()
                        .map(response -> new Response(
                                response.get("events").items().stream()
                                        .map(event -> change(where, event))
                                        .toList(),
                                response.get("isProgressNotify").isTrue(),
                                response.get("revision").asLong(0)))
                        .toList());
    }

    private static Change change(String where, Json event) {
        String type = event.get("type").asText();
        if (!type.startsWith("delete") && !type.startsWith("put")) {
            throw new MalformedHistoryException(where + ": an event must be a put or a delete, not "
                    + event.get("type").text());
        }
        boolean delete = type.startsWith("delete");
        Json previous = event.get("prev");
        return new Change(
                delete,
                event.get("key").asText(),
                delete ? Json.NULL : event.get("value"),
                event.get("revision").asLong(0),
                event.get("isCreate").isTrue(),
                previous instanceof Json.Obj
                        ? Optional.of(new Previous(
                                previous.get("value"),
                                previous.get("modRevision").asLong(0),
                                previous.get("version").asLong(0)))
                        : Optional.empty());
    }
}
