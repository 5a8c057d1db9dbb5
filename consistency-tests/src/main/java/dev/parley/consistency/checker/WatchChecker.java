package dev.parley.consistency.checker;

import dev.parley.consistency.checker.watch.PersistedLog;
import dev.parley.consistency.checker.watch.WatchReport;
import dev.parley.consistency.checker.watch.WatchReport.Change;
import dev.parley.consistency.checker.watch.WatchReport.Previous;
import dev.parley.consistency.checker.watch.WatchReport.Request;
import dev.parley.consistency.checker.watch.WatchReport.Response;
import dev.parley.consistency.checker.watch.WatchValidators;
import dev.parley.consistency.history.History;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.Operations;
import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Decides whether watches kept their guarantees, also when a watcher went on at another node. A {@code watch} returns
 * the messages of one session, a {@code log} those of a session from the beginning to the revision {@code until}.
 * Sessions are judged against the union of what all of them received, which must contain every acknowledged write.
 * {@link SnapshotReads} compares reads with the same union.
 */
final class WatchChecker implements Checker {

    /**
     * One connection of one watcher.
     *
     * @param from the first revision that it asked for, or 0 for new events only
     * @param compacted the oldest revision still kept, when compaction had removed events before they were delivered
     */
    private record Session(String watcher, long from, List<Response> responses, Optional<Long> compacted, int line) {

        /** The revisions whose events the session must have delivered. */
        Optional<SnapshotReads.Span> span() {
            if (responses.isEmpty()) {
                return Optional.empty();
            }
            Response first = responses.getFirst();
            long begin = from > 0 ? from : first.revision() + (first.bookmark() ? 1 : 0);
            return Optional.of(new SnapshotReads.Span(begin, responses.getLast().revision()));
        }

        boolean covers(long revision) {
            return span().filter(span -> span.first() <= revision && revision <= span.last())
                    .isPresent();
        }

        /** The revision from which the watcher goes on in its next session. */
        long next() {
            return compacted.orElseGet(
                    () -> responses.isEmpty() ? from : responses.getLast().revision() + 1);
        }

        WatchReport report() {
            return new WatchReport(new Request("", true, from, true), responses);
        }

        /** Both sessions as one; {@code later} must go on where this one ended. */
        Session join(Session later) {
            List<Response> all = new ArrayList<>(responses);
            all.addAll(later.responses);
            Optional<Long> last = later.compacted.or(() -> later.responses.isEmpty() ? compacted : Optional.empty());
            return new Session(watcher, from, all, last, later.line);
        }
    }

    @Override
    public Verdict check(History history, SearchLimits limits) {
        List<Operation> operations = Operations.pair(history);
        List<Finding> findings = new ArrayList<>();
        List<Session> sessions = operations.stream()
                .filter(operation -> operation.ok() && Set.of("watch", "log").contains(operation.f()))
                .map(WatchChecker::session)
                .toList();
        NavigableMap<Long, List<Change>> received = union(sessions, findings);
        checkWrites(operations, sessions, received, findings);
        checkLogs(operations, findings);
        checkGuarantees(sessions, received, findings);
        Map<String, Json> facts = new LinkedHashMap<>();
        facts.put("sessions", Json.of(sessions.size()));
        facts.put("revisions", Json.of(received.size()));
        boolean evidence =
                sessions.stream().anyMatch(session -> !session.responses().isEmpty());
        if (findings.isEmpty() && !evidence && operations.stream().anyMatch(WatchChecker::isAcknowledged)) {
            Finding reason =
                    new Finding("no-evidence", "", "Writes were acknowledged, but no watch received anything.");
            return new Verdict(Validity.UNKNOWN, List.of(reason), facts);
        }
        List<SnapshotReads.Span> spans =
                sessions.stream().flatMap(session -> session.span().stream()).toList();
        return Verdict.of(findings, facts).and(new SnapshotReads(received.values(), spans).check(operations));
    }

    private static Session session(Operation operation) {
        List<Response> responses = new ArrayList<>();
        Optional<Long> compacted = Optional.empty();
        for (Json message : operation.output().items()) {
            if (!(message instanceof Json.Obj)) {
                throw operation.malformed("the value of a " + operation.f() + " must be a list of message objects, not "
                        + message.text());
            }
            long revision = message.get("revision").asLong(0);
            switch (message.get("name").asText()) {
                case "bookmark" -> responses.add(new Response(List.of(), true, revision));
                case "lagged" ->
                    compacted = Optional.of(message.get("compacted_revision").asLong(0));
                case "" ->
                    responses.add(new Response(
                            message.get("events").items().stream()
                                    .map(event -> change(event, revision))
                                    .toList(),
                            false,
                            revision));
                default -> {
                    // Other messages, such as the one before a node closes the connection, deliver nothing.
                }
            }
        }
        long from = operation.result().get("from").asLong(0);
        return new Session(operation.key(), from, responses, compacted, operation.line());
    }

