package dev.parley.consistency.workload;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.client.Pages;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Appends entries to a few ledgers, reads them from the beginning, and asks for proofs. Finds gaps, changed entries, missing acknowledged ones, and entries
 * that are not in the tree whose root the node shows.
 */
final class LedgerWorkload implements Workload {
    static final String GUARANTEE = "ledger entries have no gaps, never change, and have valid proofs";

    private final KeyChoice ledgers;
    private final AtomicLong elements = new AtomicLong();

    LedgerWorkload(String prefix) {
        // The name of a ledger is one segment of a path.
        this.ledgers = new KeyChoice(prefix.replaceAll("[^A-Za-z0-9]", "-").replaceAll("^-+", "") + "-ledger", 2, 300);
    }

    @Override
    public Call next(int client, Random random) {
        String ledger = name(ledgers.next(random));
        return switch (random.nextInt(8)) {
            case 0 -> read(ledger);
            case 1 -> prove(ledger, random.nextLong(1, Long.MAX_VALUE));
            default -> append(ledger, Json.of(elements.incrementAndGet()));
        };
    }

    private static String name(String key) {
        return key.replace('/', '-');
    }

    private static String path(String ledger) {
        return "/v1/ledgers/" + ledger;
    }

    private static Call append(String ledger, Json element) {
        return new Call("append", ledger, element, node -> {
            Map<String, Json> entry = new LinkedHashMap<>();
            entry.put("key", Json.of("k"));
            entry.put("value", Json.of(element.text()));
            Reply reply = node.send(
                    "POST",
                    path(ledger) + "/entries",
                    Map.of("Content-Type", "application/json"),
                    Store.object(entry).text());
            Completion completion = Completion.ofWrite(reply, element);
            return reply.success() ? completion.with("entry", entry(reply.json(), element)) : completion;
        });
    }

    /** The members of an entry that the checker compares. */
    private static Json entry(Json answer, Json element) {
        Map<String, Json> members = new LinkedHashMap<>();
        members.put("sequence", answer.get("sequence"));
        members.put("stamp", answer.get("stamp"));
        members.put("hash", answer.get("hash"));
        members.put("element", element);
        return Store.object(members);
    }

    private static Call read(String ledger) {
        return new Call("read", ledger, Json.NULL, node -> {
            Pages pages = Pages.read(node, path(ledger) + "/entries", "after");
            return pages.complete()
                    ? Completion.ok(new Json.Array(pages.items().stream()
                            .map(item -> entry(item, element(item)))
                            .toList()))
                    : Completion.readFailed(pages.last());
        });
    }

    private static Json element(Json item) {
        String text = item.get("value").asText();
        return text.matches("[0-9]{1,18}") ? Json.of(Long.parseLong(text)) : Json.of(text);
    }

    /** Asks for the proof of one of the entries; {@code choice} modulo their number selects it. */
    private static Call prove(String ledger, long choice) {
        return new Call("prove", ledger, Json.NULL, node -> {
            Reply root = node.send("GET", path(ledger) + "/root");
            if (root.status() != 200) {
                return Completion.readFailed(root);
            }
            long count = root.member("count").asLong(0);
            if (count == 0) {
                return Completion.ok(Json.NULL);
            }
            long sequence = 1 + choice % count;
            Reply reply = node.send("GET", path(ledger) + "/entries/" + sequence + "/proof");
            if (reply.status() != 200) {
                return Completion.readFailed(reply);
            }
            Map<String, Json> proof = new LinkedHashMap<>();
            proof.put("sequence", Json.of(sequence));
            proof.put("hash", reply.member("leaf"));
            proof.put("count", reply.member("count"));
            proof.put("root", reply.member("root"));
            proof.put("holds", Json.of(TreeProof.holds(reply.json(), sequence - 1)));
            proof.put("shown_count", Json.of(count));
            proof.put("shown_root", root.member("root"));
            return Completion.ok(Store.object(proof));
        });
    }

    @Override
    public List<Call> lastReads() {
        List<Call> calls = new ArrayList<>();
        for (String ledger : ledgers.used()) {
            calls.add(read(name(ledger)));
            calls.add(prove(name(ledger), Long.MAX_VALUE));
        }
        return calls;
    }

    @Override
    public String guarantee() {
        return GUARANTEE;
    }

    @Override
    public List<RequiredOperation> requiredOperations() {
        return List.of(RequiredOperation.named("append"), RequiredOperation.named("read", "prove"));
    }

    @Override
    public Checker checker() {
        return Checkers.named("ledger").orElseThrow();
    }
}
