package dev.parley.coordination.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RetentionLimitTest {
    private static final class Messages implements RetentionLimit.Buffer {
        final Deque<Integer> sizes = new ArrayDeque<>();

        long bytes() {
            return sizes.stream().mapToLong(Integer::longValue).sum();
        }

        @Override
        public long shrinkTo(long bytesMax) {
            while (bytes() > bytesMax) {
                sizes.remove();
            }
            return bytes();
        }
    }

    @Test
    void busyBuffersStayWithinTheLimitAndAQuietOneKeepsItsMessage() {
        SplittableRandom random = new SplittableRandom(1);
        RetentionLimit limit = new RetentionLimit(100_000);
        List<Messages> buffers = Stream.generate(Messages::new).limit(20).toList();
        buffers.getFirst().sizes.add(500);
        limit.added(500, buffers);

        for (int i = 0; i < 5_000; i++) {
            int size = random.nextInt(1, 2_000);
            buffers.get(random.nextInt(1, buffers.size())).sizes.add(size);
            limit.added(size, buffers);

            assertTrue(buffers.stream().mapToLong(Messages::bytes).sum() <= 100_000);
        }

        assertEquals(500, buffers.getFirst().bytes());
        assertTrue(buffers.stream().mapToLong(Messages::bytes).sum() > 60_000, "most of the limit is in use");
    }
}
