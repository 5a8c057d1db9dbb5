package dev.parley.consistency.cluster;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.AccessMode;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.PortBinding;
import com.github.dockerjava.api.model.Ports;
import com.github.dockerjava.api.model.Volume;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.wait.strategy.AbstractWaitStrategy;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.utility.DockerImageName;

/**
 * A cluster of containers in a network of their own. Each node keeps its address, its published port and its data when it is killed and
 * started. A cluster {@link #withVolumes} needs only Docker's API. Faults of disks need the data in directories of this machine, and so root.
 */
public final class Docker implements Cluster {
    /** The data directory of a node, inside its container. */
    public static final String DATA_DIRECTORY = "/var/lib/parley";

    /** The configuration file of a node that has one. Unlike a container's variables, the file can change between starts. */
    public static final String CONFIG_FILE = "/etc/parley.yaml";

    private static final int HTTP_PORT = 7070;
    private static final int USER = 7070;
    private static final int DISK_MIB = 192;
    private static final String SECRET = "a-secret-for-the-suite-only";
    private static final String SERVER_DATA = "/var/lib/zookeeper";
    private static final int WRITABLE_BY_ALL = 0b111_111_111;
    private static final String CLOCK_OFFSET = "/faketime/offset";
    private static final String OVERLAY = "/opt/parley/overlay";
    private static final String DISK_DELAYS = "/disk-delays";

    /** The entry point of the image with another class path. */
    private static final String WRONG_PARLEY = "exec java --enable-native-access=ALL-UNNAMED"
            + " --sun-misc-unsafe-memory-access=allow -Djava.net.preferIPv4Stack=true $PARLEY_JAVA_OPTIONS -cp "
            + OVERLAY + ":/opt/parley/parley.jar dev.parley.http.cli.Main \"$@\"";

    /**
     * Between containers, Linux grows send buffers to megabytes. With the smaller buffers of a quiet link between machines, a large write to a
     * silent peer blocks, and under TLS a blocked write also blocks the closing of its socket.
     */
    private static final Map<String, String> SMALL_SEND_BUFFERS = Map.of("net.ipv4.tcp_wmem", "4096 16384 65536");

    private final Path directory;
    private final Network network;
    private final boolean smallDisks;
    private final boolean hostDisks;
    private final List<DockerMachine> machines = new ArrayList<>();
    private final List<DockerMachine> servers = new ArrayList<>();
    private final List<DockerMachine> guests = new ArrayList<>();
    private final Map<String, String> guestLogs = new HashMap<>();
    private final Kind kind;
    private final Map<String, String> configFiles;
    private final String prefix;
    private final PublishedAddress published;
    private final Optional<DockerSecurity> security;
    private final AtomicBoolean closed = new AtomicBoolean();
    private final ReservedPorts reserved = new ReservedPorts();
    private int joined;

    /**
     * What the nodes are like.
     *
     * @param image made by docker/build, with iptables and libfaketime
     * @param servers number of ZooKeeper servers in containers of their own; 0 when nodes embed them
     * @param environment variables of every node
     * @param shiftableClocks whether nodes run under libfaketime
     * @param smallDisks whether each node has a disk of {@value #DISK_MIB} MiB, which can be filled
     * @param secure whether the nodes require TLS and enforce access control; ZooKeeper must then be embedded
     * @param overlay classes that take precedence over those of the image's jar and make the nodes wrong on purpose
     * @param diskDelays whether the nodes' file calls can be stalled or slowed, which requires a C compiler
     */
    public record Kind(
            String image,
            int nodes,
            int servers,
            Map<String, String> environment,
            boolean shiftableClocks,
            boolean smallDisks,
            boolean secure,
            Optional<Path> overlay,
            boolean diskDelays) {

        public Kind(
                String image,
                int nodes,
                int servers,
                Map<String, String> environment,
                boolean shiftableClocks,
                boolean smallDisks,
                boolean secure,
                Optional<Path> overlay) {
            this(image, nodes, servers, environment, shiftableClocks, smallDisks, secure, overlay, false);
        }

        /** Returns nodes with embedded ZooKeeper, and without TLS or support for faults of clocks and disks. */
        public static Kind plain(String image, int nodes, Map<String, String> environment, Optional<Path> overlay) {
            return new Kind(image, nodes, 0, environment, false, false, false, overlay);
        }
    }

