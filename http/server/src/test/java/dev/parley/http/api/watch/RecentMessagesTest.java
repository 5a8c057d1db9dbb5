package dev.parley.http.api.watch;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.api.watch.RecentMessages.Messages;
import dev.parley.store.watch.WatchCursor.Step.AtEnd;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RecentMessagesTest {
    private final RecentMessages recent = new RecentMessages();

    private static Messages of(int bytes, long upTo) {
        return new Messages(new byte[bytes], upTo, new AtEnd());
    }

    @Test
    void theyAreFoundByFormAndPlaceAndTheFirstOnesStay() {
        recent.add("a", 7, new Messages(new byte[] {1}, 8, new AtEnd()));
        recent.add("a", 7, new Messages(new byte[] {2}, 9, new AtEnd()));
        Messages found = recent.find("a", 7).orElseThrow();
        assertArrayEquals(new byte[] {1}, found.bytes());
        assertEquals(8, found.upTo());
        assertEquals(Optional.empty(), recent.find("b", 7));
        assertEquals(Optional.empty(), recent.find("a", 8));
    }

    @Test
    void theOldestGoWhenThereAreTooManyAndLargeOnesAreNotKept() {
        int each = RecentMessages.MESSAGES_BYTES_MAX;
        int room = RecentMessages.BYTES_MAX / each;
        for (int i = 0; i < 3 * room; i++) {
            recent.add("a", i, of(each, i + 1));
        }
        recent.add("large", 1, of(each + 1, 2));
        assertEquals(Optional.empty(), recent.find("large", 1));
        assertEquals(
                2L * room,
                LongStream.range(0, 3L * room)
                        .filter(from -> recent.find("a", from).isPresent())
                        .findFirst()
                        .orElseThrow());
    }
}
