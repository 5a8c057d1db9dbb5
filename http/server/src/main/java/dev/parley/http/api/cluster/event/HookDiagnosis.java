package dev.parley.http.api.cluster.event;

import dev.parley.coordination.hook.HookTarget;
import dev.parley.coordination.outgoing.ConnectionFailure;
import dev.parley.coordination.outgoing.Egress;
import dev.parley.coordination.outgoing.UrlHost;
import dev.parley.store.view.Hooks.Hook;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Finds the hooks that this node would never call, so that nobody has to miss an event to find out. This runs whenever hooks are shown,
 * because a hook that worked when it was saved can be blocked later, for example when access control is enforced.
 *
 * @param hosts the setting {@code hooks.hosts}
 */
record HookDiagnosis(List<String> hosts, Egress egress) {
    private static final long LOOKUP_TIMEOUT_SECONDS = 2;

    /** Returns the reasons by the ids of their hooks. */
    Map<String, String> obstacles(List<Hook> hooks) {
        Map<HookTarget, CompletableFuture<Optional<String>>> refusals = new HashMap<>();
        hooks.forEach(
                hook -> HookTarget.of(hook.url()).ifPresent(target -> refusals.computeIfAbsent(target, this::check)));
        Map<String, String> obstacles = new HashMap<>();
        for (Hook hook : hooks) {
            if (hook.events().stream().allMatch(event -> event.startsWith("breaker_"))) {
                obstacles.put(hook.id(), "Events in the category \"hooks\" are never delivered to hooks.");
            }
            HookTarget.of(hook.url())
                    .map(refusals::get)
                    .flatMap(CompletableFuture::join)
                    .ifPresent(reason -> obstacles.put(hook.id(), reason));
        }
        return obstacles;
    }

    private CompletableFuture<Optional<String>> check(HookTarget target) {
        if (!target.isAmong(hosts)) {
            return CompletableFuture.completedFuture(
                    Optional.of("The setting hooks.hosts does not allow " + target + "."));
        }
        // A lookup cannot be interrupted, and a name server that hangs must not block the response.
        return CompletableFuture.supplyAsync(() -> lookUp(target), Thread::startVirtualThread)
                .completeOnTimeout(Optional.empty(), LOOKUP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    private Optional<String> lookUp(HookTarget target) {
        try {
            egress.route(new UrlHost(target.host(), target.port()));
            return Optional.empty();
        } catch (ConnectionFailure failure) {
            String cause = String.valueOf(failure.getMessage());
            return Optional.of(cause.replaceFirst("^the ", "The ") + ".");
        }
    }
}
