package dev.parley.coordination.gossip.group;

import dev.parley.coordination.gossip.group.GroupEntry.Kind;
import dev.parley.coordination.gossip.group.GroupEntry.Name;
import dev.parley.coordination.gossip.group.GroupMessage.Successor;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Claimant;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Shortage;
import dev.parley.store.view.Ownership;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What this node says of the members that joined through it, what the others said of theirs, and what is visible of it
 * all. Pure: time comes in, events and changes come out. Not thread-safe.
 *
 * <p>A member that renews belongs to one node, which takes it over with a higher term. A member with connections has an entry at each of
 * their nodes, and is visible while any of these nodes is reachable. Such an entry takes the lowest possible term, because a node of version
 * 1.3 forgets its own connections when it sees a higher one.
 *
 * <p>When a member moves, a third node may hear from the old node before it hears from the new one. The old node therefore names its
 * successors, and the third node keeps showing the member until it has caught up with them.
 */
final class GroupState {
    private static final UUID NO_PROCESS = new UUID(0, 0);

    /** A member that joined here. @param endNanos of its time to live */
    private record Own(GroupEntry entry, OptionalLong endNanos) {
        boolean expires() {
            return entry.kind() == Kind.RENEWED && endNanos.isPresent();
        }

        /** Compares by difference, because a monotonic clock may overflow. */
        int compareDeadline(Own other) {
            int order = Long.signum(endNanos.getAsLong() - other.endNanos.getAsLong());
            return order != 0 ? order : entry.name().compareTo(other.entry.name());
        }
    }

    private static final class Peer {
        UUID incarnation = NO_PROCESS;
        long version = -1;
        boolean reachable;
        Map<Name, GroupEntry> entries = new HashMap<>();
        Map<Name, GroupEntry> arriving = new HashMap<>();
        final Map<Name, Handover> handovers = new HashMap<>();
    }

    /** A withdrawn claim that still counts until the successor's version is known. */
    private record Handover(Claim claim, long version) {}

    /** What a call changed: to be told to local listeners, and to the other nodes. */
    record Outcome(Map<String, List<GroupEvent>> events, Optional<GroupMessage> toPeers, boolean ask) {}

    private final String self;
    private final SortedMap<Name, Own> own = new TreeMap<>();
    private final SortedSet<Own> expiring = new TreeSet<>(Own::compareDeadline);
    private final Map<String, Peer> peers = new HashMap<>();
    private final SortedMap<Name, GroupMember> visible = new TreeMap<>();
    private final NavigableMap<String, Integer> sizes = new ConcurrentSkipListMap<>();
    private final Map<Name, Integer> connections = new HashMap<>();
    private final Set<GroupEntry> farewells = new HashSet<>();
    private final MemberShares shares = new MemberShares();
    private Set<GroupEntry> settledFarewells = Set.of();
    private long version;
    private int ownBytes;

    GroupState(String self) {
        this.self = self;
    }

    // -- what is shown ------------------------------------------------------------------------------------------------

    List<GroupMember> members(String group, boolean localOnly) {
        Name from = new Name(group, "");
        Name to = new Name(group + '\0', "");
        return localOnly
                ? own.subMap(from, to).values().stream()
                        .filter(member -> !member.entry().left())
                        .map(member -> new Claim(self, member.entry()).member())
                        .toList()
                : List.copyOf(visible.subMap(from, to).values());
    }

    /** A live view, which any thread may read. */
    NavigableMap<String, Integer> sizes() {
        return Collections.unmodifiableNavigableMap(sizes);
    }

    Optional<GroupMember> find(String group, String member) {
        return Optional.ofNullable(visible.get(new Name(group, member)));
    }

    int ownCount() {
        return own.size();
    }

    /** What it costs to tell a peer {@link #everything}. */
    int ownBytes() {
        return ownBytes;
    }

    MemberShares shares() {
        return shares;
    }

