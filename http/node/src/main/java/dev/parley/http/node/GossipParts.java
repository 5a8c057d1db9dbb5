package dev.parley.http.node;

import dev.parley.coordination.failure.ConnectionFailures;
import dev.parley.coordination.gossip.Mesh;
import dev.parley.coordination.gossip.MeshConfig;
import dev.parley.coordination.gossip.PeerIdentity;
import dev.parley.coordination.gossip.channel.Channels;
import dev.parley.coordination.gossip.chat.Chat;
import dev.parley.coordination.gossip.chat.ChatConfig;
import dev.parley.coordination.gossip.group.Groups;
import dev.parley.coordination.health.DiskReports;
import dev.parley.coordination.health.LoopSupervisor;
import dev.parley.coordination.health.NodeReports;
import dev.parley.coordination.zookeeper.log.ReadIndexService;
import dev.parley.http.api.access.EnforcementMark;
import dev.parley.http.api.gossip.GossipServices;
import dev.parley.http.node.directory.MemberFile;
import dev.parley.http.node.peer.PeerTransport;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.store.data.Bytes;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StoreFailure;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;

/** What goes on without ZooKeeper: the links to the other nodes, and what uses them. Begins before the node has joined. */
final class GossipParts implements AutoCloseable {
    private final PeerTransport transport;
    private final GossipServices gossiped;
    private final ReadIndexService readIndexes;
    private final MemberWatch members;

    private GossipParts(
            PeerTransport transport, GossipServices gossiped, ReadIndexService readIndexes, MemberWatch members) {
        this.transport = transport;
        this.gossiped = gossiped;
        this.readIndexes = readIndexes;
        this.members = members;
    }

    /**
     * @param directory of its own; made when it is not there
     * @param parts keeps what it consists of running
     */
    static GossipParts open(
            ClusterAccess cluster,
            PeerIdentity self,
            Path directory,
            EnforcementMark mark,
            Replica replica,
            Predicate<Set<String>> hasEveryPeer,
            NodeReports reports,
            ConnectionFailures failures,
            LoopSupervisor parts,
            NodeEnvironment ambient) {
        var transport = new PeerTransport(cluster.secret(), cluster.peers(), mark::isSet, failures);
        var random = new SplittableRandom(self.incarnation().getLeastSignificantBits());
        var mesh = new Mesh(MeshConfig.of(cluster.id(), self, ambient.nanos(), random), transport);
        var groups = Groups.open(mesh, ambient.nanos(), ambient.epochMillis(), parts.part("groups"));
        var members = new MemberWatch(new MemberFile(directory), replica, mesh::members, hasEveryPeer, ambient.nanos());
        var channels = Channels.open(
                mesh, members::knowsMembers, ambient.nanos(), ambient.epochMillis(), parts.part("channels"));
        var chat = openChat(mesh, members, directory.resolve("chat"), ambient);
        groups.join("chat_servers", self.node(), Bytes.EMPTY);
        mesh.register(NodeReports.SERVICE, reports);
        mesh.register(DiskReports.SERVICE, reports.disks());
        var readIndexes = new ReadIndexService(mesh);
        mesh.register(ReadIndexService.SERVICE, readIndexes);
        mesh.start(parts.part("links"));
        members.start(parts.part("member-list"));
        return new GossipParts(transport, new GossipServices(mesh, groups, channels, chat), readIndexes, members);
    }

    private static Chat openChat(Mesh mesh, MemberWatch members, Path directory, NodeEnvironment ambient) {
        try {
            return Chat.open(mesh, members, directory, ChatConfig.DEFAULT, ambient.nanos(), ambient.epochMillis());
        } catch (UncheckedIOException | StoreFailure failure) {
            throw new StartFailure(
                    "the chat history in " + directory + " cannot be used: " + failure.getMessage(), failure);
        }
    }

    Mesh mesh() {
        return gossiped.mesh();
    }

    ReadIndexService readIndexes() {
        return readIndexes;
    }

    /** For those who answer requests. */
    GossipServices forRequests() {
        return gossiped;
    }

    @Override
    public void close() {
        members.close();
        gossiped.chat().close();
        gossiped.channels().close();
        gossiped.groups().close();
        gossiped.mesh().close();
        transport.close();
    }
}
