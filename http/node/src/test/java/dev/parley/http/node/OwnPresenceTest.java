package dev.parley.http.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.coordination.zookeeper.recipe.AnnouncedMember;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class OwnPresenceTest {
    private static final AnnouncedMember SELF = new AnnouncedMember("n1", new UUID(0, 1), "http://n1", "1", false);
    private static final AnnouncedMember OTHER = new AnnouncedMember("n2", new UUID(0, 2), "http://n2", "1", false);

    private final Presence presence = new Presence();

    @Test
    void aNodeThatServesIsAliveBeforeItHearsOfItsOwnAnnouncement() {
        assertEquals(Set.of(), presence.alive());

        presence.include(SELF);
        assertEquals(Set.of("n1"), presence.alive());

        presence.update(List.of(OTHER));
        assertEquals(Set.of("n1", "n2"), presence.alive());
        assertEquals(List.of("http://n2"), presence.urlsOfOthers("n1"));
        assertEquals(List.of(OTHER), presence.everyone());
    }

    @Test
    void aNodeThatLeavesIsNoLongerAlive() {
        presence.include(SELF);
        presence.update(List.of(new AnnouncedMember("n1", SELF.incarnation(), "http://n1", "1", true), OTHER));

        assertEquals(Set.of("n2"), presence.alive());
    }
}