    /** Returns why a member cannot join or renew here. A renewal that takes no further room is never refused. */
    Optional<Shortage> shortage(Name name, String user, Bytes data, Claimant claimant) {
        int bytes = new GroupEntry(name, data, 0, 0, Kind.RENEWED, user, 0).bytes();
        if (!claimant.user().isEmpty()) {
            Own before = own.get(name);
            return before != null && before.endNanos().isPresent()
                    ? shares.check(claimant, 0, bytes - before.entry().bytes())
                    : shares.check(claimant, 1, bytes);
        }
        if (!visible.containsKey(name) && ownCount() >= Groups.OWN_MAX) {
            return Optional.of(new Shortage(CountedLimit.GROUP_MEMBERS, Groups.OWN_MAX, false));
        }
        int added = bytes - bytesOf(name);
        return added > 0 && ownBytes + added > Groups.OWN_BYTES_MAX
                ? Optional.of(new Shortage(CountedLimit.GROUP_MEMBER_BYTES, Groups.OWN_BYTES_MAX, false))
                : Optional.empty();
    }

    /** The visible members of one user, or of deleted users of that name, in the order of their groups and names. */
    List<OwnedMember> ownedBy(String user) {
        List<OwnedMember> owned = new ArrayList<>();
        visible.forEach((name, member) -> {
            if (Ownership.isSame(user, member.user())) {
                owned.add(new OwnedMember(name.group(), name.member(), member.user()));
            }
        });
        return owned;
    }

    private int bytesOf(Name name) {
        return Optional.ofNullable(own.get(name))
                .map(member -> member.entry().bytes())
                .orElse(0);
    }

    private void keep(Own member) {
        giveUp(member.entry().name());
        ownBytes += member.entry().bytes();
        own.put(member.entry().name(), member);
        if (member.endNanos().isPresent()) {
            shares.count(member.entry(), 1);
        }
        if (member.expires()) {
            expiring.add(member);
        }
        if (member.entry().left()) {
            farewells.add(member.entry());
        }
    }

    /** @return whether it was there */
    private boolean giveUp(Name name) {
        ownBytes -= bytesOf(name);
        Own removed = own.remove(name);
        if (removed != null && removed.endNanos().isPresent()) {
            shares.count(removed.entry(), -1);
        }
        if (removed != null && removed.expires()) {
            expiring.remove(removed);
        }
        if (removed != null && removed.entry().left()) {
            farewells.remove(removed.entry());
        }
        return removed != null;
    }

    // -- members of this node -----------------------------------------------------------------------------------------

    /**
     * @param user whose member it is, unless it is there and belongs to somebody
     * @param endNanos when it ends unless it is kept alive; empty: when it leaves as often as it joined
     * @param ttlMillis the time to live that ends then, or 0
     */
    Outcome join(
            String group,
            String member,
            String user,
            Bytes data,
            OptionalLong endNanos,
            int ttlMillis,
            long nowMillis) {
        Name name = new Name(group, member);
        Optional<Own> before =
                Optional.ofNullable(own.get(name)).filter(mine -> !mine.entry().left());
        Optional<Long> ownTerm = before.map(mine -> mine.entry().term());
        long term;
        if (endNanos.isEmpty()) {
            connections.merge(name, 1, Integer::sum);
            term = ownTerm.orElseGet(() -> termOfConnection(name));
        } else {
            long highest = highestTerm(name);
            term = highest > 0 && ownTerm.equals(Optional.of(highest)) ? highest : highest + 1;
        }
        Optional<GroupMember> there = find(group, member);
        long joinedAt = there.map(GroupMember::joinedAtMillis).orElse(nowMillis);
        String owner = ownerAfterJoin(there.map(GroupMember::user).orElse(""), user);
        Kind kind = connections.containsKey(name) ? Kind.CONNECTED : Kind.RENEWED;
        int ttl = endNanos.isPresent()
                ? ttlMillis
                : there.map(GroupMember::ttlMillis).orElse(0);
        GroupEntry entry = new GroupEntry(name, data, joinedAt, term, kind, owner, ttl);
        keep(new Own(
                entry,
                endNanos.isPresent() ? endNanos : before.map(Own::endNanos).orElse(endNanos)));
        boolean isUnchanged = before.map(Own::entry).equals(Optional.of(entry));
        return isUnchanged ? nothing() : changed(List.of(entry), List.of(), Set.of(name));
    }

