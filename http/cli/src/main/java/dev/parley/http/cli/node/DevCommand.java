package dev.parley.http.cli.node;

import dev.parley.coordination.zookeeper.server.JvmSettings;
import dev.parley.http.cli.cert.SecureNodes;
import dev.parley.http.cli.help.BuildVersion;
import dev.parley.http.cli.shared.client.AccessFile;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeUrl;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.http.node.config.ConfigException;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.config.Setting;
import dev.parley.http.node.config.ZooKeeperSettings;
import dev.parley.http.node.network.FreePorts;
import dev.parley.store.storage.DurableDirectories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code parley dev}: one node to try things with. */
@Command(
        name = "dev",
        description = "Runs a single local node for development. The node has an embedded ZooKeeper server. The"
                + " command prints the node's URL, and writes log messages to a file.")
public final class DevCommand implements Runnable {
    public static final Duration READY_WITHIN = Duration.ofSeconds(60);

    private static final Map<Setting, String> DEFAULTS =
            new EnumMap<>(Map.of(Setting.DATA_DIRECTORY, "./data/dev", Setting.NODE_ID, "dev"));

    private final Terminal terminal;
    private final SettingFlags flags = new SettingFlags();

    @Option(
            names = "--secure",
            description =
                    "Enable TLS, create an administrator, enforce access control, and print a sample curl command.")
    private boolean secure;

    private DevCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    public static CommandLine line(Terminal terminal) {
        var command = new DevCommand(terminal);
        var line = new CommandLine(command);
        command.flags.addTo(line.getCommandSpec(), DEFAULTS);
        return line;
    }

    @Override
    public void run() {
        JvmSettings.preload();
        flags.warnOfSecrets(terminal.err());
        UnknownJvmOptions.warn(terminal.environment(), terminal.err());
        Map<Setting, String> defaults = new EnumMap<>(DEFAULTS);
        Optional<SecureNodes> security = secure ? Optional.of(SecureNodes.in(dataDirectory())) : Optional.empty();
        security.map(SecureNodes::settings).ifPresent(defaults::putAll);
        sealingKeyFile().ifPresent(file -> defaults.put(Setting.CONFIG_KEY_FILE, file.toString()));
        NodeConfig config = FreePorts.forOneNode(flags.sources(defaults, terminal.environment()));
        if (config.zookeeper() instanceof ZooKeeperSettings.Embedded embedded
                && embedded.peers().size() > 1) {
            throw new ConfigException(
                    "parley dev runs a single node, so zookeeper.embedded.peers cannot list several servers;"
                            + " use parley cluster or parley node instead");
        }
        var running = RunningNode.start(config, terminal);
        terminal.out().println("parley " + BuildVersion.text() + ", one node");
        terminal.out()
                .println("data   " + config.dataDirectory() + (running.node().isContinued() ? " (continued)" : " (new)")
                        + ", log in " + config.logging().file());
        if (!running.awaitReady(READY_WITHIN, RunningNode.tellAfter(terminal), terminal.err())) {
            throw running.abandoned(new CommandFailure(
                    ExitCode.UNAVAILABLE,
                    "the node is not ready after " + READY_WITHIN.toSeconds() + " s: "
                            + running.node().waitsFor() + "; see "
                            + config.logging().file()));
        }
        String url = config.http().advertiseUrl();
        security.ifPresent(nodes -> nodes.enforce(url, secret(config)));
        terminal.out().println("ready  after " + sinceStart() + " s");
        terminal.out().println("url    " + url);
        List<String> hints = security.map(nodes -> nodes.hints(config))
                .orElse(List.of("try    curl -X PUT " + url.replace("http://", "") + "/v1/kv/greeting -d hello"));
        running.node()
                .diskShortage()
                .map(shortage -> List.of("disk   writes are refused: " + shortage.text()))
                .orElse(hints)
                .forEach(terminal.out()::println);
        if (security.isEmpty() && !url.equals(NodeUrl.DEFAULT) && terminal.errKind() == StreamKind.TERMINAL) {
            terminal.err().println(Endpoint.exportLine(List.of(url)));
        }
        running.tellIfExposed(terminal.err());
        running.join();
    }

    /** A key in the data directory, unless the user has named a file. */
    private Optional<Path> sealingKeyFile() {
        if (flags.sources(DEFAULTS, terminal.environment()).isGiven(Setting.CONFIG_KEY_FILE)) {
            return Optional.empty();
        }
        try {
            Path data = dataDirectory();
            MissingKeyCheck.run(data, List.of(data));
            DurableDirectories.create(data);
            return Optional.of(ClusterLayout.sealingKeyFile(data, new SecureRandom()));
        } catch (IOException | UncheckedIOException unusable) {
            // The node fails on the same directory in a moment, and its message names the cause.
            return Optional.empty();
        }
    }

    /** Settings of TLS are left out here: they can be judged only with the certificates that will be made in this directory. */
    private Path dataDirectory() {
        return NodeConfig.from(flags.sources(DEFAULTS, terminal.environment())
                        .without(Setting.TLS_MODE)
                        .without(Setting.TLS_CLIENT_CERTIFICATES))
                .dataDirectory();
    }

    /** The cluster's, as a node on this machine knows it. */
    public static String secret(NodeConfig config) {
        return config.secret()
                .orElseGet(() -> AccessFile.firstLine(
                        config.dataDirectory().resolve("identity").resolve("secret")));
    }

    /** Seconds since this JVM began. Java knows when the process did, but up to a second too early. */
    static String sinceStart() {
        return String.format(
                Locale.ROOT, "%.1f", ManagementFactory.getRuntimeMXBean().getUptime() / 1000.0);
    }
}
