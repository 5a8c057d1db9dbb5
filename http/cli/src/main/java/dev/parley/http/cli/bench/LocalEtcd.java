package dev.parley.http.cli.bench;

import dev.parley.http.cli.shared.client.SharedJson;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/** An etcd cluster on this machine, to compare with. */
public final class LocalEtcd implements AutoCloseable {
    private static final Duration READY_WITHIN = Duration.ofSeconds(30);
    private static final Duration STOP_WITHIN = Duration.ofSeconds(10);

    private final Path directory;
    private final List<Process> members = new ArrayList<>();
    private final List<InetSocketAddress> clientAddresses = new ArrayList<>();

    private LocalEtcd(Path directory) {
        this.directory = directory;
    }

    /**
     * Returns when every member serves clients.
     *
     * @param program a file, or a name on the path
     */
    public static LocalEtcd start(String program, int count, Path directory) {
        var etcd = new LocalEtcd(directory);
        // Unlike the nodes of Parley, members of etcd do not notice when this process is ended by a signal.
        Runtime.getRuntime().addShutdownHook(new Thread(etcd::close, "stop-etcd"));
        try {
            Files.createDirectories(directory);
            List<Integer> ports = freePorts(2 * count);
            String cluster = IntStream.range(0, count)
                    .mapToObj(i -> "e" + i + "=" + url(ports.get(i)))
                    .collect(Collectors.joining(","));
            for (int i = 0; i < count; i++) {
                etcd.startMember(program, "e" + i, cluster, ports.get(i), ports.get(count + i));
            }
            etcd.awaitReady();
            return etcd;
        } catch (IOException failure) {
            etcd.close();
            throw new CommandFailure(
                    ExitCode.UNAVAILABLE,
                    "etcd cannot be started (" + failure.getMessage()
                            + "); pass the path of its executable with --etcd");
        } catch (CommandFailure failure) {
            etcd.close();
            throw failure;
        }
    }

    private void startMember(String program, String name, String cluster, int peerPort, int clientPort)
            throws IOException {
        Path log = directory.resolve(name + ".log");
        members.add(new ProcessBuilder(
                        program,
                        "--name=" + name,
                        "--data-dir=" + directory.resolve(name),
                        "--initial-cluster=" + cluster,
                        "--listen-peer-urls=" + url(peerPort),
                        "--initial-advertise-peer-urls=" + url(peerPort),
                        "--listen-client-urls=" + url(clientPort),
                        "--advertise-client-urls=" + url(clientPort),
                        // The default of 2 GiB would end a long comparison. 8 GiB is the most that etcd recommends.
                        "--quota-backend-bytes=" + (8L << 30),
                        "--log-level=error")
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start());
        clientAddresses.add(new InetSocketAddress(InetAddress.getLoopbackAddress(), clientPort));
    }

    private static String url(int port) {
        return "http://127.0.0.1:" + port;
    }

    /** A member opens the port of its clients once it has joined the others. */
    private void awaitReady() throws IOException {
        long deadline = System.nanoTime() + READY_WITHIN.toNanos();
        for (InetSocketAddress address : clientAddresses) {
            while (!ServerRole.isListening(address)) {
                if (System.nanoTime() > deadline || members.stream().anyMatch(member -> !member.isAlive())) {
                    throw new CommandFailure(
                            ExitCode.UNAVAILABLE, "etcd did not become ready; see its logs in " + directory + "/*.log");
                }
                LockSupport.parkNanos(50_000_000);
            }
        }
    }

    private static List<Integer> freePorts(int count) throws IOException {
        List<ServerSocket> sockets = new ArrayList<>();
        try {
            for (int i = 0; i < count; i++) {
                sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
            }
            return sockets.stream().map(ServerSocket::getLocalPort).toList();
        } finally {
            for (ServerSocket socket : sockets) {
                socket.close();
            }
        }
    }

    /** Where clients of the first member connect. */
    public InetSocketAddress address() {
        return clientAddresses.getFirst();
    }

    /** Where clients connect to a member that has the role at this moment. */
    public InetSocketAddress address(ServerRole role) {
        return role.choose("etcd", clientAddresses, member -> {
            JsonNode status = status(member);
            return status.path("leader").equals(status.path("header").path("member_id"));
        });
    }

    List<ProcessHandle> processes() {
        return members.stream().map(Process::toHandle).toList();
    }

    String version() {
        return status(address()).path("version").asString("");
    }

    private static JsonNode status(InetSocketAddress member) {
        var request = HttpRequest.newBuilder(URI.create(url(member.getPort()) + "/v3/maintenance/status"))
                .timeout(READY_WITHIN)
                .POST(HttpRequest.BodyPublishers.ofString("{}"));
        try (var http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            return SharedJson.read(http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray())
                    .body());
        } catch (IOException failure) {
            throw new CommandFailure(ExitCode.UNAVAILABLE, "etcd does not report its status: " + failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.FAILED, "interrupted");
        }
    }

    @Override
    public void close() {
        members.forEach(Process::destroy);
        for (Process member : members) {
            try {
                if (!member.waitFor(STOP_WITHIN.toMillis(), TimeUnit.MILLISECONDS)) {
                    member.destroyForcibly();
                }
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                member.destroyForcibly();
            }
        }
    }
}