    /** The lowest term at which this node outranks every claim that the member has left. */
    private long termOfConnection(Name name) {
        return said(name)
                .filter(claim -> claim.entry().left())
                .mapToLong(claim -> claim.entry().term() + (self.compareTo(claim.node()) > 0 ? 0 : 1))
                .max()
                .orElse(0);
    }

    /** A member keeps its owner. An owner that is only a name is replaced by that user's identity. */
    private static String ownerAfterJoin(String owner, String user) {
        return owner.isEmpty() || Ownership.isSame(owner, user) ? user : owner;
    }

    /** Ends one connection to this node. The member's other connections, and its time to live if it has one, still count. */
    Outcome leaveOnce(String group, String member) {
        Name name = new Name(group, member);
        connections.computeIfPresent(name, (same, count) -> count == 1 ? null : count - 1);
        Own before = own.get(name);
        if (connections.containsKey(name) || before == null || before.entry().kind() != Kind.CONNECTED) {
            return nothing();
        }
        if (before.endNanos().isPresent() && before.entry().term() == highestTerm(name)) {
            GroupEntry renewed = before.entry().with(before.entry().term() + 1, Kind.RENEWED);
            keep(new Own(renewed, before.endNanos()));
            return changed(List.of(renewed), List.of(), Set.of(name));
        }
        giveUp(name);
        return changed(List.of(), List.of(name), Set.of(name));
    }

    /** Whoever it joined through. */
    Outcome leave(String group, String member) {
        Name name = new Name(group, member);
        boolean elsewhere = Stream.concat(said(name), handedOver(name))
                .anyMatch(claim -> !claim.node().equals(self) && !claim.entry().left());
        if (!elsewhere) {
            boolean joinedHere = own.containsKey(name) && !own.get(name).entry().left();
            return joinedHere && giveUp(name) ? changed(List.of(), List.of(name), Set.of(name)) : nothing();
        }
        GroupEntry gone = new GroupEntry(name, Bytes.EMPTY, 0, highestTerm(name) + 1, Kind.REMOVED, "", 0);
        keep(new Own(gone, OptionalLong.empty()));
        return changed(List.of(gone), List.of(), Set.of(name));
    }

    /** Whether a member that joined here ends by itself. */
    boolean expires() {
        return !expiring.isEmpty();
    }

    Outcome expire(long nowNanos) {
        List<Name> ended = expiring.stream()
                .takeWhile(member -> nowNanos - member.endNanos().getAsLong() >= 0)
                .map(member -> member.entry().name())
                .toList();
        ended.forEach(this::giveUp);
        return ended.isEmpty() ? nothing() : changed(List.of(), ended, new HashSet<>(ended));
    }

    /**
     * Drops the farewells that no peer has contradicted since the previous call. If a farewell were dropped as soon as the member's node
     * had given the member up, a third node could hear of the drop first, and show the member again.
     */
    Outcome dropSettledFarewells() {
        Set<GroupEntry> settled = farewells.stream()
                .filter(entry -> said(entry.name()).count() == 1)
                .collect(Collectors.toSet());
        List<Name> dropped = settled.stream()
                .filter(settledFarewells::contains)
                .map(GroupEntry::name)
                .sorted()
                .toList();
        settledFarewells = settled;
        dropped.forEach(this::giveUp);
        return dropped.isEmpty() ? nothing() : changed(List.of(), dropped, dropped);
    }

    private long highestTerm(Name name) {
        return Stream.concat(said(name), handedOver(name))
                .mapToLong(claim -> claim.entry().term())
                .max()
                .orElse(0);
    }

    // -- what the others say ------------------------------------------------------------------------------------------

    /** Everything said here, for a peer that begins to listen. */
    List<GroupEntry> everything() {
        return own.values().stream().map(Own::entry).toList();
    }

    long version() {
        return version;
    }

