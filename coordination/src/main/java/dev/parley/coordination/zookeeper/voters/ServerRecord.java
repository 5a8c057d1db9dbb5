package dev.parley.coordination.zookeeper.voters;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.parley.coordination.zookeeper.server.EmbeddedConfig.Peer;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Says which node runs a ZooKeeper server, and where. The record outlives the node, so that a voter that is down can still be named.
 *
 * @param serving whether the node reaches the ensemble through this server; its session then proves that the server has a leader
 * @param problem why the node cannot start the server, in one line; usually empty
 */
public record ServerRecord(Peer peer, int clientPort, String node, boolean serving, String problem) {

    private static final int UNKNOWN_PORT = 0;

    /** The record of a voter or a listed server that has never registered itself. */
    static ServerRecord placeholder(Peer voter) {
        return new ServerRecord(voter, UNKNOWN_PORT, nameOf(voter.id()), false, "");
    }

    /** The name of a server whose node is not known. */
    public static String nameOf(int serverId) {
        return "server-" + serverId;
    }

    public int id() {
        return peer.id();
    }

    /** The same server, after its node has stopped running it. */
    public ServerRecord orphaned() {
        return new ServerRecord(peer, clientPort, nameOf(id()), false, "");
    }

    public ServerRecord with(boolean nowServing, String currentProblem) {
        return new ServerRecord(peer, clientPort, node, nowServing, currentProblem);
    }

    /** Where clients connect, as {@code host:port}. */
    Optional<String> clientAddress() {
        return clientPort == UNKNOWN_PORT ? Optional.empty() : Optional.of(peer.host() + ":" + clientPort);
    }

    byte[] encode() {
        return ("host=" + peer.host() + "\nquorum-port=" + peer.quorumPort() + "\nelection-port=" + peer.electionPort()
                        + "\nclient-port=" + clientPort + "\nnode=" + node + "\nserving=" + serving + "\nproblem="
                        + problem + "\n")
                .getBytes(UTF_8);
    }

    /** Skips unknown fields, so that later versions can add some. Returns empty if the znode is no record. */
    static Optional<ServerRecord> decode(String id, byte[] content) {
        Map<String, String> fields = new String(content, UTF_8)
                .lines()
                .map(line -> line.split("=", 2))
                .filter(pair -> pair.length == 2)
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1], (first, second) -> first));
        try {
            var peer = new Peer(
                    Integer.parseInt(id),
                    fields.getOrDefault("host", ""),
                    Integer.parseInt(fields.getOrDefault("quorum-port", "")),
                    Integer.parseInt(fields.getOrDefault("election-port", "")));
            return Optional.of(new ServerRecord(
                    peer,
                    Integer.parseInt(fields.getOrDefault("client-port", "")),
                    fields.getOrDefault("node", nameOf(peer.id())),
                    Boolean.parseBoolean(fields.get("serving")),
                    fields.getOrDefault("problem", "")));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }
}
