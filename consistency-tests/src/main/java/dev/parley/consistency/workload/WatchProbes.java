package dev.parley.consistency.workload;

import static dev.parley.consistency.workload.ProbeRequest.delete;
import static dev.parley.consistency.workload.ProbeRequest.get;
import static dev.parley.consistency.workload.ProbeRequest.post;
import static dev.parley.consistency.workload.ProbeRequest.put;
import static dev.parley.consistency.workload.ProbeSession.column;
import static dev.parley.consistency.workload.ProbeSession.revision;

import dev.parley.consistency.checker.Rule;
import dev.parley.consistency.client.EventStream;
import dev.parley.consistency.client.LiveStream;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** Probes of the forms of a watch and of the reads that wait for a change, for keys and for the configuration. */
final class WatchProbes {
    static final List<PromiseProbe> ALL = List.of(
            PromiseProbe.narrow("initial-watch", probe -> initial(probe, Space.KEYS)),
            PromiseProbe.narrow("initial-config-watch", probe -> initial(probe, Space.CONFIG)),
            PromiseProbe.always("socket-watch", WatchProbes::socket),
            PromiseProbe.always("filtered-watch", WatchProbes::filtered),
            PromiseProbe.always("polled-watch", WatchProbes::polled),
            PromiseProbe.narrow("waiting-read", WatchProbes::waitingRead),
            PromiseProbe.narrow("waiting-config-read", WatchProbes::waitingConfigRead));

    private static final int RACING_WRITES = 6;

    private enum Space {
        KEYS,
        CONFIG;

        String item(ProbeSession probe, String suffix) {
            return this == KEYS ? probe.key(suffix) : probe.entry(suffix);
        }

        String watch(ProbeSession probe) {
            return (this == KEYS ? "/v1/watch" : "/v1/config-watch") + "?prefix=" + probe.name() + "/";
        }
    }

    private WatchProbes() {}

    /** The watch begins while writes go on. Each write must be either in the snapshot or in an event. */
    private static void initial(ProbeSession probe, Space space) {
        List<Long> revisions = new ArrayList<>(List.of(revision(probe.write(put(space.item(probe, "0"), "0")))));
        Future<List<Long>> writes = probe.inBackground(() -> IntStream.rangeClosed(1, RACING_WRITES)
                .mapToObj(number -> revision(probe.write(put(space.item(probe, Integer.toString(number)), "0"))))
                .toList());
        LiveStream watch = probe.stream(space.watch(probe) + "&initial=true");
        revisions.addAll(probe.result(writes));
        revisions.add(revision(probe.write(put(space.item(probe, "last"), "0"))));
        List<String> delivered = new ArrayList<>();
        for (Json message : through(probe, watch, revisions.getLast())) {
            delivered.addAll(column(message.get("items"), "mod_revision"));
            delivered.addAll(column(message.get("events"), "mod_revision"));
        }
        probe.expect(Rule.WRONG_WATCH, "The revisions in the snapshot and the later events", revisions, delivered);
    }

    static List<Json> through(ProbeSession probe, LiveStream watch, long revision) {
        probe.expectEventually(
                Rule.WRONG_WATCH,
                "The watch did not reach revision " + revision,
                () -> Optional.of(watch.messages().stream()
                        .filter(message -> Set.of("", "bookmark").contains(message.name()))
                        .anyMatch(message -> message.data().get("revision").asLong(0) >= revision)));
        return watch.messages().stream().<Json>map(EventStream.Message::data).toList();
    }

    /** Returns the types of the events in each message that has any, such as {@code 7=[put, put]}. */
    private static List<String> changes(List<Json> messages) {
        return messages.stream()
                .filter(message -> !message.get("events").items().isEmpty())
                .map(message -> message.get("revision").text() + "=" + column(message.get("events"), "type"))
                .toList();
    }

    /** Writes two keys in one transaction, and deletes them together by a range and then by their lease. */
    private static List<String> writeAndDelete(ProbeSession probe) {
        String both = KeyProbes.putOperation(probe, "a", 1) + "," + KeyProbes.putOperation(probe, "b", 1);
        List<String> changes = new ArrayList<>();
        changes.add(revision(probe.write(post("/v1/txn", "{'success':[" + both + "]}"))) + "=[put, put]");
        changes.add(revision(probe.write(delete(KeyProbes.range(probe)))) + "=[delete, delete]");
        String lease = probe.lease();
        for (String suffix : List.of("a", "b")) {
            changes.add(revision(probe.write(put(probe.key(suffix) + "?lease=" + lease, "2"))) + "=[put]");
        }
        changes.add(revision(probe.write(delete("/v1/leases/" + lease))) + "=[delete, delete]");
        return changes;
    }

