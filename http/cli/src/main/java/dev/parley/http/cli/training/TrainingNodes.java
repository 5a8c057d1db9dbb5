package dev.parley.http.cli.training;

import dev.parley.http.cli.help.BuildVersion;
import dev.parley.http.cli.node.ClusterLayout;
import dev.parley.http.cli.node.DevCommand;
import dev.parley.http.node.Node;
import dev.parley.http.node.config.ConfigSources;
import dev.parley.http.node.config.HttpSettings;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.config.Setting;
import dev.parley.http.node.runtime.NodeEnvironment;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** A cluster whose nodes all live in this process, because the JVM learns only from its own. */
final class TrainingNodes implements AutoCloseable {
    private final List<Node> nodes = new ArrayList<>();
    private final HttpSettings http;
    private final List<InetSocketAddress> addresses;
    private final String secret;

    /**
     * Returns when all are ready.
     *
     * @param all what each is told
     */
    TrainingNodes(Path data, int count, int port, Map<Setting, String> all) {
        var layout = ClusterLayout.in(data, count, port).onFreePorts();
        Path secretFile = layout.secretFile(new SecureRandom());
        List<NodeConfig> configs = IntStream.rangeClosed(1, count)
                .mapToObj(number -> {
                    var sources = new ConfigSources();
                    layout.settings(number, secretFile).forEach(sources::flag);
                    all.forEach((setting, value) -> sources.flag(setting.key(), value));
                    return NodeConfig.from(sources);
                })
                .toList();
        http = configs.getFirst().http();
        addresses = configs.stream()
                .map(NodeConfig::http)
                .map(each -> new InetSocketAddress(each.address(), each.port()))
                .toList();
        secret = configs.getFirst().secret().orElseThrow();
        try {
            configs.forEach(config -> nodes.add(Node.open(config, BuildVersion.text(), NodeEnvironment.real())));
            nodes.forEach(node -> node.awaitReady(DevCommand.READY_WITHIN));
        } catch (RuntimeException failure) {
            close();
            throw failure;
        }
    }

    /** Of the first one. */
    String url() {
        return http.advertiseUrl();
    }

    /** Of the first one. */
    InetSocketAddress address() {
        return addresses.getFirst();
    }

    List<InetSocketAddress> addresses() {
        return addresses;
    }

    String secret() {
        return secret;
    }

    /** All at once, or the last ones would wait for a majority that has ended. */
    @Override
    public void close() {
        List<Thread> closing = nodes.stream()
                .map(node -> Thread.ofPlatform().start(node::close))
                .toList();
        try {
            for (Thread thread : closing) {
                thread.join();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