    /**
     * Starts the containers with their data in {@code directory}, which is created. They are also removed when this process is terminated.
     *
     * @throws ClusterException without {@link HostRequirement#ROOT}
     */
    public Docker(Kind kind, Path directory) {
        this(kind, directory, true, Map.of());
    }

    /**
     * Starts nodes whose data stays inside Docker, so the kind must have neither small disks nor disk delays.
     *
     * @param directory for the suite's own files; it is created, and removed with the cluster
     */
    public static Docker withVolumes(Kind kind, Path directory) {
        return new Docker(kind, directory, false, Map.of());
    }

    /** @param configFiles the text of {@link #CONFIG_FILE} for some nodes, by their names */
    public static Docker withConfigFiles(Kind kind, Path directory, Map<String, String> configFiles) {
        return new Docker(kind, directory, true, configFiles);
    }

    private Docker(Kind kind, Path directory, boolean hostDisks, Map<String, String> configFiles) {
        DockerEngine.require(kind.image());
        if (hostDisks) {
            HostRequirement.ROOT.require("this run");
        }
        this.hostDisks = hostDisks;
        this.directory = directory.toAbsolutePath();
        this.kind = kind;
        this.configFiles = configFiles;
        this.smallDisks = kind.smallDisks();
        this.published = PublishedAddress.ofEngine();
        this.security = kind.secure()
                ? Optional.of(
                        new DockerSecurity(kind.image(), published, Directories.create(this.directory.resolve("pki"))))
                : Optional.empty();
        DockerNetwork own = DockerNetwork.make();
        this.network = own.network();
        this.prefix = own.prefix();
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
        try {
            for (int i = 1; i <= kind.servers(); i++) {
                servers.add(server(i));
            }
            for (int i = 1; i <= kind.nodes(); i++) {
                machines.add(machine("n" + i, prefix + (10 + i), place(i)));
            }
            security.ifPresent(secure ->
                    secure.certify(machines.stream().map(Machine::name).toList()));
            servers.parallelStream().forEach(DockerMachine::create);
            machines.parallelStream().forEach(DockerMachine::create);
            security.ifPresent(secure -> secure.enforceAccessControl(machines.getFirst(), SECRET));
        } catch (RuntimeException notStarted) {
            close();
            throw notStarted;
        }
    }

    /** Returns the settings by which a node finds ZooKeeper. */
    private Map<String, String> place(int node) {
        if (kind.servers() > 0) {
            return Map.of("PARLEY_ZOOKEEPER_CONNECT", connect());
        }
        String peers = IntStream.rangeClosed(1, kind.nodes())
                .mapToObj(i -> i + "=n" + i + ":2888:3888:2181/" + HTTP_PORT)
                .collect(Collectors.joining(","));
        return kind.nodes() == 1
                ? Map.of()
                : Map.of(
                        "PARLEY_ZOOKEEPER_EMBEDDED_SERVER_ID",
                        Integer.toString(node),
                        "PARLEY_ZOOKEEPER_EMBEDDED_PEERS",
                        peers);
    }

    private String connect() {
        String letters = kind.servers() > 0 ? "zk" : "n";
        return IntStream.rangeClosed(1, kind.servers() > 0 ? kind.servers() : kind.nodes())
                .mapToObj(i -> letters + i + ":2181")
                .collect(Collectors.joining(","));
    }

