package dev.parley.http.etcd;

import dev.parley.store.turns.Mutex;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The calls of the etcd API that this node serves. Any thread. The classes of the messages take 50 ms to load, so they are not touched
 * before the first call.
 */
public final class EtcdApi {
    private final Mutex lock = new Mutex();
    private final EtcdNode node;
    private volatile Optional<Calls> calls = Optional.empty();

    private record Calls(Map<String, EtcdCall> byPath, Map<String, EtcdCall> byRpc) {}

    public EtcdApi(EtcdNode node) {
        this.node = node;
    }

    public EtcdNode node() {
        return node;
    }

    /** @param path below {@code /v3/} */
    Optional<EtcdCall> byPath(String path) {
        return Optional.ofNullable(calls().byPath().get(path));
    }

    /** @param rpc service and method */
    public Optional<EtcdCall> byRpc(String rpc) {
        return Optional.ofNullable(calls().byRpc().get(rpc));
    }

    /** As {@link EtcdCall#isPrompt}. Never waits, so it is false until another call has loaded the classes. */
    public boolean isPrompt(String rpc) {
        return calls.isPresent() && byRpc(rpc).filter(EtcdCall::isPrompt).isPresent();
    }

    private Calls calls() {
        return calls.orElseGet(this::load);
    }

    private Calls load() {
        return lock.get(() -> {
            if (calls.isEmpty()) {
                Map<String, EtcdCall> byPath = new HashMap<>();
                Map<String, EtcdCall> byRpc = new HashMap<>();
                for (EtcdCall call : EtcdCalls.of(node)) {
                    byPath.put(call.path(), call);
                    byRpc.put(call.rpc(), call);
                }
                new HealthCalls(node).all().forEach(call -> byRpc.put(call.rpc(), call));
                for (String former : List.of("revoke", "timetolive", "leases")) {
                    byPath.put("kv/lease/" + former, byPath.get("lease/" + former));
                }
                calls = Optional.of(new Calls(Map.copyOf(byPath), Map.copyOf(byRpc)));
            }
            return calls.get();
        });
    }
}
