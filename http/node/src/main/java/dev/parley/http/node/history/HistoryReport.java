package dev.parley.http.node.history;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Malformed;
import dev.parley.store.proof.HistoryChain;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a node tells other nodes about its history.
 *
 * @param log the id of the log that the node's tables follow; empty if the node has no data
 * @param replacedLogs the logs that recoveries have replaced with {@code log}; empty until the recovered node has started
 */
public record HistoryReport(
        Sender sender,
        Phase phase,
        String log,
        List<String> replacedLogs,
        VoterList voters,
        long revision,
        HistoryChain chain) {

    private static final int LIST_SIZE_MAX = 255;

    /** @param directory the node's data directory, for the commands that an operator is shown */
    public record Sender(String cluster, String node, String url, String directory) {}

    /** Nodes exchange the ordinals, so the order must not change. */
    public enum Phase {
        /** The node was restored or recovered, and has not founded its new log yet. */
        FOUNDING,
        /** The node has not found its log in ZooKeeper yet. */
        STARTING,
        JOINED,
        /** The node serves nothing until an operator restarts it. */
        STOPPED
    }

    /**
     * The committed voters of the embedded ensemble, as far as the node knows.
     *
     * @param proposedVersion the version of the newest list that the node's server has stored, whether committed or not
     * @param self the id of the node's own server, or 0 if the node has none
     * @param leads whether that server is ZooKeeper's leader
     */
    public record VoterList(long version, long proposedVersion, Set<Integer> ids, int self, boolean leads) {

        public static final VoterList NONE = new VoterList(0, 0, Set.of(), 0, false);

        boolean votes() {
            return ids.contains(self);
        }

        /** Whether the senders of the reports include a majority of these voters. */
        boolean isMajority(Stream<HistoryReport> reports) {
            return reports.map(report -> report.voters().self())
                            .filter(ids::contains)
                            .distinct()
                            .count()
                    > ids.size() / 2;
        }
    }

    public boolean runsServer(int id) {
        return voters.self() == id;
    }

    boolean divergesFrom(HistoryReport other) {
        return log.equals(other.log) && chain.relationTo(other.chain) == HistoryChain.Relation.DIVERGED;
    }

    /** Returns text that fits into an HTTP header. */
    public String encode() {
        var out = new BinaryWriter(512);
        out.text(sender.cluster()).text(sender.node()).text(sender.url()).text(sender.directory());
        out.u8(phase.ordinal()).text(log).i32(replacedLogs.size());
        replacedLogs.forEach(out::text);
        out.i64(voters.version()).i64(voters.proposedVersion()).i32(voters.ids().size());
        voters.ids().forEach(out::i32);
        out.i32(voters.self()).flag(voters.leads()).i64(revision);
        chain.writeTo(out);
        return Base64.getEncoder().encodeToString(out.toBytes().unsafeArray());
    }

    /** Returns empty if the text is not a report. Trailing bytes are ignored, so that later releases can add fields. */
    public static Optional<HistoryReport> decode(String text) {
        try {
            var in = new BinaryReader(Bytes.wrap(Base64.getDecoder().decode(text)));
            var sender = new Sender(in.text(), in.text(), in.text(), in.text());
            int phase = in.u8();
            if (phase >= Phase.values().length) {
                return Optional.empty();
            }
            return Optional.of(new HistoryReport(
                    sender,
                    Phase.values()[phase],
                    in.text(),
                    in.list(LIST_SIZE_MAX, in::text),
                    new VoterList(in.i64(), in.i64(), Set.copyOf(in.list(LIST_SIZE_MAX, in::i32)), in.i32(), in.flag()),
                    in.i64(),
                    HistoryChain.readFrom(in)));
        } catch (Malformed | IllegalArgumentException unreadable) {
            return Optional.empty();
        }
    }
}