    /** Makes a ZooKeeper server from the image of the nodes, because the image for servers has no iptables. */
    private DockerMachine server(int number) {
        String name = "zk" + number;
        Path disk = disk(name);
        Map<String, String> settings = Map.of(
                "ZOOKEEPER_SERVER_ID",
                Integer.toString(number),
                "ZOOKEEPER_SERVERS",
                IntStream.rangeClosed(1, kind.servers())
                        .mapToObj(i -> i + "=zk" + i + ":2888:3888")
                        .collect(Collectors.joining(" ")),
                "ZOOKEEPER_JAVA_OPTIONS",
                "-Xmx192m -XX:+UseSerialGC");
        List<Bind> binds = hostDisks ? List.of(new Bind(disk.toString(), new Volume(SERVER_DATA))) : List.of();
        String address = prefix + (30 + number);
        // The container is closed by its machine.
        @SuppressWarnings("resource")
        GenericContainer<?> container = new GenericContainer<>(DockerImageName.parse(kind.image()))
                .withNetwork(network)
                .withNetworkAliases(name)
                .withEnv(settings)
                .withCreateContainerCmdModifier(command -> {
                    HostConfig host =
                            Optional.ofNullable(command.getHostConfig()).orElseGet(HostConfig::newHostConfig);
                    command.withHostName(name)
                            .withIpv4Address(address)
                            .withWorkingDir(SERVER_DATA)
                            .withEntrypoint("zookeeper-server")
                            .withCmd(List.of())
                            .withHostConfig(host.withBinds(binds).withCapAdd(Capability.NET_ADMIN));
                })
                .waitingFor(new StartedIsEnough());
        if (!hostDisks) {
            // The nodes' image lacks this directory. In the archive that Docker receives, a final slash marks one.
            container.withCopyToContainer(Transferable.of("", WRITABLE_BY_ALL), SERVER_DATA + "/");
        }
        return new DockerMachine(
                name,
                URI.create("tcp://" + address + ":2181"),
                address,
                disk,
                container,
                Optional.empty(),
                Optional.empty());
    }

    private DockerMachine machine(String name, String address, Map<String, String> place) {
        Path disk = disk(name);
        int port = reserved.take();
        String scheme = kind.secure() ? "https://" : "http://";
        Map<String, String> settings = new HashMap<>(kind.environment());
        settings.put("PARLEY_NODE_ID", name);
        settings.put("PARLEY_CLUSTER_ID", "consistency");
        settings.put("PARLEY_CLUSTER_SECRET", SECRET);
        settings.put("PARLEY_HTTP_ADVERTISE_URL", scheme + name + ":" + HTTP_PORT);
        // Through a published port, the suite's clients come from another machine.
        settings.putIfAbsent("PARLEY_HTTP_ALLOW_PLAINTEXT", Boolean.toString(!kind.secure()));
        settings.putIfAbsent("PARLEY_PROCESSES_CALLBACK_HOSTS", suiteAddress());
        // With access control, a node calls a private address only if this setting lists it too.
        settings.putIfAbsent("PARLEY_HOOKS_NETWORKS", suiteAddress() + "/32");
        settings.putIfAbsent("PARLEY_LOGGING_FILE", hostDisks ? DATA_DIRECTORY + "/parley.log" : "-");
        settings.put("PARLEY_HTTP_STOP_DELAY", "0s"); // Clients of the suite go to another node by themselves.
        settings.putIfAbsent("PARLEY_ZOOKEEPER_SESSION_TIMEOUT", "4s");
        settings.putIfAbsent("PARLEY_STORAGE_RESERVE", "16MiB"); // Small, because the disks are.
        // Most nodes run for less time than the second compiler takes to make them fast.
        settings.putIfAbsent(
                "PARLEY_JAVA_OPTIONS",
                "-Xmx320m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-AOTReplayTraining");
        settings.putAll(place);
        List<Bind> binds = new ArrayList<>();
        if (hostDisks) {
            binds.add(new Bind(disk.toString(), new Volume(DATA_DIRECTORY)));
        }
        kind.overlay()
                .ifPresent(overlay -> binds.add(new Bind(overlay.toString(), new Volume(OVERLAY), AccessMode.ro)));
        security.ifPresent(secure -> settings.putAll(secure.settings(name)));
        if (kind.shiftableClocks()) {
            settings.putAll(FakeTime.environment(Path.of(CLOCK_OFFSET)));
        }
        Optional<DiskDelays> diskDelays = Optional.empty();
        if (kind.diskDelays()) {
            Path control = directory.resolve(name + "-delays");
            diskDelays = Optional.of(DiskDelays.install(control, Path.of(DATA_DIRECTORY)));
            binds.add(new Bind(control.toString(), new Volume(DISK_DELAYS)));
            DiskDelays.preload(settings, Path.of(DISK_DELAYS));
        }
        // The container is closed by its machine.
        @SuppressWarnings("resource")
        GenericContainer<?> container = security.isPresent()
                ? security.get().container()
                : new GenericContainer<>(DockerImageName.parse(kind.image()));
        if (kind.shiftableClocks()) {
            container.withCopyToContainer(Transferable.of("+0"), CLOCK_OFFSET);
        }
        if (configFiles.containsKey(name)) {
            container
                    .withCopyToContainer(Transferable.of(configFiles.get(name)), CONFIG_FILE)
                    .withCommand("node", "--config", CONFIG_FILE);
        }
        container
                .withNetwork(network)
                .withNetworkAliases(name)
                .withEnv(settings)
                .withExposedPorts(HTTP_PORT)
                .withCreateContainerCmdModifier(command -> {
                    configure(command, name, address, port, binds);
                    kind.overlay().ifPresent(overlay -> command.withEntrypoint("sh", "-c", WRONG_PARLEY, "parley")
                            .withCmd("node"));
                })
                .waitingFor(new StartedIsEnough());
        return new DockerMachine(
                name,
                URI.create(scheme + published.host() + ":" + port),
                address,
                disk,
                container,
                security,
                diskDelays);
    }

