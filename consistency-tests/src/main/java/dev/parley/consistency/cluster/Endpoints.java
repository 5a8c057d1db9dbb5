package dev.parley.consistency.cluster;

import dev.parley.consistency.cluster.Machine.State;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** A running cluster that belongs to somebody else. Nothing is done to its nodes; only the keys of the workload stay there. */
public final class Endpoints implements Cluster {
    private final List<Machine> machines = new ArrayList<>();

    public Endpoints(List<URI> urls) {
        this(urls, ClusterCredentials.NONE);
    }

    public Endpoints(List<URI> urls, ClusterCredentials credentials) {
        for (URI url : urls) {
            machines.add(new Remote("n" + (machines.size() + 1), url, credentials));
        }
    }

    @Override
    public List<Machine> machines() {
        return List.copyOf(machines);
    }

    @Override
    public Set<Ability> abilities() {
        return Set.of();
    }

    @Override
    public boolean isBorrowed() {
        return true;
    }

    @Override
    public String describe() {
        return machines.size() + " given endpoints, no faults";
    }

    @Override
    public void close() {
        // The cluster belongs to somebody else.
    }

    private record Remote(String name, URI url, ClusterCredentials credentials) implements Machine {
        @Override
        public State state() {
            return State.RUNNING;
        }

        @Override
        public void kill() {
            throw untouchable();
        }

        @Override
        public void stop() {
            throw untouchable();
        }

        @Override
        public void start() {
            throw untouchable();
        }

        @Override
        public void pause() {
            throw untouchable();
        }

        @Override
        public void resume() {
            throw untouchable();
        }

        @Override
        public String log() {
            return "";
        }

        @Override
        public String shell(String script) {
            throw untouchable();
        }

        @Override
        public String onDisk(String script) {
            throw untouchable();
        }

        @Override
        public String address() {
            return url.getHost();
        }

        private ClusterException untouchable() {
            return new ClusterException(
                    "the suite did not start the cluster at " + url + ", so it cannot control its nodes");
        }
    }
}
