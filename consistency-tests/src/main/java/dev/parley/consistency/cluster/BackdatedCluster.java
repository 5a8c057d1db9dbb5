package dev.parley.consistency.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Three local processes with TLS and access control, which start in the past. The nodes, the operator's commands and the clients' checks of
 * certificates share one calendar.
 */
public final class BackdatedCluster implements Cluster {
    private final NodeBuild build;
    private final Path directory;
    private final Path pki;
    private final Path offsetFile;
    private final LocalProcesses nodes;
    private volatile Duration offset = Duration.ZERO;
    private volatile ClusterCredentials credentials = ClusterCredentials.NONE;

    /**
     * @param directory is created, and removed when the cluster is closed
     * @param ago how far in the past the calendar starts
     */
    public BackdatedCluster(NodeBuild build, Path directory, Map<String, String> settings, Duration ago) {
        HostRequirement.FAKETIME.require("a cluster with a shifted calendar");
        this.build = build;
        this.directory = Directories.create(directory.toAbsolutePath());
        pki = this.directory.resolve("pki");
        offsetFile = this.directory.resolve("offset");
        advance(ago.negated());
        renewCertificates();
        Map<String, String> environment = new HashMap<>(settings);
        environment.putAll(FakeTime.environment(offsetFile));
        nodes = new LocalProcesses(
                build,
                3,
                this.directory,
                environment,
                false,
                node -> node.requireTls(pki.resolve(node.name()).resolve("tls"), () -> credentials));
        try {
            ClusterCredentials anonymous =
                    ClusterCredentials.trusting(pki.resolve("ca.pem")).at(now());
            credentials = SuiteAccess.enforce(machines().getFirst(), anonymous, LocalProcesses.SECRET, this.directory);
        } catch (ClusterException failed) {
            nodes.close();
            throw failed;
        }
    }

    public Instant now() {
        return Instant.now().plus(offset);
    }

    /** Moves the calendar. The nodes follow within about a second, and existing clients keep the former date. */
    public synchronized void advance(Duration time) {
        offset = offset.plus(time);
        try {
            Path next = Files.writeString(
                    directory.resolve("next-offset"), String.format(Locale.ROOT, "%+d", offset.toSeconds()));
            Files.move(next, offsetFile, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException failed) {
            throw new ClusterException("could not write " + offsetFile, failed);
        }
        credentials = credentials.at(now());
    }

    @Override
    public void renewCertificates() {
        // Only the certificates are used, so these ports mean nothing.
        Shell.run(command(
                "cert",
                "create",
                "--out",
                pki.toString(),
                "n1=127.0.0.1:7071",
                "n2=127.0.0.1:7072",
                "n3=127.0.0.1:7073"));
    }

    /** Runs a command of {@code parley} as the suite's user, and returns what it has printed, even if it fails. */
    public String ask(Machine node, String... arguments) {
        List<String> command = command(arguments);
        command.add("--endpoint=" + node.url());
        return Shell.end(command).output();
    }

    public Path dataDirectory(Machine node) {
        return directory.resolve(node.name());
    }

    private List<String> command(String... arguments) {
        List<String> command = new ArrayList<>(List.of("env"));
        FakeTime.environment(offsetFile).forEach((name, value) -> command.add(name + "=" + value));
        credentials.environment().forEach((name, value) -> command.add(name + "=" + value));
        command.addAll(build.operatorCommand(arguments));
        return command;
    }

    @Override
    public List<Machine> machines() {
        return nodes.machines();
    }

    @Override
    public Set<Ability> abilities() {
        return Set.of(Ability.PROCESS, Ability.DISK);
    }

    @Override
    public String describe() {
        return nodes.describe() + " with TLS, access control and a shifted calendar";
    }

    @Override
    public void close() {
        nodes.close();
    }
}