    private static Change change(Json event, long revision) {
        boolean delete = event.get("type").asText().equals("delete");
        Json previous = event.get("prev");
        return new Change(
                delete,
                event.get("key").asText(),
                delete ? Json.NULL : event.get("value"),
                revision,
                !delete && event.get("version").asLong(0) == 1,
                previous.isNull()
                        ? Optional.empty()
                        : Optional.of(new Previous(
                                previous.get("value"),
                                previous.get("mod_revision").asLong(0),
                                previous.get("version").asLong(0))));
    }

    /**
     * The events of all sessions by revision. All sessions must agree on them, except for previous values, which
     * compaction removes.
     */
    private static NavigableMap<Long, List<Change>> union(List<Session> sessions, List<Finding> findings) {
        NavigableMap<Long, List<Change>> received = new TreeMap<>();
        Map<Long, Integer> lines = new HashMap<>();
        for (Session session : sessions) {
            for (Response response : session.responses()) {
                if (response.bookmark()) {
                    continue;
                }
                List<Change> before = received.putIfAbsent(response.revision(), response.changes());
                int line = lines.computeIfAbsent(response.revision(), revision -> session.line());
                if (before != null && !withoutPrevious(before).equals(withoutPrevious(response.changes()))) {
                    findings.add(new Finding(
                            "events-differ",
                            "",
                            "Two sessions received different events for revision " + response.revision() + ".",
                            session.line(),
                            line));
                }
            }
        }
        return received;
    }

    private static List<Change> withoutPrevious(List<Change> changes) {
        return changes.stream()
                .map(change -> new Change(
                        change.delete(),
                        change.key(),
                        change.value(),
                        change.revision(),
                        change.create(),
                        Optional.empty()))
                .toList();
    }

    private static boolean isAcknowledged(Operation operation) {
        return operation.f().equals("write")
                && operation.ok()
                && !operation.input().isNull();
    }

    /** An acknowledged write must be delivered by the sessions that cover its revision, and a refused one by none. */
    private static void checkWrites(
            List<Operation> operations,
            List<Session> sessions,
            NavigableMap<Long, List<Change>> received,
            List<Finding> findings) {
        Set<String> values = received.values().stream()
                .flatMap(List::stream)
                .map(change -> change.value().asText())
                .collect(Collectors.toSet());
        for (Operation write : operations) {
            String value = write.input().text();
            if (write.f().equals("write") && write.failed() && values.contains(value)) {
                findings.add(new Finding(
                        "shown-though-refused",
                        write.key(),
                        "The write of " + value + " was refused, but a watch received it.",
                        write.line()));
            }
            long revision = write.result().get("revision").asLong(0);
            if (isAcknowledged(write)
                    && sessions.stream().anyMatch(session -> session.covers(revision))
                    && received.getOrDefault(revision, List.of()).stream()
                            .noneMatch(change -> change.key().equals(write.key())
                                    && change.value().asText().equals(value))) {
                findings.add(new Finding(
                        "never-shown",
                        write.key(),
                        "The write of " + value + " was acknowledged at revision " + revision
                                + ", but no watch received it.",
                        write.line()));
            }
        }
    }

    private static void checkLogs(List<Operation> operations, List<Finding> findings) {
        for (Operation log : operations) {
            if (log.f().equals("log") && log.ok()) {
                long until = log.result().get("until").asLong(0);
                if (log.output().items().stream()
                        .noneMatch(message -> message.get("revision").asLong(0) >= until)) {
                    findings.add(new Finding(
                            "stuck",
                            log.key(),
                            "A watch from the beginning did not reach revision " + until + ".",
                            log.line()));
                }
            }
        }
    }

    private static void checkGuarantees(
            List<Session> sessions, NavigableMap<Long, List<Change>> received, List<Finding> findings) {
        PersistedLog log = new PersistedLog();
        received.forEach(log::append);
        WatchValidators validators = new WatchValidators(log, false);
        reports(sessions).forEach((report, line) -> validators
                .judge(List.of(report))
                .forEach(breach -> findings.add(new Finding(
                        breach.guarantee().name().toLowerCase(Locale.ROOT).replace('_', '-'),
                        "",
                        breach.sentence(),
                        line))));
    }

    /** Each session by itself, and the consecutive sessions of each watcher as one, with a line of the history. */
    private static Map<WatchReport, Integer> reports(List<Session> sessions) {
        Map<WatchReport, Integer> reports = new LinkedHashMap<>();
        Map<String, Session> joined = new LinkedHashMap<>();
        for (Session session : sessions) {
            reports.put(session.report(), session.line());
            Session before = joined.get(session.watcher());
            if (before != null && session.from() == before.next()) {
                joined.put(session.watcher(), before.join(session));
            } else {
                joined.put(session.watcher(), session);
                if (before != null) {
                    reports.put(before.report(), session.line());
                }
            }
        }
        joined.values().forEach(session -> reports.putIfAbsent(session.report(), session.line()));
        return reports;
    }
}
