package dev.parley.http.cli.bench.load;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.LongSupplier;
import org.HdrHistogram.Histogram;

/**
 * Many people in one chat room, over all nodes, who talk in turn: how long after it was sent a message is at each of the others.
 * One thread reads and writes for all of them.
 */
public final class ChatBench implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration SETTLING = Duration.ofSeconds(3);
    private static final byte[] MARK = "\"text\":\"m".getBytes(StandardCharsets.US_ASCII);

    /**
     * What to measure.
     *
     * @param messagesPerSecond of all together
     * @param mute of other people in the room, who never read what they are sent
     * @param warmup talk before it, not measured
     */
    public record Plan(
            List<InetSocketAddress> targets,
            int people,
            int mute,
            int messagesPerSecond,
            Duration warmup,
            Duration duration,
            BenchAccess access) {
        public Plan {
            targets = List.copyOf(targets);
        }
    }

    /**
     * What came of it.
     *
     * @param expected each message at everybody but who sent it
     * @param dropped people whose connection ended
     */
    public record Report(
            int people,
            int messages,
            long expected,
            long received,
            long doubled,
            int dropped,
            long p50Millis,
            long p99Millis,
            long maxMillis) {
        public String text() {
            return "people=" + people + " messages=" + messages + " expected=" + expected + " received=" + received
                    + " doubled=" + doubled + " dropped=" + dropped + " p50_ms=" + p50Millis + " p99_ms=" + p99Millis
                    + " max_ms=" + maxMillis;
        }

        public boolean isComplete() {
            return received == expected && doubled == 0 && dropped == 0;
        }
    }

    /** Somebody in the room. */
    private static final class Person {
        private final SocketChannel channel;
        private final FrameParser parser = new FrameParser();
        private final BitSet seen = new BitSet();
        private boolean present;

        Person(SocketChannel channel) {
            this.channel = channel;
        }
    }

    private final Plan plan;
    private final LongSupplier nanos;
    private final Selector selector;
    private final String room;
    private final List<Person> people = new ArrayList<>();
    private final List<SocketChannel> mute = new ArrayList<>();
    private final List<Long> sentNanos = new ArrayList<>();
    private final Histogram latencyMicros = new Histogram(3);
    private final ByteBuffer buffer = ByteBuffer.allocate(64 << 10);
    private int measuredFrom;
    private int present;
    private int dropped;
    private long received;
    private long doubled;

    private ChatBench(Plan plan, LongSupplier nanos) throws IOException {
        this.plan = plan;
        this.nanos = nanos;
        this.selector = Selector.open();
        this.room = "bench-" + nanos.getAsLong(); // what an earlier run said may still be on its way
    }

    /** @param nanos monotonic; @throws IllegalStateException when not everybody gets in */
    public static Report run(Plan plan, LongSupplier nanos) {
        try (ChatBench bench = new ChatBench(plan, nanos)) {
            bench.enter();
            bench.talk(plan.warmup());
            bench.hold(SETTLING);
            bench.beginMeasuring();
            bench.talk(plan.duration());
            bench.hold(SETTLING);
            return bench.report();
        } catch (IOException failure) {
            throw new IllegalStateException(failure.getMessage(), failure);
        }
    }

    private void beginMeasuring() {
        measuredFrom = sentNanos.size();
        received = 0;
        latencyMicros.reset();
    }

    private void enter() throws IOException {
        for (int i = 0; i < plan.people() + plan.mute(); i++) {
            boolean reads = i < plan.people();
            SocketChannel channel = SocketChannel.open();
            if (!reads) {
                channel.setOption(StandardSocketOptions.SO_RCVBUF, 4 << 10);
                mute.add(channel);
            }
            channel.connect(plan.targets().get(i % plan.targets().size()));
            channel.write(ByteBuffer.wrap(("GET /v1/chat/rooms/" + room + "/ws?user=p" + i
                            + " HTTP/1.1\r\nHost: localhost\r\n" + plan.access().header()
                            + "Connection: Upgrade\r\nUpgrade: websocket\r\n"
                            + "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n")
                    .getBytes(StandardCharsets.US_ASCII)));
            if (reads) {
                Person person = new Person(channel);
                people.add(person);
                channel.configureBlocking(false);
                channel.register(selector, SelectionKey.OP_READ, person);
            }
            read(1);
        }
        long end = nanos.getAsLong() + PATIENCE.toNanos();
        while (present < plan.people() && dropped == 0 && nanos.getAsLong() - end < 0) {
            read(100);
        }
        if (present < plan.people()) {
            throw new IllegalStateException(present + " of " + plan.people() + " clients joined the chat room, and "
                    + dropped + " were disconnected");
        }
    }

    /** At a steady rate, whatever comes back. */
    private void talk(Duration time) throws IOException {
        long period = 1_000_000_000L / plan.messagesPerSecond();
        long next = nanos.getAsLong();
        long end = next + time.toNanos();
        for (; next - end < 0; next += period) {
            for (long left = next - nanos.getAsLong(); left > 0; left = next - nanos.getAsLong()) {
                read(Math.max(1, left / 1_000_000));
            }
            say();
        }
    }

    private void say() throws IOException {
        int number = sentNanos.size();
        Person person = people.get(number % people.size());
        person.seen.set(number); // it does not get its own
        sentNanos.add(nanos.getAsLong());
        ByteBuffer frame = FrameParser.masked(
                FrameParser.TEXT,
                ("m" + number + " and some more words, as people use them").getBytes(StandardCharsets.US_ASCII));
        try {
            person.channel.write(frame);
        } catch (IOException closedByItsNode) {
            return; // counted as dropped when its end is read
        }
        if (frame.hasRemaining()) {
            throw new IllegalStateException("a node has stopped reading chat messages");
        }
    }

    private void hold(Duration time) throws IOException {
        long end = nanos.getAsLong() + time.toNanos();
        for (long left = time.toNanos(); left > 0; left = end - nanos.getAsLong()) {
            read(Math.max(1, left / 1_000_000));
        }
    }

    private void read(long waitMillis) throws IOException {
        selector.select(waitMillis);
        for (SelectionKey key : selector.selectedKeys()) {
            Person person = (Person) key.attachment();
            if (hasEnded(person)) {
                dropped++;
                key.cancel();
            } else {
                person.parser.read(buffer.flip(), (opcode, payload) -> came(person, opcode, payload));
            }
        }
        selector.selectedKeys().clear();
    }

    /** Else what came is in the buffer. */
    private boolean hasEnded(Person person) {
        try {
            return person.channel.read(buffer.clear()) < 0;
        } catch (IOException reset) {
            return true;
        }
    }

    private void came(Person person, int opcode, ByteBuffer payload) {
        if (!person.present) {
            person.present = true; // the history comes first
            present++;
        } else if (opcode == FrameParser.TEXT) {
            heard(person, number(payload));
        } else if (opcode == FrameParser.PING) {
            byte[] content = new byte[payload.remaining()];
            payload.get(content);
            try {
                person.channel.write(FrameParser.masked(FrameParser.PING + 1, content));
            } catch (IOException broken) {
                throw new IllegalStateException(broken);
            }
        }
    }

    /** Of the message; -1 when the frame is none. */
    private static int number(ByteBuffer payload) {
        int at = 0;
        for (int matched = 0; matched < MARK.length; at++) {
            if (at == payload.limit()) {
                return -1;
            }
            matched = payload.get(at) == MARK[matched] ? matched + 1 : payload.get(at) == MARK[0] ? 1 : 0;
        }
        int number = 0;
        for (; payload.get(at) != ' '; at++) {
            number = 10 * number + payload.get(at) - '0';
        }
        return number;
    }

    private void heard(Person person, int number) {
        if (number < measuredFrom) {
            return;
        }
        if (person.seen.get(number)) {
            doubled++;
            return;
        }
        person.seen.set(number);
        received++;
        latencyMicros.recordValue(Math.max(0, nanos.getAsLong() - sentNanos.get(number)) / 1_000);
    }

    private Report report() {
        int messages = sentNanos.size() - measuredFrom;
        return new Report(
                people.size(),
                messages,
                (long) messages * (people.size() - 1),
                received,
                doubled,
                dropped,
                latencyMicros.getValueAtPercentile(50) / 1_000,
                latencyMicros.getValueAtPercentile(99) / 1_000,
                latencyMicros.getMaxValue() / 1_000);
    }

    @Override
    public void close() throws IOException {
        for (Person person : people) {
            person.channel.close();
        }
        for (SocketChannel channel : mute) {
            channel.close();
        }
        selector.close();
    }
}