    private void configure(CreateContainerCmd command, String name, String address, int port, List<Bind> binds) {
        HostConfig host = command.getHostConfig() == null ? HostConfig.newHostConfig() : command.getHostConfig();
        command.withHostName(name)
                .withIpv4Address(address)
                .withHostConfig(host.withPortBindings(new PortBinding(
                                Ports.Binding.bindIpAndPort(published.bindAddress(), port), ExposedPort.tcp(HTTP_PORT)))
                        .withBinds(binds)
                        // A node that runs programs needs an init process, which reaps their orphans.
                        .withInit(kind.environment().containsKey("PARLEY_PROCESSES_COMMANDS"))
                        .withSysctls(kind.secure() ? SMALL_SEND_BUFFERS : Map.of())
                        .withCapAdd(Capability.NET_ADMIN));
    }

    /** Does not wait, because the runner waits until nodes are ready. */
    private static final class StartedIsEnough extends AbstractWaitStrategy {
        @Override
        protected void waitUntilReady() {
            // The container was started.
        }
    }

    private Path disk(String name) {
        Path disk = directory.resolve(name);
        Directories.create(disk);
        if (smallDisks) {
            Path image = directory.resolve(name + ".ext4");
            Shell.run(List.of("truncate", "-s", DISK_MIB + "M", image.toString()));
            Shell.run(List.of("mkfs.ext4", "-q", "-F", "-m", "0", image.toString()));
            Shell.run(List.of("mount", "-o", "loop", image.toString(), disk.toString()));
        }
        if (hostDisks) {
            Shell.run(List.of("chown", USER + ":" + USER, disk.toString()));
        }
        return disk;
    }

    @Override
    public List<Machine> machines() {
        return List.copyOf(machines);
    }

    @Override
    public List<Machine> servers() {
        return List.copyOf(servers);
    }

    @Override
    public String suiteAddress() {
        return prefix + "1";
    }

