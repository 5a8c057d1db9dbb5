package dev.parley.consistency.maintenance;

import dev.parley.consistency.workload.ClientProcess;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A service with two instances under {@code parley run}, one of them in the canaries' zone. The program prints the value that it has started
 * with, and becomes ready only if that value is positive. Thread-safe.
 */
final class DeployedService {
    static final String PATH = "orders/prod/pool";
    static final String CANARY_ZONE = "zone=a";

    private static final List<String> ZONES = List.of(CANARY_ZONE, "zone=b");
    private static final int START_ATTEMPTS = 2;

    private record Instance(String name, String zone, ClientProcess process) {
        List<Long> values() {
            return process.output().stream().map(value -> value.asLong(0)).toList();
        }

        boolean gotBadValue() {
            return values().stream().anyMatch(value -> value < 0);
        }
    }

    private final MaintenanceSite site;
    private final List<Instance> started = new CopyOnWriteArrayList<>();
    private final Map<String, Instance> currentByZone = new ConcurrentHashMap<>();
    private int starts;

    DeployedService(MaintenanceSite site) {
        this.site = site;
    }

    void start() {
        site.call("PUT", "/v1/config/" + PATH, "1");
        deploy();
    }

    /** Replaces the instances as Kubernetes does: a successor with a new name starts before its predecessor gets SIGTERM. */
    synchronized String deploy() {
        for (String zone : ZONES) {
            Instance former = currentByZone.put(zone, startInstance(zone, 1));
            if (former != null) {
                requireRunning(former);
                former.process().process().destroy();
                MaintenanceSite.await(former.process()::hasEnded, () -> former.name() + " did not stop");
            }
        }
        return ZONES.size() + " instances replaced";
    }

    private Instance startInstance(String zone, int attempt) {
        String name = "orders-" + starts++;
        ClientProcess process = site.programs()
                .command(
                        site.endpoints(),
                        "run",
                        "orders",
                        "--env=prod",
                        "--instance=" + name + "," + zone,
                        "--splay=0s",
                        "--ready=test $POOL -gt 0",
                        "--ready-timeout=3s",
                        "--",
                        "sh",
                        "-c",
                        "echo $POOL; exec sleep 1000000");
        var instance = new Instance(name, zone, process);
        started.add(instance);
        MaintenanceSite.await(
                () -> process.hasEnded() || instance.values().stream().anyMatch(value -> value > 0),
                () -> name + " did not become ready: " + process.errors());
        if (process.hasEnded() && instance.gotBadValue() && attempt < START_ATTEMPTS) {
            // A first start that fails rejects its value and exits. A supervisor then starts another instance.
            return startInstance(zone, attempt + 1);
        }
        requireRunning(instance);
        return instance;
    }

    private static void requireRunning(Instance instance) {
        if (instance.process().hasEnded()) {
            throw new FailedCall(
                    instance.name() + " exited: " + instance.process().errors());
        }
    }

    /** Must not be called during a roll-out. */
    void verify() {
        long stable = site.call("GET", "/v1/config/" + PATH, "").asLong(0);
        for (Instance instance : currentByZone.values()) {
            requireRunning(instance);
            MaintenanceSite.await(
                    () -> instance.values().getLast() == stable,
                    () -> instance.name() + " runs " + instance.values().getLast() + " instead of " + stable);
        }
        for (Instance instance : started) {
            if (!instance.zone().equals(CANARY_ZONE) && instance.gotBadValue()) {
                started.remove(instance); // Later actions are judged by themselves.
                throw new FailedCall(instance.name() + " is no canary, but got a bad value");
            }
        }
    }
}
