package dev.parley.store.view;

import dev.parley.store.command.ConfigScope;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Malformed;
import dev.parley.store.data.RecordTail;
import dev.parley.store.data.Tagged;
import dev.parley.store.data.Version;
import java.util.List;

/**
 * What a client said last of a part of the configuration: which revision of it it runs, or that it refused to run it. As it
 * stands in {@link Keyspace#CONFIG_ACK}.
 *
 * @param revision of the configuration, not of the report
 * @param reason of a refusal; may be empty
 * @param node through which it was reported
 * @param ownLayers the prefixes of the reporter's layers other than the shared ones, whose values the reason can quote; empty if the
 *     reason needs no protection beyond that of its scope, and below format level 23
 * @param holder the user toward whose share the report counts; empty without enforced access control, and below format level 23
 * @param place the report's sequence in its holder's part of the {@link ShareQueue}; 0 if it is one of the {@link FormerItems}
 */
public record ConfigAck(
        String client,
        ConfigScope scope,
        long revision,
        boolean applied,
        String reason,
        String node,
        long atMillis,
        @Tagged(tag = 1, level = EntryCodec.LEVEL_OF_SHARES) List<String> ownLayers,
        @Tagged(tag = 2, level = EntryCodec.LEVEL_OF_SHARES) String holder,
        @Tagged(tag = 3, level = EntryCodec.LEVEL_OF_SHARES) long place) {
    public ConfigAck(
            String client,
            ConfigScope scope,
            long revision,
            boolean applied,
            String reason,
            String node,
            long atMillis,
            List<String> ownLayers) {
        this(client, scope, revision, applied, reason, node, atMillis, ownLayers, "", 0);
    }

    public ConfigAck heldBy(String user, long sequence) {
        return new ConfigAck(client, scope, revision, applied, reason, node, atMillis, ownLayers, user, sequence);
    }

    public Bytes encode() {
        BinaryWriter out = new BinaryWriter(256);
        out.text(client);
        scope.writeTo(out);
        out.i64(revision).flag(applied).text(reason).text(node).i64(atMillis);
        return RecordTail.write(out, this).toBytes();
    }

    /** @throws Malformed when the version is none of {@link Keyspace#CONFIG_ACK} */
    public static ConfigAck of(Version.Live version) {
        BinaryReader in = new BinaryReader(version.value());
        return RecordTail.read(
                in,
                new ConfigAck(
                        in.text(),
                        ConfigScope.read(in),
                        in.i64(),
                        in.flag(),
                        in.text(),
                        in.text(),
                        in.i64(),
                        List.of()));
    }

    /** Keys of everything this client reported. */
    public static KeyRange keysOf(String client) {
        return KeyRange.prefix(Bytes.utf8(client + "/"));
    }

    public boolean saysTheSameAs(ConfigAck other) {
        return revision == other.revision && applied == other.applied && reason.equals(other.reason);
    }
}
