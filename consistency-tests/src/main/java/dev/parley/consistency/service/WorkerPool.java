package dev.parley.consistency.service;

import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Directories;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.cluster.ReservedPorts;
import dev.parley.consistency.json.Json;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Two {@linkplain Worker workers} behind a {@link Balancer}, at an address that the nodes of one cluster can call. */
public final class WorkerPool implements AutoCloseable {

    /** The time to live of the lease of each job. */
    public static final Duration LEASE_TTL = Duration.ofSeconds(4);

    private static final Duration READY_WITHIN = Duration.ofMinutes(2);

    private final Path directory = Directories.temporary("parley-workers-");
    private final ReservedPorts ports = new ReservedPorts();
    private final List<Worker> workers;
    private final JsonServer front;
    private final String url;

    /** Opens the address. The workers run only after {@link #start}. */
    public WorkerPool(Cluster cluster) {
        workers = Stream.of("w1", "w2")
                .map(name -> new Worker(name, ports.take(), cluster.machines(), directory))
                .toList();
        var balancer = new Balancer(workers.stream()
                .<Function<Json, Reply>>map(worker -> worker::call)
                .toList());
        front = new JsonServer(new InetSocketAddress(cluster.suiteAddress(), 0), balancer::forward);
        url = "http://" + cluster.suiteAddress() + ":" + front.port() + "/";
        // A paused worker would not notice that the suite has been terminated.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> workers.forEach(Worker::close)));
    }

    /** Starts the workers that are down, and waits until all of them respond. */
    public void start() {
        workers.stream()
                .map(Worker::process)
                .filter(process -> process.state() == Machine.State.DOWN)
                .forEach(Machine::start);
        for (Worker worker : workers) {
            if (!Polling.await(() -> worker.listJobs("").success(), READY_WITHIN)) {
                throw new ClusterException("the worker " + worker.process().name() + " did not start: "
                        + worker.process().log());
            }
        }
    }

    public String url() {
        return url;
    }

    public List<Worker> workers() {
        return workers;
    }

    /** Returns the jobs that the workers are running for a process, or nothing if a worker does not respond. */
    public Optional<List<Json>> jobs(String process) {
        List<Reply> replies =
                workers.stream().map(worker -> worker.listJobs(process)).toList();
        return replies.stream().allMatch(Reply::success)
                ? Optional.of(replies.stream()
                        .flatMap(reply -> reply.json().items().stream())
                        .toList())
                : Optional.empty();
    }

    /** Returns what the workers have recorded for a process. The type is {@code write}, {@code refusal} or {@code tick}. */
    public List<Json> events(String type, String process) {
        return workers.stream()
                .flatMap(worker -> worker.events(type).stream())
                .filter(event -> event.get("name").asText().equals(process))
                .toList();
    }

    @Override
    public void close() {
        front.close();
        workers.forEach(Worker::close);
        ports.close();
        Directories.delete(directory);
    }
}