    private static long revisionOf(String change) {
        return Long.parseLong(change.substring(0, change.indexOf('=')));
    }

    private static void socket(ProbeSession probe) {
        long first = revision(probe.write(put(probe.key("a"), "0")));
        LiveStream watch = probe.socket(
                "/v1/watch/ws", "{'create':{'id':1,'prefix':'" + probe.name() + "/','from':" + first + "}}");
        List<String> expected = new ArrayList<>(List.of(first + "=[put]"));
        expected.addAll(writeAndDelete(probe));
        List<Json> messages = through(probe, watch, revisionOf(expected.getLast()));
        probe.expect(Rule.WRONG_WATCH, "The changes on a WebSocket", expected, changes(messages));
    }

    /** Without {@code from}, a watch begins after the revision at which it was opened. */
    private static void filtered(ProbeSession probe) {
        probe.write(put(probe.key("a"), "0"));
        probe.write(delete(probe.key("a")));
        LiveStream watch = probe.stream(Space.KEYS.watch(probe) + "&filter=delete");
        List<String> expected = writeAndDelete(probe).stream()
                .filter(change -> change.contains("delete"))
                .toList();
        List<Json> messages = through(probe, watch, revisionOf(expected.getLast()));
        probe.expect(Rule.WRONG_WATCH, "The changes of a watch of deletions", expected, changes(messages));
    }

    private static void polled(ProbeSession probe) {
        List<String> expected = writeAndDelete(probe);
        long last = revisionOf(expected.getLast());
        // A watch with from begins as a stale read, so this read first brings the node up to date.
        probe.read(KeyProbes.range(probe));
        List<Json> pages = new ArrayList<>();
        long from = revisionOf(expected.getFirst());
        while (from <= last && pages.size() <= 2 * expected.size()) {
            pages.add(probe.read(Space.KEYS.watch(probe) + "&wait=1s&from=" + from)
                    .json());
            from = pages.getLast().get("next").asLong(from);
        }
        List<String> seen = changes(pages);
        probe.require(from > last || seen.size() > expected.size(), "the polls did not reach the last change");
        probe.expect(Rule.WRONG_WATCH, "The changes of long polls", expected, seen);
    }

    private static void waitingRead(ProbeSession probe) {
        String key = probe.key("a");
        waitForChange(probe, key, "\"0\"", put(key, "1"), 200);
        waitForChange(probe, key, tagOf(probe, key), put(key, "2"), 200);
        waitForChange(probe, key, tagOf(probe, key), delete(key), 404);
    }

    private static void waitingConfigRead(ProbeSession probe) {
        String entry = probe.entry("a");
        String layers = "/v1/config-apps/" + probe.name() + "?profiles=prod";
        probe.write(put(entry, "0"));
        int value = 0;
        for (String target : List.of(entry, "/v1/config?prefix=" + probe.name() + "/", layers)) {
            waitForChange(probe, target, tagOf(probe, target), put(entry, Integer.toString(++value)), 200);
        }
        waitForChange(probe, layers, tagOf(probe, layers), put(entry.replace("/prod/", "/_base/") + "b", "0"), 200);
        waitForChange(probe, layers, tagOf(probe, layers), delete(entry), 200);
    }

    private static String tagOf(ProbeSession probe, String target) {
        return probe.read(target).header("etag").orElse("");
    }

    /** The change mostly finds the read waiting, and sometimes comes first. */
    private static void waitForChange(ProbeSession probe, String target, String tag, ProbeRequest change, int status) {
        ProbeRequest waiting =
                get(target).with("If-None-Match", tag).with("Prefer", "wait=" + ProbeSession.LONG_WAIT.toSeconds());
        boolean isEarly = probe.random().nextInt(4) > 0;
        if (!isEarly) {
            probe.write(change);
        }
        Future<Reply> read = probe.begin(probe.other(), waiting);
        if (isEarly) {
            LockSupport.parkNanos(Duration.ofMillis(probe.random().nextInt(50)).toNanos());
            probe.write(change);
        }
        probe.expectEventually(
                Rule.SLEEPING_READ,
                "After a change, " + waiting + " went on waiting",
                () -> Optional.of(read.isDone()));
        Reply reply = probe.result(read);
        // A node that stops ends the wait with 304, or with 404 for a missing key.
        probe.require(reply.status() == status, waiting + " got " + reply.describe());
        probe.expect(
                Rule.SLEEPING_READ,
                "Whether " + waiting + " showed the change",
                true,
                !reply.header("etag").orElse("").equals(tag));
    }
}
