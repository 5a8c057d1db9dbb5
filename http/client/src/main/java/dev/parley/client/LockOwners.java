package dev.parley.client;

import dev.parley.client.failover.ClientRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Knows which names the program holds already, through one of its threads or as a supervised process, so that it never waits for itself. */
final class LockOwners {
    private record Owner(Thread thread, String name) {}

    private final Map<String, String> environment;
    private final Map<Owner, List<HeldLock>> held = new HashMap<>();

    /** @param environment the variables of this process */
    LockOwners(Map<String, String> environment) {
        this.environment = environment;
    }

    /** Makes the calling thread the owner of a lock, until the lock ends. */
    void add(HeldLock lock) {
        var owner = new Owner(Thread.currentThread(), lock.name());
        synchronized (this) {
            held.computeIfAbsent(owner, _ -> new ArrayList<>()).add(lock);
        }
        lock.ended().thenRun(() -> remove(owner, lock));
    }

    private synchronized void remove(Owner owner, HeldLock lock) {
        held.computeIfPresent(owner, (_, locks) -> {
            locks.remove(lock);
            return locks.isEmpty() ? null : locks;
        });
    }

    /** @throws ParleyException if the request would wait for something that the calling thread holds */
    synchronized void refuseNested(LockRequest inner) {
        for (HeldLock outer : held.getOrDefault(new Owner(Thread.currentThread(), inner.name()), List.of())) {
            if (outer.isHeld() && outer.request().excludes(inner)) {
                throw new ParleyException(
                        ParleyException.Outcome.NOT_APPLIED,
                        "this thread already holds the " + outer.request().kind().noun + " " + inner.name()
                                + ", so it would wait for itself; use what it holds, or another name");
            }
        }
    }

    /** The fence that exempts the program of a process from that process's hold on its name. */
    Optional<String> processFence(String name) {
        String token = environment.getOrDefault("PARLEY_TOKEN", "");
        return name.equals(environment.get("PARLEY_PROCESS")) && !token.isEmpty()
                ? Optional.of("process/" + ClientRequest.encode(name) + ":" + ClientRequest.encode(token))
                : Optional.empty();
    }
}
