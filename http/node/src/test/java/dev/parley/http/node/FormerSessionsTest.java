package dev.parley.http.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.coordination.zookeeper.recipe.AnnouncedMember;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class FormerSessionsTest {
    private static final AnnouncedMember FIRST = new AnnouncedMember("n1", new UUID(0, 1), "http://n1", "1", false);
    private static final AnnouncedMember SECOND = new AnnouncedMember("n2", new UUID(0, 2), "http://n2", "1", false);

    private final FormerSessions unreachable = new FormerSessions(member -> false);

    @Test
    void aMemberThatRespondsIsRunning() {
        assertEquals(Optional.of(SECOND), new FormerSessions(SECOND::equals).running(List.of(FIRST, SECOND), 0));
    }

    @Test
    void aSilentMemberIsRunningOnlyIfItOutlivesTheLongestSession() {
        assertEquals(Optional.empty(), unreachable.running(List.of(FIRST, SECOND), 0));
        assertEquals(
                Optional.empty(),
                unreachable.running(List.of(SECOND), Duration.ofSeconds(62).toNanos()));
        assertEquals(
                Optional.of(SECOND),
                unreachable.running(List.of(SECOND), Duration.ofSeconds(70).toNanos()));
    }

    @Test
    void aMemberThatArrivesDuringTheWaitIsRunning() {
        assertEquals(Optional.empty(), unreachable.running(List.of(FIRST), 0));
        assertEquals(Optional.of(SECOND), unreachable.running(List.of(FIRST, SECOND), 1));
    }
}
