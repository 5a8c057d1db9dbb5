package dev.parley.store.view;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LeaseId;
import dev.parley.store.data.MapView;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.data.Version;
import dev.parley.store.data.Version.Live;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The proposals, read from any view. A proposal and its end are versions in {@link Keyspace#PROPOSAL}; the votes on a
 * pending one are a cell, because a vote makes no revision.
 */
public final class ConfigProposals {
    private ConfigProposals() {}

    /** Empty when it never was, or is among those forgotten. */
    public static Optional<ConfigProposal> find(MapView view, long id) {
        return view.liveAt(Keyspace.PROPOSAL, ConfigProposal.keyOf(id), Long.MAX_VALUE)
                .map(live -> withVotes(view, ConfigProposal.decode(live.value())));
    }

    /**
     * As {@link #find}, and also one that was forgotten, as long as the history reaches back to it: of a thousand changes a
     * second, the last thousand are those of a second.
     */
    public static Optional<ConfigProposal> recall(MapView view, long id) {
        Key key = ConfigProposal.keyOf(id);
        Optional<Version> newest = view.at(Keyspace.PROPOSAL, key, Long.MAX_VALUE);
        return newest.isPresent() && newest.get() instanceof Version.Tombstone(long forgotten)
                ? view.liveAt(Keyspace.PROPOSAL, key, forgotten - 1).map(live -> ConfigProposal.decode(live.value()))
                : find(view, id);
    }

    /** A proposal as it was made, with its values, as far as the history reaches back. */
    public static Optional<ConfigProposal> asProposed(MapView view, long id) {
        return view.liveAt(Keyspace.PROPOSAL, ConfigProposal.keyOf(id), id)
                .map(live -> ConfigProposal.decode(live.value()));
    }

    /** The one whose commit made a revision; empty when none did. */
    public static Optional<ConfigProposal> committed(MapView view, RevisionRecord record) {
        return record.changes().stream()
                .filter(change -> change.keyspace() == Keyspace.PROPOSAL)
                .findFirst()
                .flatMap(change -> view.liveAt(Keyspace.PROPOSAL, change.key(), record.revision()))
                .map(live -> ConfigProposal.decode(live.value()));
    }

    /**
     * Ids of those that are not decided, oldest first. They stand in one cell: to look for them among the votes would pass
     * over those of every proposal that was decided since the tables were merged.
     */
    public static List<Long> pending(MapView view) {
        return view.cell(SystemKeys.PENDING)
                .map(content -> {
                    BinaryReader in = new BinaryReader(content);
                    return Stream.generate(in::i64)
                            .limit(content.size() / Long.BYTES)
                            .toList();
                })
                .orElse(List.of());
    }

    private static void putPending(StateMap map, Stream<Long> ids) {
        BinaryWriter out = new BinaryWriter(256);
        ids.forEach(out::i64);
        map.putCell(SystemKeys.PENDING, out.toBytes());
    }

    /** Newest first. */
    public static List<ConfigProposal> newest(MapView view, int countMax) {
        List<ConfigProposal> proposals = new ArrayList<>();
        view.scan(Keyspace.PROPOSAL, KeyRange.ALL, Long.MAX_VALUE, true, (key, live) -> {
            proposals.add(withVotes(view, ConfigProposal.decode(live.value())));
            return proposals.size() < countMax;
        });
        return List.copyOf(proposals);
    }

    private static ConfigProposal withVotes(MapView view, ConfigProposal proposal) {
        if (!proposal.isPending()) {
            return proposal;
        }
        ConfigProposal voted = proposal;
        List<ConfigProposal.Vote> votes = view.cell(SystemKeys.votes(proposal.id()))
                .map(content -> ConfigProposal.readVotes(new BinaryReader(content)))
                .orElse(List.of());
        for (ConfigProposal.Vote vote : votes) {
            voted = voted.with(vote);
        }
        return voted;
    }

    /** Where those remembered are. Before it lie the tombstones of all that were forgotten, for as long as history is kept. */
    public static KeyRange remembered(MapView view) {
        long from = SystemKeys.number(view, SystemKeys.PROPOSALS_FROM, 0);
        return new KeyRange(ConfigProposal.keyOf(from).bytes(), Optional.empty());
    }

    public static long count(MapView view) {
        return SystemKeys.number(view, SystemKeys.PROPOSAL_COUNT, 0);
    }

    /** A new one, or its end, as of {@code revision}. */
    public static void put(StateMap map, ConfigProposal proposal, long revision) {
        long version = proposal.isPending() ? 1 : 2;
        map.put(
                Keyspace.PROPOSAL,
                ConfigProposal.keyOf(proposal.id()),
                new Live(proposal.id(), revision, version, LeaseId.NONE, "", proposal.encode()));
        List<Long> pending = pending(map);
        if (proposal.isPending()) {
            putPending(map, Stream.concat(pending.stream(), Stream.of(proposal.id())));
        } else {
            putPending(map, pending.stream().filter(id -> id != proposal.id()));
            map.removeCell(SystemKeys.votes(proposal.id()));
        }
    }

    /** Those of a pending one; the proposal itself, as it was put, has none. */
    public static void putVotes(StateMap map, ConfigProposal proposal) {
        BinaryWriter out = new BinaryWriter(64);
        ConfigProposal.writeVotes(out, proposal.votes());
        map.putCell(SystemKeys.votes(proposal.id()), out.toBytes());
    }
}
