package dev.parley.manual;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.fixture.KvClient;
import dev.parley.fixture.ParleyProcess;
import dev.parley.http.cli.help.BuildVersion;
import dev.parley.http.cli.node.ClusterLayout;
import dev.parley.http.node.Node;
import dev.parley.http.node.config.ConfigSources;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.config.Setting;
import dev.parley.http.node.runtime.NodeEnvironment;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;

/** What runs before the first example of a page that needs it. The ports are those of the manual, moved by as much as 7070. */
public enum ManualSetup {
    /** A new node at 7070. */
    ONE_NODE("one node") {
        @Override
        public Runnable start(Path directory, int port) {
            // Most pages need one, and in this process it starts in a fraction of the time.
            NodeConfig config = NodeConfig.from(new ConfigSources()
                    .flag(Setting.NODE_ID.key(), "dev")
                    .flag(
                            Setting.CONFIG_KEY_FILE.key(),
                            ClusterLayout.sealingKeyFile(directory, new SecureRandom())
                                    .toString())
                    .flag(Setting.HTTP_PORT.key(), Integer.toString(port))
                    .flag(
                            Setting.DATA_DIRECTORY.key(),
                            directory.resolve("data").resolve("dev").toString()));
            Node node = Node.open(config, BuildVersion.text(), NodeEnvironment.real());
            assertTrue(node.awaitReady(ParleyProcess.PATIENCE), node::missing);
            awaitText(port, "/v1/events?category=leadership", "leader_elected");
            awaitText(port, "/v1/events?category=cluster", "node_joined");
            awaitText(port, "/v1/status", "\"role\":\"leader\"");
            return node::close;
        }
    },
    /** A new cluster at 7071, 7072 and 7073. */
    THREE_NODES("three nodes") {
        @Override
        public Runnable start(Path directory, int port) {
            var cluster =
                    ParleyProcess.start(directory, "cluster", "--nodes", "3", "--port", Integer.toString(port + 1));
            cluster.awaitLine("ready"::equals);
            awaitText(port + 1, "/v1/leader", "\"node\"");
            return cluster::close;
        }
    },
    /** For examples that start their nodes themselves. */
    NO_NODE("no node") {
        @Override
        public Runnable start(Path directory, int port) {
            return () -> {};
        }
    };

    private final String mark;

    ManualSetup(String mark) {
        this.mark = mark;
    }

    /** A node can be ready before the first leader is elected and before its first events are listed. A test types faster than that. */
    private static void awaitText(int port, String path, String text) {
        try (var client = new KvClient()) {
            ParleyProcess.await(
                    text + " in " + path, () -> client.get(port, path).body().contains(text));
        }
    }

    /** @return ends what was started */
    public abstract Runnable start(Path directory, int port);

    static ManualSetup named(String mark) {
        return Arrays.stream(values())
                .filter(setup -> setup.mark.equals(mark))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("No setup is called " + mark + "; known: "
                        + Arrays.stream(values()).map(setup -> setup.mark).toList()));
    }
}
