package dev.parley.coordination.gossip.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.data.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MessageBufferTest {
    private final MessageBuffer buffer = new MessageBuffer();

    private static ChannelMessage message(int publisher, long sequence) {
        return new ChannelMessage(new Publisher("n", publisher), sequence, 0, Bytes.EMPTY);
    }

    @Test
    void aReadEqualsAFilterOverAllMessages() {
        Random random = new Random(1);
        List<ChannelMessage> model = new ArrayList<>();
        for (int step = 1; step <= 2_000; step++) {
            model.add(message(random.nextInt(4), step));
            buffer.add(model.getLast());
            while (!model.isEmpty() && random.nextInt(3) == 0) {
                model.removeFirst();
                buffer.removeOldest();
            }
            Position position = Position.START;
            for (int i = 0; i < 4; i++) {
                position = position.with(message(random.nextInt(4), step - random.nextInt(40)));
            }
            List<ChannelMessage> unread = new ArrayList<>(model);
            unread.removeIf(position::covers);
            int limit = 1 + random.nextInt(30);
            assertEquals(unread.stream().limit(limit).toList(), buffer.unread(position::covers, limit));
            assertEquals(model.stream().mapToInt(ChannelMessage::bytes).sum(), buffer.bytes());
            if (random.nextInt(50) == 0) {
                model.removeIf(position::covers);
                buffer.removeIf(position::covers);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5_000, 9_999, 10_000})
    void aReadExaminesFewMessagesOfAFullBuffer(int read) {
        for (int i = 1; i <= 10_000; i++) {
            buffer.add(message(i % 3, i));
        }
        AtomicInteger examined = new AtomicInteger();

        List<ChannelMessage> page = buffer.unread(
                message -> {
                    examined.incrementAndGet();
                    return message.sequence() <= read;
                },
                10);

        assertEquals(Math.min(10, 10_000 - read), page.size());
        assertTrue(examined.get() < 50, examined + " messages were examined");
    }
}
