package dev.parley.consistency.workload;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.json.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

/** Transfers between accounts whose total never changes. Finds transactions that are visible or done in part. */
final class BankWorkload implements Workload {
    static final String GUARANTEE = "transfers between accounts never change the total";

    private static final int ACCOUNTS = 6;
    private static final long OPENING_BALANCE = 100;

    private final String prefix;

    BankWorkload(String prefix) {
        this.prefix = prefix + "/bank/";
    }

    private String account(int number) {
        return prefix + number;
    }

    @Override
    public boolean prepare(List<NodeClient> nodes) {
        Map<String, Long> missing = new LinkedHashMap<>();
        Map<String, Json> balances = new LinkedHashMap<>();
        for (int a = 0; a < ACCOUNTS; a++) {
            missing.put(account(a), 0L);
            balances.put(account(a), Json.of(OPENING_BALANCE));
        }
        return Store.of(nodes.getFirst()).exchange(missing, balances).isDone();
    }

    @Override
    public Call next(int client, Random random) {
        if (random.nextInt(3) == 0) {
            return random.nextBoolean() ? readByList() : readByTransaction();
        }
        int from = random.nextInt(ACCOUNTS);
        int to = (from + 1 + random.nextInt(ACCOUNTS - 1)) % ACCOUNTS;
        long amount = 1 + random.nextInt(10);
        Json value = Store.object(Map.of("from", Json.of(from), "to", Json.of(to), "amount", Json.of(amount)));
        return new Call("transfer", "", value, node -> transfer(node, from, to, amount, value));
    }

    private Completion transfer(NodeClient node, int from, int to, long amount, Json value) {
        return Store.of(node).getAll(List.of(account(from), account(to))).then(value, items -> {
            long balance = items.get(0).number() - amount;
            if (balance < 0) {
                return Completion.fail(value, "not enough money");
            }
            Map<String, Long> revisions = Map.of(
                    account(from),
                    items.get(0).revision(),
                    account(to),
                    items.get(1).revision());
            Map<String, Json> balances = Map.of(
                    account(from),
                    Json.of(balance),
                    account(to),
                    Json.of(items.get(1).number() + amount));
            return Store.of(node).exchange(revisions, balances).completion(value);
        });
    }

    private Call readByList() {
        return new Call(
                "read", "", Json.NULL, node -> Store.of(node).list(prefix).then(listing -> {
                    Map<String, Json> balances = new LinkedHashMap<>();
                    listing.items().forEach((key, item) -> balances.put(key, item.value()));
                    return Completion.ok(new Json.Obj(balances)).with("revision", Json.of(listing.revision()));
                }));
    }

    private Call readByTransaction() {
        List<String> accounts =
                IntStream.range(0, ACCOUNTS).mapToObj(this::account).toList();
        return new Call(
                "read", "", Json.NULL, node -> Store.of(node).getAll(accounts).then(items -> {
                    Map<String, Json> balances = new LinkedHashMap<>();
                    for (int a = 0; a < ACCOUNTS; a++) {
                        balances.put(account(a), items.get(a).value());
                    }
                    return Completion.ok(new Json.Obj(balances));
                }));
    }

    @Override
    public List<Call> lastReads() {
        return List.of(readByList(), readByTransaction());
    }

    @Override
    public String guarantee() {
        return GUARANTEE;
    }

    @Override
    public List<RequiredOperation> requiredOperations() {
        return List.of(RequiredOperation.named("transfer"), RequiredOperation.named("read"));
    }

    @Override
    public Checker checker() {
        return Checkers.named("bank", Json.of(ACCOUNTS * OPENING_BALANCE)).orElseThrow();
    }
}
