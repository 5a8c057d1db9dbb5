package dev.parley.http.node.event;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.coordination.event.Event;
import dev.parley.coordination.event.EventLog;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

final class RedistributionHoldTest {
    private final EventLog events = new EventLog("n1", "incarnation", () -> 0);
    private final RedistributionHold hold = new RedistributionHold(events, () -> 0);

    private static Event event(String name) {
        return new Event(
                "c-1", Event.Scope.CLUSTER, Event.PROCESSES, name, "", 0, 1, OptionalLong.of(1), "", List.of());
    }

    @Test
    @DisplayName("while processes move between nodes events are held back, and pass in order afterwards")
    void theLevelIsRaisedWhileProcessesMove() {
        hold.follow(List.of(event("process_stopped"), event("redistribution_begun")));
        assertEquals(Event.PRIORITY_MAX, events.level().level());
        long before = events.newest();
        events.add(Event.SYSTEM, "held", "");
        assertEquals(before, events.newest());

        hold.follow(List.of(event("redistribution_ended")));
        assertEquals(0, events.level().level());
        assertEquals(before + 2, events.newest(), "what was held, and that the level fell");
    }

    @Test
    @DisplayName("a leader that dies in the middle holds nothing up for ever")
    void theLevelFallsByItself() {
        hold.follow(List.of(event("redistribution_begun")));
        events.expire(RedistributionHold.OVER_WITHIN.toNanos());
        assertEquals(0, events.level().level());
        hold.follow(List.of(event("redistribution_begun"), event("redistribution_begun")));
        hold.follow(List.of(event("redistribution_ended")));
        assertEquals(0, events.level().level(), "the next leader begins anew, once");
    }
}
