package dev.parley.http.node.network;

import dev.parley.http.node.config.ConfigException;
import dev.parley.http.node.config.ConfigSources;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.config.Ports;
import dev.parley.http.node.config.Setting;
import dev.parley.http.node.config.ZooKeeperSettings;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds ports that nothing on this machine uses, for listeners whose port nobody chose. Gives none out twice. */
public final class FreePorts {
    /** Where the nodes of one machine listen for each other. */
    public static final String HOST = "127.0.0.1";

    private static final int LOWEST = 1024;
    private static final int HIGHEST = 65_535;

    private final String host;
    private final Set<Integer> given = new HashSet<>();

    /** @param host an address of this machine */
    public FreePorts(String host) {
        this.host = host;
    }

    /** Keeps ports from being given out. */
    public FreePorts except(IntStream ports) {
        ports.forEach(given::add);
        return this;
    }

    /** The first one that is free, from {@code wanted} upward, and then from the lowest. */
    public int from(int wanted) {
        return row(wanted, 1);
    }

    /** The first of {@code count} ports in a row that are free. */
    public int row(int wanted, int count) {
        int last = HIGHEST - count + 1;
        int first = IntStream.concat(IntStream.rangeClosed(wanted, last), IntStream.range(LOWEST, wanted))
                .filter(begin -> IntStream.range(begin, begin + count)
                        .noneMatch(port -> given.contains(port) || LocalAddress.isTaken(host, port)))
                .findFirst()
                .orElseThrow(() -> new ConfigException("no free port was found on " + host));
        except(IntStream.range(first, first + count));
        return first;
    }

    /** The settings of a single node. Its ZooKeeper server, which only the node itself needs, gets a free port unless one is set. */
    public static NodeConfig forOneNode(ConfigSources sources) {
        NodeConfig config = NodeConfig.from(sources);
        boolean isChosen = Stream.of(Setting.ZOOKEEPER_CONNECT, Setting.EMBEDDED_PEERS, Setting.EMBEDDED_CLIENT_PORT)
                .anyMatch(sources::isGiven);
        if (isChosen
                || !(config.zookeeper() instanceof ZooKeeperSettings.Embedded embedded)
                || LocalAddress.problem(embedded.address()).isPresent()) {
            return config;
        }
        int http = config.http().port();
        int port = new FreePorts(embedded.address())
                .except(IntStream.of(http))
                .from(Ports.derivedFrom(http).client());
        return NodeConfig.from(sources.flag(Setting.EMBEDDED_CLIENT_PORT.key(), Integer.toString(port)));
    }
}
