package dev.parley.manual;

import dev.parley.fixture.KvClient;
import dev.parley.fixture.ParleyProcess;
import dev.parley.fixture.TestCluster;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;

/** What runs before the first example of a page that needs it. The ports are those of the manual, moved by as much as 7070. */
public enum ManualSetup {
    /** A new node at 7070. */
    ONE_NODE("one node") {
        @Override
        public Runnable start(Path directory, int port) {
            var cluster =
                    TestCluster.atPort(port, directory).withoutCommonSecret().withSealingKey();
            cluster.start(
                    1,
                    Map.of(
                            "node.id",
                            "dev",
                            "data.directory",
                            directory.resolve("data/dev").toString()));
            cluster.awaitReady(1);
            awaitText(port, "/v1/events?category=leadership", "leader_elected");
            awaitText(port, "/v1/events?category=cluster", "node_joined");
            awaitText(port, "/v1/status", "\"role\":\"leader\"");
            return cluster::close;
        }
    },
    /** A new cluster at 7071, 7072 and 7073. */
    THREE_NODES("three nodes") {
        @Override
        public Runnable start(Path directory, int port) {
            var cluster = TestCluster.atPort(port + 1, directory.resolve("data/cluster"))
                    .withSealingKey();
            cluster.startFounders(3);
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
