package dev.parley.consistency.checker;

import dev.parley.consistency.history.History;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.Operations;
import dev.parley.consistency.json.Json;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Decides whether readers of a room or a channel get each message once, although they resume at another node each time.
 *
 * <p>A {@code follow} by the reader in its argument returns the next {@code messages}, and whether the node reported a {@code gap}. A
 * {@code drain} does the same until the reader has reached the end, and also returns what that node had {@code listed} before. That listing
 * is the reference, because a channel may lose acknowledged messages together with the nodes that held them. A gap
 * excuses nothing if that listing is {@code whole}, that is, if no message has been dropped.
 */
final class ResumedReadersChecker implements Checker {
    private record ReaderId(String topic, Json number) {}

    private static final class Progress {
        /** The operation that first returned each message. */
        private final Map<Json, Operation> received = new HashMap<>();

        private boolean hasGap;
    }

    @Override
    public Verdict check(History history, SearchLimits limits) {
        var judgement = new Judgement(Rule.MISSED_MESSAGE, Rule.REPEATED_MESSAGE);
        Map<ReaderId, Progress> readers = new HashMap<>();
        for (Operation operation : Operations.pair(history)) {
            if (!Set.of("post", "follow", "drain").contains(operation.f())) {
                throw operation.unknownTo("resumed-readers");
            }
            if (operation.ok() && !operation.f().equals("post")) {
                var id = new ReaderId(operation.key(), operation.input());
                check(operation, readers.computeIfAbsent(id, absent -> new Progress()), judgement);
            }
        }
        return judgement.verdict(Map.of());
    }

    private static void check(Operation read, Progress reader, Judgement judgement) {
        String name = "Reader " + read.input().text() + " of " + read.key();
        reader.hasGap |= read.output().get("gap").isTrue();
        for (Json message : read.output().get("messages").items()) {
            Operation first = reader.received.putIfAbsent(message, read);
            judgement.apply(
                    Rule.REPEATED_MESSAGE,
                    first == null,
                    () -> name + " got message " + message.text() + " twice.",
                    first == null || first.id() == read.id() ? new Operation[] {read} : new Operation[] {read, first});
        }
        if (reader.hasGap && !read.output().get("whole").isTrue()) {
            return;
        }
        for (Json message : read.output().get("listed").items()) {
            judgement.apply(
                    Rule.MISSED_MESSAGE,
                    reader.received.containsKey(message),
                    () -> name + " never got message " + message.text()
                            + (reader.hasGap
                                    ? ". A node reported a gap, but nothing had been dropped."
                                    : ", and no node reported a gap."),
                    read);
        }
    }
}
