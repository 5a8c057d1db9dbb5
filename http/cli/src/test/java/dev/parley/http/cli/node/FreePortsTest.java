package dev.parley.http.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.TestPorts;
import dev.parley.http.node.config.ConfigSources;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.config.Ports;
import dev.parley.http.node.config.ZooKeeperSettings;
import dev.parley.http.node.network.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FreePortsTest {
    private final int port = TestPorts.free(4);

    @TempDir
    Path directory;

    @Test
    void aRowBeginsBehindWhatIsTaken() throws IOException {
        try (var taken = listener(port + 1)) {
            var free = new FreePorts(FreePorts.HOST);
            assertEquals(port, free.row(port, 1));
            assertEquals(taken.getLocalPort() + 1, free.row(port, 2), "and no port is given out twice");
        }
    }

    @Test
    void aClusterUsesTheUsualPortsWhereTheyAreFreeAndNoneTwice() throws IOException {
        var usual = ClusterLayout.in(directory, 3, port);
        assertEquals(usual, usual.onFreePorts());
        int election = Ports.derivedFrom(port).election();
        try (var taken = listener(election)) {
            List<Ports> found = usual.onFreePorts().zookeeper();
            Set<Integer> all = new HashSet<>();
            found.forEach(ports -> all.addAll(List.of(ports.client(), ports.quorum(), ports.election())));
            assertEquals(9, all.size(), found.toString());
            assertTrue(!all.contains(taken.getLocalPort()), found.toString());
            assertEquals(Ports.derivedFrom(port).client(), found.getFirst().client());
        }
    }

    @Test
    void onlyAPortThatNobodyChoseIsAnotherOneWhenItIsTaken() throws IOException {
        int zookeeper = Ports.derivedFrom(port).client();
        try (var taken = listener(zookeeper)) {
            assertEquals(zookeeper, taken.getLocalPort());
            assertEquals(zookeeper + 1, clientPort(FreePorts.forOneNode(sources())));
            assertEquals(
                    zookeeper,
                    clientPort(FreePorts.forOneNode(
                            sources().flag("zookeeper.embedded.client-port", Integer.toString(zookeeper)))));
        }
    }

    private ConfigSources sources() {
        return new ConfigSources().flag("data.directory", directory.toString()).flag("http.port", port + "");
    }

    private static int clientPort(NodeConfig config) {
        return ((ZooKeeperSettings.Embedded) config.zookeeper()).self().clientPort();
    }

    private static ServerSocket listener(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    }
}
