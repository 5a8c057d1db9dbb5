package dev.parley.coordination.gossip;

import static org.awaitility.Awaitility.await;

import dev.parley.coordination.health.LoopSupervisor;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;

/** Three nodes that are linked in memory, for tests of what travels on links. */
public final class MeshTrio implements AutoCloseable {
    private static final List<PeerAddress> MEMBERS =
            List.of(new PeerAddress("n1", "n1"), new PeerAddress("n2", "n2"), new PeerAddress("n3", "n3"));

    private final MemoryNetwork network = new MemoryNetwork();
    private final Map<String, Mesh> meshes = new TreeMap<>();
    private final Duration suspectAfter;

    /** @param services registers on each mesh what is to be tested */
    public MeshTrio(Consumer<Mesh> services) {
        this(services, Duration.ofMillis(400));
    }

    public MeshTrio(Consumer<Mesh> services, Duration suspectAfter) {
        this.suspectAfter = suspectAfter;
        MEMBERS.forEach(member -> start(member.node(), services));
        awaitWhole();
    }

    /** Starts a node, perhaps again, with another incarnation. */
    public Mesh start(String node, Consumer<Mesh> services) {
        Mesh mesh = new Mesh(
                new MeshConfig(
                        "test",
                        new PeerIdentity(node, UUID.randomUUID()),
                        Duration.ofMillis(10),
                        suspectAfter,
                        System::nanoTime,
                        new SplittableRandom(node.hashCode())),
                network.transport(node));
        services.accept(mesh);
        network.attach(mesh);
        meshes.put(node, mesh);
        mesh.start(new LoopSupervisor(System::nanoTime).part("links"));
        mesh.members(MEMBERS);
        return mesh;
    }

    public void awaitWhole() {
        meshes.values().forEach(mesh -> await().until(() -> mesh.reachable().size() == 2));
    }

    /** Nothing passes any more between this node and the others; returns when all have noticed. */
    public void isolate(String node) {
        for (String other : meshes.keySet()) {
            if (!other.equals(node)) {
                network.cut(node, other);
            }
        }
        await().until(() -> meshes.get(node).suspected().size() == 2);
        meshes.forEach((other, mesh) -> {
            if (!other.equals(node)) {
                await().until(() -> mesh.suspected().contains(node));
            }
        });
    }

    /** Starts a node that reaches the others, while they cannot connect to it until {@link #acceptConnections}. */
    public void startWithClosedPort(String node, Consumer<Mesh> services) {
        meshes.keySet().forEach(other -> network.cut(node, other));
        Mesh mesh = start(node, services);
        network.detach(node);
        restoreNetwork();
        await().until(() -> mesh.reachable().size() == 2);
    }

    public void acceptConnections(String node) {
        network.attach(meshes.get(node));
    }

    /** Ends all cuts. */
    public void restoreNetwork() {
        network.heal();
    }

    /** Ends all cuts; returns when all see each other. */
    public void heal() {
        restoreNetwork();
        awaitWhole();
    }

    /** All that services ever sent each other, probes apart. */
    public long sentBytes() {
        return network.sentBytes();
    }

    /** As kill -9. */
    public void kill(String node) {
        network.detach(node);
        meshes.remove(node).close();
    }

    /** Makes all others forget a node. */
    public void remove(String node) {
        meshes.values()
                .forEach(mesh -> mesh.members(MEMBERS.stream()
                        .filter(member -> !member.node().equals(node))
                        .toList()));
    }

    /** Makes all nodes members again. */
    public void readmit() {
        meshes.values().forEach(mesh -> mesh.members(MEMBERS));
    }

    @Override
    public void close() {
        List.copyOf(meshes.keySet()).forEach(this::kill);
    }
}
