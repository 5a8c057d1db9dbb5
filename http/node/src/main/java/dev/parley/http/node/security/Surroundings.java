package dev.parley.http.node.security;

import dev.parley.coordination.outgoing.AddressRule;
import dev.parley.coordination.zookeeper.voters.ServerRecord;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.config.ZooKeeperPeer;
import dev.parley.http.node.config.ZooKeeperSettings;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Access;
import dev.parley.store.view.Members;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** What is around this node that its users must not reach through it, looked up anew each time. Any thread. */
public record Surroundings(NodeConfig config, Replica replica, Supplier<List<ServerRecord>> servers) {
    public AddressRule rule() {
        Set<InetSocketAddress> members = new HashSet<>();
        boolean enforced = false;
        listening(members, config.http().address(), config.http().port());
        if (config.zookeeper() instanceof ZooKeeperSettings.Embedded embedded) {
            listening(members, embedded.address(), embedded.self().clientPort());
            for (ZooKeeperPeer peer : embedded.peers()) {
                add(members, peer.host(), peer.quorumPort());
                add(members, peer.host(), peer.electionPort());
                add(members, peer.host(), peer.clientPort());
                listening(members, peer.host(), peer.httpPort());
            }
        }
        for (ServerRecord server : servers.get()) {
            add(members, server.peer().host(), server.peer().quorumPort());
            add(members, server.peer().host(), server.peer().electionPort());
            add(members, server.peer().host(), server.clientPort());
        }
        Optional<StateView> newest = replica.view();
        if (newest.isPresent()) {
            try (StateView view = newest.get()) {
                enforced = Access.state(view).mode() == Access.Mode.ENFORCE;
                Members.all(view).forEach(member -> {
                    URI url = URI.create(member.url());
                    listening(members, url.getHost(), url.getPort());
                });
            }
        }
        return new AddressRule(members, ofThisMachine(), config.hooks().networks(), enforced);
    }

    /** A node that serves etcd's clients at a port of their own does so on each machine. */
    private void listening(Set<InetSocketAddress> members, String host, int port) {
        add(members, host, port);
        config.http().etcdPort().ifPresent(other -> add(members, host, other));
    }

    /** A name that nobody knows now is no way to that node either. */
    private static void add(Set<InetSocketAddress> members, String host, int port) {
        var address = new InetSocketAddress(host, port);
        if (!address.isUnresolved()) {
            members.add(address);
        }
    }

    private static Set<InetAddress> ofThisMachine() {
        try {
            return NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .collect(Collectors.toSet());
        } catch (SocketException unknown) {
            return Set.of();
        }
    }
}
