package dev.parley.coordination.zookeeper.log;

import dev.parley.coordination.zookeeper.server.Voter;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Malformed;
import java.util.HashSet;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;

/** What nodes send each other for a read index. */
sealed interface ReadIndexMessage {
    /** @param number of the request; answers repeat it */
    record Request(long number, UUID log) implements ReadIndexMessage {}

    /** @param end where the log ends, if the leader answers */
    record Answer(long number, Voter voter, OptionalLong end) implements ReadIndexMessage {}

    default Bytes encode() {
        BinaryWriter out = new BinaryWriter(48);
        switch (this) {
            case Request(long number, UUID log) -> out.u8(1).i64(number).uuid(log);
            case Answer(long number, Voter voter, OptionalLong end) -> {
                out.u8(2).i64(number).u8(voter.server()).i64(voter.epoch());
                out.i64(end.orElse(-1)).u8(voter.ensemble().size());
                voter.ensemble().forEach(out::u8);
            }
        }
        return out.toBytes();
    }

    /** @throws Malformed when it is none */
    static ReadIndexMessage decode(Bytes message) {
        BinaryReader in = new BinaryReader(message);
        return switch (in.u8()) {
            case 1 -> new Request(in.i64(), in.uuid());
            case 2 -> {
                long number = in.i64();
                int server = in.u8();
                long epoch = in.i64();
                long end = in.i64();
                yield new Answer(
                        number,
                        new Voter(server, ensemble(in), epoch),
                        end < 0 ? OptionalLong.empty() : OptionalLong.of(end));
            }
            default -> throw new Malformed("unknown read index message type");
        };
    }

    private static Set<Integer> ensemble(BinaryReader in) {
        Set<Integer> servers = new HashSet<>();
        for (int left = in.u8(); left > 0; left--) {
            servers.add(in.u8());
        }
        return servers;
    }
}
