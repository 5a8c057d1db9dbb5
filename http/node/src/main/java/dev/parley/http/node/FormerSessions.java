package dev.parley.http.node;

import dev.parley.coordination.zookeeper.recipe.AnnouncedMember;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * Tells the sessions of running members from those of killed ones, for a recovered node that is about to replace their log. The wait must
 * end, or a forgotten copy would take over during the cluster's next restart. Used by one thread.
 */
final class FormerSessions {

    /** The highest {@code zookeeper.session-timeout}, and a margin because ZooKeeper expires sessions only at its ticks. */
    private static final Duration EXPIRY_MAX = Duration.ofSeconds(66);

    private final Predicate<AnnouncedMember> responds;
    private final Map<UUID, Long> firstSeenNanos = new HashMap<>();

    /** @param responds whether the announced process answers at its URL */
    FormerSessions(Predicate<AnnouncedMember> responds) {
        this.responds = responds;
    }

    /** Returns a member that is certainly running, or empty if all sessions may still expire. */
    Optional<AnnouncedMember> running(List<AnnouncedMember> announced, long nowNanos) {
        if (firstSeenNanos.isEmpty()) {
            announced.forEach(member -> firstSeenNanos.put(member.incarnation(), nowNanos));
        }
        return announced.stream()
                .filter(member -> {
                    Long since = firstSeenNanos.get(member.incarnation());
                    return since == null || nowNanos - since > EXPIRY_MAX.toNanos() || responds.test(member);
                })
                .findFirst();
    }
}
