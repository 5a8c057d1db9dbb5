package dev.parley.http.node.ensemble;

import dev.parley.coordination.zookeeper.server.EmbeddedConfig.Peer;
import dev.parley.coordination.zookeeper.server.Membership;
import dev.parley.coordination.zookeeper.server.MembershipStore.Agreement;
import dev.parley.http.node.config.ZooKeeperPeer;
import dev.parley.http.node.config.ZooKeeperSettings;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The ensemble that a node's data belongs to. Each line of the stored form is a keyword and a value. Lines with an unknown keyword are
 * skipped, so that a later version can add some.
 *
 * <pre>
 *   server-id 2
 *   voter 1=10.0.0.1:2888:3888:2181/7070
 *   voter 2=10.0.0.2:2888:3888:2181/7070
 *   voter 3=10.0.0.3:2888:3888:2181/7070
 *   committed server.1=10.0.0.1:2888:3888:participant,server.2=10.0.0.2:2888:3888:participant,version=100000007
 * </pre>
 *
 * @param voters the list that founded the cluster, including this node; empty for a node that began alone or has joined
 * @param membership what ZooKeeper has agreed on since then, which takes the place of that list
 */
record StoredEnsemble(int serverId, List<ZooKeeperPeer> voters, Optional<Agreement> membership) {
    private static final String SERVER_ID = "server-id";
    private static final String VOTER = "voter";
    private static final String COMMITTED = "committed";
    private static final String PROPOSED = "proposed";

    StoredEnsemble(int serverId, List<ZooKeeperPeer> voters) {
        this(serverId, voters, Optional.empty());
    }

    static StoredEnsemble of(ZooKeeperSettings.Embedded settings) {
        return new StoredEnsemble(settings.serverId(), settings.others().isEmpty() ? List.of() : settings.peers());
    }

    /**
     * The listed ids that may belong to promoted nodes, because ZooKeeper has agreed on other addresses for them. After a restore or a
     * recovery, version 1.4 and earlier give a promoted node the id of a listed server that has not started yet.
     */
    Set<Integer> disputedIds() {
        return membership.stream()
                .flatMap(state -> Stream.concat(Stream.of(state.committed()), state.proposed().stream()))
                .filter(Membership::beganAlone)
                .flatMap(agreed -> agreed.voters().stream())
                .filter(server -> server.id() != serverId
                        && entry(server.id())
                                .filter(listed -> !listed.describes(server))
                                .isPresent())
                .map(Peer::id)
                .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Takes over the list of a starting node, in which the operator may have moved servers, and gives the listed servers in the membership
     * their listed addresses. A promoted node with a listed id keeps the agreed address.
     *
     * <p>Earlier releases store a move in the list alone, so a moved server has a {@linkplain #disputedIds disputed id} too. Only the
     * server's own record tells it from a promoted node.
     *
     * @param recorded the addresses that the servers have published; only needed for disputed ids
     */
    StoredEnsemble relisted(ZooKeeperSettings.Embedded settings, List<Peer> recorded) {
        StoredEnsemble next = of(settings);
        Set<Integer> promoted = new HashSet<>(disputedIds());
        for (Peer server : recorded) {
            if (lists(server) || next.lists(server)) {
                promoted.remove(server.id());
            }
        }
        return next.with(membership.map(state -> new Agreement(
                next.readdressed(state.committed(), promoted),
                state.proposed().map(proposed -> next.readdressed(proposed, promoted)))));
    }

    private Membership readdressed(Membership agreed, Set<Integer> promoted) {
        return new Membership(
                agreed.version(),
                agreed.voters().stream()
                        .map(server -> entry(server.id())
                                .filter(listed -> !promoted.contains(server.id()))
                                .map(ZooKeeperPeer::server)
                                .orElse(server))
                        .toList());
    }

    private boolean lists(Peer server) {
        return voters.stream().anyMatch(listed -> listed.describes(server));
    }

    private Optional<ZooKeeperPeer> entry(int id) {
        return voters.stream().filter(listed -> listed.serverId() == id).findFirst();
    }

    StoredEnsemble with(Optional<Agreement> agreed) {
        return new StoredEnsemble(serverId, voters, agreed);
    }

    boolean isStandalone() {
        return voters.isEmpty() && membership.isEmpty();
    }

    String text() {
        return SERVER_ID + " " + serverId + "\n"
                + voters.stream().map(voter -> VOTER + " " + voter + "\n").collect(Collectors.joining())
                + line(COMMITTED, membership.map(Agreement::committed))
                + line(PROPOSED, membership.flatMap(Agreement::proposed));
    }

    private static String line(String keyword, Optional<Membership> value) {
        return value.map(agreed -> keyword + " " + agreed.text() + "\n").orElse("");
    }

    /** Returns empty if the text is damaged. */
    static Optional<StoredEnsemble> parse(String text) {
        List<String> ids = values(text, SERVER_ID);
        if (ids.size() != 1 || !ids.getFirst().matches("[0-9]{1,3}")) {
            return Optional.empty();
        }
        int serverId = Integer.parseInt(ids.getFirst());
        List<ZooKeeperPeer> voters = new ArrayList<>();
        for (String value : values(text, VOTER)) {
            Optional<ZooKeeperPeer> voter = ZooKeeperPeer.parse(value);
            if (voter.isEmpty()) {
                return Optional.empty();
            }
            voters.add(voter.get());
        }
        List<Optional<Membership>> committed =
                values(text, COMMITTED).stream().map(Membership::parse).toList();
        List<Optional<Membership>> proposed =
                values(text, PROPOSED).stream().map(Membership::parse).toList();
        if (committed.size() > 1
                || proposed.size() > committed.size()
                || committed.contains(Optional.empty())
                || proposed.contains(Optional.empty())) {
            return Optional.empty();
        }
        Optional<Agreement> membership = committed.stream()
                .flatMap(Optional::stream)
                .findFirst()
                .map(agreed -> new Agreement(
                        agreed, proposed.stream().flatMap(Optional::stream).findFirst()));
        return voters.isEmpty() || voters.stream().anyMatch(voter -> voter.serverId() == serverId)
                ? Optional.of(new StoredEnsemble(serverId, List.copyOf(voters), membership))
                : Optional.empty();
    }

    private static List<String> values(String text, String keyword) {
        return text.lines()
                .map(line -> line.strip().split("\\s+", 2))
                .filter(words -> words[0].equals(keyword))
                .map(words -> words.length == 2 ? words[1] : "")
                .toList();
    }
}
