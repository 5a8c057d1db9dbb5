package dev.parley.coordination.gossip.channel;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Malformed;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** What nodes tell each other about channels. */
sealed interface TopicMessage {
    /** @param dropped what the receiver lacks and the sender has dropped. It is encoded last, and only if there is any. */
    record Published(String topic, List<Topic.Sent> messages, Position dropped) implements TopicMessage {}

    /**
     * How far the sender is in each topic within a range of names.
     *
     * @param until the first name after the range; empty if the range has no end
     */
    record Newest(SortedMap<String, Position> positions, String from, String until) implements TopicMessage {
        /** Splits the positions into messages of about this size, because after many starts they exceed what a link can carry. */
        static List<Newest> split(SortedMap<String, Position> positions, int bytesMax) {
            List<Newest> parts = new ArrayList<>();
            String from = "";
            int bytes = 0;
            for (var topic : positions.entrySet()) {
                int size = topic.getValue().seen().keySet().stream()
                        .mapToInt(publisher -> Short.BYTES + publisher.node().length() + 2 * Long.BYTES)
                        .sum();
                if (bytes > 0 && bytes + size > bytesMax) {
                    parts.add(new Newest(positions.subMap(from, topic.getKey()), from, topic.getKey()));
                    from = topic.getKey();
                    bytes = 0;
                }
                bytes += size;
            }
            parts.add(new Newest(positions.tailMap(from), from, ""));
            return parts;
        }

        boolean includes(String topic) {
            return topic.compareTo(from) >= 0 && (until.isEmpty() || topic.compareTo(until) < 0);
        }
    }

    default Bytes encode() {
        BinaryWriter out = new BinaryWriter(256);
        switch (this) {
            case Published(String topic, List<Topic.Sent> messages, Position dropped) -> {
                out.u8(1).text(topic).i32(messages.size());
                for (Topic.Sent sent : messages) {
                    sent.message().writeTo(out);
                    out.i64(sent.floor());
                }
                if (!dropped.equals(Position.START)) {
                    write(out, dropped);
                }
            }
            case Newest(var positions, String from, String until) -> {
                out.u8(2).i32(positions.size());
                positions.forEach((topic, position) -> write(out.text(topic), position));
                out.text(from).text(until);
            }
        }
        return out.toBytes();
    }

    /** @throws Malformed when it is none */
    static TopicMessage decode(Bytes content) {
        BinaryReader in = new BinaryReader(content);
        return switch (in.u8()) {
            case 1 -> {
                String topic = in.text();
                yield new Published(
                        topic,
                        in.list(content.size(), () -> new Topic.Sent(ChannelMessage.read(in), in.i64())),
                        in.isAtEnd() ? Position.START : position(in, content.size()));
            }
            case 2 -> {
                SortedMap<String, Position> positions = new TreeMap<>();
                int topics = in.count(CountedLimit.CHANNELS.ceiling());
                for (int i = 0; i < topics; i++) {
                    positions.put(in.text(), position(in, content.size()));
                }
                yield new Newest(positions, in.text(), in.text());
            }
            default -> throw new Malformed("unknown channel message type");
        };
    }

    private static void write(BinaryWriter out, Position position) {
        out.i32(position.seen().size());
        position.seen()
                .forEach((publisher, sequence) ->
                        out.text(publisher.node()).i64(publisher.incarnation()).i64(sequence));
    }

    private static Position position(BinaryReader in, int countMax) {
        SortedMap<Publisher, Long> seen = new TreeMap<>();
        int count = in.count(countMax);
        for (int i = 0; i < count; i++) {
            seen.put(new Publisher(in.text(), in.i64()), in.i64());
        }
        return Position.of(seen);
    }
}