    Outcome received(String node, UUID incarnation, GroupMessage message) {
        Peer peer = peers.computeIfAbsent(node, none -> new Peer());
        return switch (message) {
            case GroupMessage.Whole whole -> whole(peer, incarnation, whole);
            case GroupMessage.Change(long newer, var entries, var gone, var successors) -> {
                if (!peer.incarnation.equals(incarnation) || newer > peer.version + 1) {
                    yield ask();
                }
                if (newer <= peer.version) {
                    yield nothing();
                }
                Set<Name> touched = new HashSet<>(gone);
                for (Name name : gone) {
                    GroupEntry withdrawn = peer.entries.remove(name);
                    if (withdrawn != null) {
                        successors.forEach(successor -> handOver(new Claim(node, withdrawn), successor));
                    }
                }
                entries.forEach(entry -> {
                    peer.entries.put(entry.name(), entry);
                    touched.add(entry.name());
                });
                peer.version = newer;
                touched.addAll(endHandovers(peer, newer));
                yield heard(touched);
            }
            case GroupMessage.Newest(long newest) ->
                !peer.incarnation.equals(incarnation) || newest > peer.version ? ask() : nothing();
            case GroupMessage.Ask asked -> nothing();
            case GroupMessage.Broadcast(String group, Bytes data) ->
                new Outcome(Map.of(group, List.of(new GroupEvent.Message(node, data))), Optional.empty(), false);
        };
    }

    private void handOver(Claim claim, Successor successor) {
        Peer next = peers.get(successor.node());
        if (next != null
                && next.reachable
                && next.incarnation.equals(successor.incarnation())
                && next.version < successor.version()) {
            next.handovers.merge(
                    claim.entry().name(),
                    new Handover(claim, successor.version()),
                    (first, second) -> first.version() > second.version() ? first : second);
        }
    }

    private static Set<Name> endHandovers(Peer peer, long upToVersion) {
        Set<Name> ended = peer.handovers.values().stream()
                .filter(handover -> handover.version() <= upToVersion)
                .map(handover -> handover.claim().entry().name())
                .collect(Collectors.toCollection(HashSet::new));
        ended.forEach(peer.handovers::remove);
        return ended;
    }

    private static Set<Name> namesAfterEndingHandovers(Peer peer) {
        Set<Name> names = endHandovers(peer, Long.MAX_VALUE);
        names.addAll(peer.entries.keySet());
        return names;
    }

    private Outcome whole(Peer peer, UUID incarnation, GroupMessage.Whole whole) {
        if (whole.first()) {
            peer.arriving = new HashMap<>();
        }
        whole.entries().forEach(entry -> peer.arriving.put(entry.name(), entry));
        boolean outdated = peer.incarnation.equals(incarnation) && whole.version() < peer.version;
        if (!whole.last() || outdated) {
            return nothing();
        }
        Set<Name> touched = new HashSet<>(peer.entries.keySet());
        touched.addAll(peer.arriving.keySet());
        touched.addAll(endHandovers(peer, peer.incarnation.equals(incarnation) ? whole.version() : Long.MAX_VALUE));
        peer.entries = peer.arriving;
        peer.arriving = new HashMap<>();
        peer.incarnation = incarnation;
        peer.version = whole.version();
        return heard(touched);
    }

    /** Forgets the members of the node's previous process, which would otherwise reappear when the new one becomes reachable. */
    Outcome connected(String node, UUID incarnation) {
        Peer peer = peers.get(node);
        if (peer == null || peer.incarnation.equals(incarnation)) {
            return nothing();
        }
        Set<Name> touched = namesAfterEndingHandovers(peer);
        peer.entries = new HashMap<>();
        peer.incarnation = NO_PROCESS;
        return heard(touched);
    }

    Outcome reachable(String node, boolean reachable) {
        Peer peer = peers.computeIfAbsent(node, none -> new Peer());
        peer.reachable = reachable;
        return shown(namesAfterEndingHandovers(peer), Optional.empty());
    }

    /** The node is no member any more: nobody will speak for its members. */
    Outcome removed(String node) {
        Peer peer = peers.remove(node);
        return peer == null ? nothing() : heard(namesAfterEndingHandovers(peer));
    }