    @Override
    public SlowNetwork slow(Duration delay, long bytesPerSecond) {
        return slow(DockerSlowNetwork.ALL_PORTS, delay, bytesPerSecond);
    }

    @Override
    public SlowNetwork slowZooKeeper(Duration delay) {
        return slow(DockerSlowNetwork.ZOOKEEPER_PORTS, delay, Long.MAX_VALUE);
    }

    private SlowNetwork slow(List<Integer> ports, Duration delay, long bytesPerSecond) {
        return new DockerSlowNetwork(
                Stream.of(machines, servers).<Machine>flatMap(List::stream).toList(),
                ports,
                suiteAddress(),
                new Link.Delay(delay, delay),
                bytesPerSecond);
    }

    @Override
    public Set<Ability> abilities() {
        Set<Ability> abilities = EnumSet.of(Ability.PROCESS, Ability.NETWORK, Ability.SLOW_NETWORK, Ability.MEMBERSHIP);
        if (hostDisks) {
            abilities.add(Ability.DISK);
        }
        if (servers.isEmpty() && machines.size() > 1) {
            abilities.add(Ability.VOTERS);
        }
        if (smallDisks) {
            abilities.add(Ability.SMALL_DISK);
        }
        if (kind.diskDelays()) {
            abilities.add(Ability.DISK_DELAYS);
        }
        if (kind.shiftableClocks()) {
            abilities.add(Ability.CLOCK);
        }
        return abilities;
    }

    @Override
    public Machine grow() {
        joined++;
        DockerMachine guest =
                machine("g" + joined, prefix + (100 + joined % 100), Map.of("PARLEY_ZOOKEEPER_CONNECT", connect()));
        guests.add(guest);
        security.ifPresent(secure -> secure.certify(List.of(guest.name())));
        guest.create();
        return guest;
    }

    @Override
    public void shrink(Machine guest) {
        guests.stream()
                .filter(machine -> machine.name().equals(guest.name()))
                .toList()
                .forEach(machine -> {
                    guestLogs.put(machine.name(), machine.log());
                    machine.remove();
                    guests.remove(machine);
                    unmount(machine);
                });
    }

    @Override
    public void renewCertificates() {
        DockerSecurity secure = security.orElseThrow(() -> new ClusterException("the cluster has no certificates"));
        secure.certify(machines.stream().map(Machine::name).toList());
        machines.forEach(machine -> secure.copyCertificatesTo(machine.containerId()));
    }

    @Override
    public Map<String, String> logsOfFormerGuests() {
        return Map.copyOf(guestLogs);
    }

    private void unmount(DockerMachine machine) {
        if (smallDisks) {
            Shell.run(List.of("umount", machine.disk().toString()));
        }
    }

    @Override
    public String runTool(Machine machine, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of("docker", "run", "--rm", "--network", "none"));
        command.addAll(List.of("--volume", directory.resolve(machine.name()) + ":/var/lib/parley"));
        if (kind.overlay().isPresent()) {
            command.addAll(List.of("--volume", kind.overlay().get() + ":" + OVERLAY + ":ro"));
            command.addAll(List.of("--entrypoint", "sh", kind.image(), "-c", WRONG_PARLEY, "parley"));
        } else {
            command.add(kind.image());
        }
        command.addAll(arguments);
        return Shell.output(command);
    }

    @Override
    public Optional<String> commit() {
        return DockerEngine.origin(kind.image()).flatMap(DockerEngine.Origin::commit);
    }

    @Override
    public String describe() {
        return machines.size() + " containers"
                + (servers.isEmpty() ? "" : " and " + servers.size() + " ZooKeeper servers")
                + (kind.secure() ? " with TLS and access control" : "");
    }

    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        List.copyOf(guests).forEach(this::shrink);
        machines.forEach(DockerMachine::remove);
        servers.forEach(DockerMachine::remove);
        network.close();
        reserved.close();
        machines.forEach(this::unmount);
        servers.forEach(this::unmount);
        Directories.delete(directory);
    }
}
