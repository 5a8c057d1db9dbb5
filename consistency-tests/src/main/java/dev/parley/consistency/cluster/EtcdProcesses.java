package dev.parley.consistency.cluster;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A cluster of etcd itself, as local processes. It tests the suite: a checker that demands more than etcd's API promises, or a client that
 * misreads a response, finds a correct store invalid.
 */
public final class EtcdProcesses implements Cluster {
    private final Path directory;
    private final List<Machine> machines = new ArrayList<>();
    private final AtomicBoolean closed = new AtomicBoolean();
    private final ReservedPorts reserved = new ReservedPorts();

    private record Member(String name, String clientUrl, String peerUrl) {}

    /** @param directory for data and logs; created, and removed when the cluster is closed */
    public EtcdProcesses(Path program, int nodes, Path directory) {
        this.directory = directory;
        List<Member> members = IntStream.rangeClosed(1, nodes)
                .mapToObj(number -> new Member("n" + number, freeUrl(), freeUrl()))
                .toList();
        String initialCluster = members.stream()
                .map(member -> member.name() + "=" + member.peerUrl())
                .collect(Collectors.joining(","));
        for (Member member : members) {
            String data = directory.resolve(member.name()).toString();
            List<String> command = List.of(
                    program.toString(),
                    "--name=" + member.name(),
                    "--data-dir=" + data,
                    "--listen-client-urls=" + member.clientUrl(),
                    "--advertise-client-urls=" + member.clientUrl(),
                    "--listen-peer-urls=" + member.peerUrl(),
                    "--initial-advertise-peer-urls=" + member.peerUrl(),
                    "--initial-cluster=" + initialCluster);
            machines.add(new LocalMachine(
                    member.name(),
                    URI.create(member.clientUrl()),
                    command,
                    Map.of("PARLEY_DATA_DIRECTORY", data), // Tells the machine where its disk is; etcd ignores it.
                    directory.resolve(member.name() + ".out"),
                    0));
        }
        Directories.create(directory);
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
        machines.forEach(Machine::start);
    }

    private String freeUrl() {
        return "http://127.0.0.1:" + reserved.take();
    }

    @Override
    public List<Machine> machines() {
        return List.copyOf(machines);
    }

    @Override
    public Set<Ability> abilities() {
        return Set.of(Ability.PROCESS);
    }

    @Override
    public String describe() {
        return machines.size() + " local etcd processes";
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            machines.stream()
                    .filter(machine -> machine.state() != Machine.State.DOWN)
                    .forEach(Machine::kill);
            reserved.close();
            Directories.delete(directory);
        }
    }
}