    /** Gives up entries that another node took over or removed, and contradicts a farewell to a member that is connected here. */
    private Outcome heard(Collection<Name> touched) {
        List<Name> given = new ArrayList<>();
        List<GroupEntry> raised = new ArrayList<>();
        for (Name name : touched) {
            Own mine = own.get(name);
            if (mine == null) {
                continue;
            }
            Claim ours = new Claim(self, mine.entry());
            List<Kind> higher = said(name)
                    .filter(claim -> Claim.ORDER.compare(claim, ours) > 0)
                    .sorted(Claim.ORDER)
                    .map(claim -> claim.entry().kind())
                    .toList();
            if (higher.isEmpty()) {
                continue;
            }
            if (mine.entry().kind() != Kind.CONNECTED || higher.contains(Kind.REMOVED)) {
                giveUp(name);
                given.add(name);
            } else if (higher.getLast() == Kind.FAREWELL) {
                raised.add(mine.entry().with(termOfConnection(name), Kind.CONNECTED));
                keep(new Own(raised.getLast(), OptionalLong.empty()));
            }
        }
        return given.isEmpty() && raised.isEmpty() ? shown(touched, Optional.empty()) : changed(raised, given, touched);
    }

    // -- from what is said to what is shown ---------------------------------------------------------------------------

    private record Claim(String node, GroupEntry entry) {
        static final Comparator<Claim> ORDER =
                Comparator.<Claim>comparingLong(claim -> claim.entry().term()).thenComparing(Claim::node);

        GroupMember member() {
            return new GroupMember(
                    entry.name().member(), node, entry.data(), entry.joinedAtMillis(), entry.user(), entry.ttlMillis());
        }
    }

    private Stream<Claim> said(Name name) {
        Stream<Claim> mine = Optional.ofNullable(own.get(name)).stream().map(member -> new Claim(self, member.entry()));
        return Stream.concat(
                mine,
                peers.entrySet().stream()
                        .filter(peer -> peer.getValue().entries.containsKey(name))
                        .map(peer ->
                                new Claim(peer.getKey(), peer.getValue().entries.get(name))));
    }

    private Stream<Claim> handedOver(Name name) {
        return peers.values().stream()
                .flatMap(peer -> Stream.ofNullable(peer.handovers.get(name)))
                .map(Handover::claim);
    }

    private Optional<GroupMember> winner(Name name) {
        Stream<Claim> reachable =
                said(name).filter(claim -> claim.node().equals(self) || peers.get(claim.node()).reachable);
        boolean isAfterFarewell = false;
        for (Claim claim : Stream.concat(reachable, handedOver(name))
                .sorted(Claim.ORDER.reversed())
                .toList()) {
            Kind kind = claim.entry().kind();
            if (kind == Kind.REMOVED) {
                break;
            }
            isAfterFarewell |= kind == Kind.FAREWELL;
            if (kind == Kind.CONNECTED || !isAfterFarewell) {
                return Optional.of(claim.member());
            }
        }
        return Optional.empty();
    }

    private List<Successor> successors(List<Name> gone) {
        List<Successor> successors = new ArrayList<>();
        peers.forEach((node, peer) -> {
            if (gone.stream().anyMatch(peer.entries::containsKey)) {
                successors.add(new Successor(node, peer.incarnation, peer.version));
            }
        });
        return successors;
    }

    private Outcome changed(List<GroupEntry> entries, List<Name> gone, Collection<Name> touched) {
        version++;
        return shown(touched, Optional.of(new GroupMessage.Change(version, entries, gone, successors(gone))));
    }

    private Outcome shown(Collection<Name> touched, Optional<GroupMessage> toPeers) {
        Map<String, List<GroupEvent>> events = new HashMap<>();
        for (Name name : touched) {
            Optional<GroupMember> now = winner(name);
            Optional<GroupMember> before = Optional.ofNullable(visible.get(name));
            now.ifPresentOrElse(member -> visible.put(name, member), () -> visible.remove(name));
            if (before.isPresent() != now.isPresent()) {
                sizes.merge(
                        name.group(), now.isPresent() ? 1 : -1, (size, step) -> size + step == 0 ? null : size + step);
                GroupEvent event =
                        now.<GroupEvent>map(GroupEvent.Joined::new).orElseGet(() -> new GroupEvent.Left(before.get()));
                events.computeIfAbsent(name.group(), none -> new ArrayList<>()).add(event);
            }
        }
        return new Outcome(events, toPeers, false);
    }

    private static Outcome nothing() {
        return new Outcome(Map.of(), Optional.empty(), false);
    }

    private static Outcome ask() {
        return new Outcome(Map.of(), Optional.empty(), true);
    }
}
