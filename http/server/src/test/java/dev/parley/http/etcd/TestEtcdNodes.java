package dev.parley.http.etcd;

import dev.parley.http.api.cluster.TestFacts;
import dev.parley.http.api.settings.Environment;
import dev.parley.http.api.settings.EtcdCompatibility;
import dev.parley.http.api.watch.WatcherRegistry;
import dev.parley.http.message.RequestLimits;
import dev.parley.http.server.TestServer;
import dev.parley.store.replica.Replica;
import java.nio.file.Path;
import java.util.SplittableRandom;

final class TestEtcdNodes {
    private TestEtcdNodes() {}

    /** A node with default settings and without access control. */
    static EtcdNode of(Replica replica) {
        return new EtcdNode(
                "n1",
                "test",
                replica,
                new TestFacts(),
                new Environment(System::nanoTime, System::currentTimeMillis, () -> "r", new SplittableRandom(7)),
                new WatcherRegistry(() -> false),
                Path.of("unused"),
                RequestLimits.AGREED,
                TestServer.openAccess(),
                EtcdCompatibility.DEFAULT);
    }
}
