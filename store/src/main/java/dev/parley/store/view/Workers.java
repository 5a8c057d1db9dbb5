package dev.parley.store.view;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.LeaseId;
import dev.parley.store.data.MapView;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The workers of external services. A worker is what a service runs in response to one start request. It does not end with its node, its
 * placement or even its process, so its record holds everything that another node needs to stop it.
 */
public final class Workers {
    private Workers() {}

    /**
     * @param name of the process
     * @param token the fencing token of the start request
     * @param node that sent the request
     * @param memberEpoch of that node at the time
     * @param registrant the {@linkplain Ownership#identity identity} of the instance's user at the time, or empty
     * @param lease {@link LeaseId#NONE} until the service's response has been recorded
     * @param obstacle why the cluster could not end the lease after the worker was replaced; empty until it has tried
     */
    public record Worker(
            String name,
            long token,
            String node,
            long memberEpoch,
            String url,
            String registrant,
            long lease,
            String obstacle) {
        public Worker withLease(long id) {
            return new Worker(name, token, node, memberEpoch, url, registrant, id, "");
        }

        public Worker withObstacle(String reason) {
            return new Worker(name, token, node, memberEpoch, url, registrant, lease, reason);
        }

        public boolean isUnconfirmed() {
            return !obstacle.isEmpty();
        }

        public boolean isNodeLive(MapView view) {
            return LiveMembers.find(view, node)
                    .filter(member -> member.memberEpoch() == memberEpoch)
                    .isPresent();
        }

        /** Whether no node supervises this worker any more. Its token is then invalid for good. */
        public boolean isReplaced(MapView view) {
            return Processes.placement(view, name, node)
                    .filter(placement -> placement.fencingToken() == token && placement.isActive(view))
                    .isEmpty();
        }
    }

    public static Optional<Worker> find(MapView view, String name, long token) {
        return view.cell(SystemKeys.worker(name, token)).map(Workers::decode);
    }

    /** Oldest first. */
    public static List<Worker> all(MapView view) {
        return below(view, SystemKeys.WORKERS);
    }

    /** Oldest first. */
    public static List<Worker> of(MapView view, String name) {
        return below(view, SystemKeys.workers(name));
    }

    /** The replaced workers of a process that may still be running, because the cluster could not end their leases. */
    public static List<Worker> unconfirmed(MapView view, String name) {
        return of(view, name).stream().filter(Worker::isUnconfirmed).toList();
    }

    /** Whether a worker that has not been replaced runs under this lease. */
    public static boolean isLeaseInUse(MapView view, long lease) {
        List<Bytes> cells = new ArrayList<>();
        view.cells(SystemKeys.workersOfLease(lease), (index, cell) -> cells.add(cell));
        return cells.stream()
                .anyMatch(cell -> !decode(view.cell(cell).orElseThrow()).isReplaced(view));
    }

    public static void put(StateMap map, Worker worker) {
        Bytes cell = SystemKeys.worker(worker.name(), worker.token());
        BinaryWriter out = new BinaryWriter(128).text(worker.name()).i64(worker.token());
        out.text(worker.node()).i64(worker.memberEpoch()).text(worker.url());
        out.text(worker.registrant()).i64(worker.lease()).text(worker.obstacle());
        map.putCell(cell, out.toBytes());
        if (worker.lease() != LeaseId.NONE) {
            map.putCell(SystemKeys.workerOfLease(worker.lease(), worker.token()), cell);
        }
    }

    public static void remove(StateMap map, Worker worker) {
        map.removeCell(SystemKeys.worker(worker.name(), worker.token()));
        if (worker.lease() != LeaseId.NONE) {
            map.removeCell(SystemKeys.workerOfLease(worker.lease(), worker.token()));
        }
    }

    private static List<Worker> below(MapView view, Bytes prefix) {
        List<Worker> workers = new ArrayList<>();
        view.cells(prefix, (cell, content) -> workers.add(decode(content)));
        workers.sort(Comparator.comparingLong(Worker::token));
        return workers;
    }

    private static Worker decode(Bytes content) {
        var in = new BinaryReader(content);
        return new Worker(in.text(), in.i64(), in.text(), in.i64(), in.text(), in.text(), in.i64(), in.text());
    }
}
