package dev.parley.http.node.snapshot;

import dev.parley.coordination.tls.PeerHttp;
import dev.parley.http.api.cluster.NodeFacts.Rebuild;
import dev.parley.http.api.cluster.peer.SnapshotOffers.Offer;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.http.node.runtime.StopSignal;
import dev.parley.store.replica.SnapshotSource;
import dev.parley.store.storage.StateStore.Incoming;
import dev.parley.store.storage.StoreFailure;
import dev.parley.store.table.Checkpoint.File;
import dev.parley.store.table.IncomingTables;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the tables of another node beside this one's: at first all files, then, in a second round, those that are new
 * since, and only then hands them over. Goes on until it succeeds or the node stops; what was fetched before counts.
 */
public final class SnapshotFetch implements SnapshotSource {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotFetch.class);

    private final Path tables;
    private final String secret;
    private final PeerHttp http;
    private final Supplier<List<String>> peers;
    private final NodeEnvironment environment;
    private final StopSignal pause;
    private final Consumer<Optional<Rebuild>> progress;

    /**
     * @param peers URLs of the other nodes, as known now
     * @param progress told what it does, for those who look
     */
    public SnapshotFetch(
            Path tables,
            String secret,
            PeerHttp http,
            Supplier<List<String>> peers,
            NodeEnvironment environment,
            StopSignal pause,
            Consumer<Optional<Rebuild>> progress) {
        this.tables = tables;
        this.secret = secret;
        this.http = http;
        this.peers = peers;
        this.environment = environment;
        this.pause = pause;
        this.progress = progress;
    }

    @Override
    public void fetch(Wanted wanted, Consumer<Incoming> arrived) {
        LOG.atWarn()
                .addKeyValue("why", wanted.why())
                .addKeyValue("above", wanted.above())
                .log("this node needs a snapshot from another node, and cannot serve current data until it has one");
        progress.accept(Optional.of(Rebuild.waiting(wanted.why())));
        Thread.ofPlatform().daemon().name("snapshot").start(() -> run(wanted, arrived));
    }

    private void run(Wanted wanted, Consumer<Incoming> arrived) {
        TransferPlan plan = new TransferPlan();
        try (SnapshotClient client = new SnapshotClient(secret, http, environment.nanos())) {
            String told = "";
            while (!pause.isOver()) {
                Optional<String> peer = plan.next(peers.get());
                String name = peer.orElse("-");
                try {
                    Incoming incoming = transfer(
                            client,
                            peer.orElseThrow(() -> new SnapshotClient.Refused("no other node is known")),
                            wanted,
                            plan);
                    progress.accept(Optional.empty());
                    arrived.accept(incoming);
                    return;
                } catch (SnapshotClient.Refused | StoreFailure failed) {
                    String why = name + ": " + failed.getMessage();
                    if (!why.equals(told)) {
                        told = why;
                        LOG.atWarn()
                                .addKeyValue("from", name)
                                .addKeyValue("why", failed.getMessage())
                                .log("could not fetch a snapshot from a peer");
                    }
                    progress.accept(Optional.of(Rebuild.waiting(wanted.why())));
                    pause.of(plan.refused(name));
                }
            }
        }
    }

    private Incoming transfer(SnapshotClient client, String url, Wanted wanted, TransferPlan plan)
            throws SnapshotClient.Refused {
        IncomingTables into = IncomingTables.beside(tables);
        Offer offer = client.offer(url, wanted);
        try {
            plan.accepted();
            for (int round = 1; ; round++) {
                long shipped = ship(client, url, offer, into, wanted);
                if (TransferPlan.isLastRound(round, shipped)) {
                    Incoming sealed =
                            into.complete(offer.manifest(), environment.ids().get());
                    LOG.atInfo()
                            .addKeyValue("from", url)
                            .addKeyValue("applied", offer.applied())
                            .addKeyValue("rounds", round)
                            .log("fetched a snapshot");
                    // Not released: the source holds the log a while longer, until this node can.
                    return sealed;
                }
                Offer newer = client.offer(url, wanted);
                client.release(url, offer);
                offer = newer;
            }
        } catch (SnapshotClient.Refused | StoreFailure failed) {
            client.release(url, offer);
            throw failed;
        }
    }

    /** @return how many bytes came */
    private long ship(SnapshotClient client, String url, Offer offer, IncomingTables into, Wanted wanted)
            throws SnapshotClient.Refused {
        List<File> files = IncomingTables.filesOf(offer.manifest());
        into.keepOnly(files);
        long total = files.stream().mapToLong(File::sizeBytes).sum();
        var shipped = new AtomicLong();
        for (File file : TransferPlan.missing(files, into::has)) {
            for (int failures = 0; !into.has(file); failures++) {
                if (TransferPlan.givesUp(failures)) {
                    throw new SnapshotClient.Refused(file.name() + " does not match its checksum");
                }
                for (long there = into.bytesOf(file); there < file.sizeBytes(); there = into.bytesOf(file)) {
                    client.download(url, offer, file, there, part -> {
                        if (pause.isOver()) {
                            throw new SnapshotClient.Refused("this node is stopping");
                        }
                        shipped.addAndGet(part.remaining());
                        into.append(file, part);
                        progress.accept(Optional.of(new Rebuild("fetching", wanted.why(), url, shipped.get(), total)));
                    });
                }
                into.finish(file);
            }
        }
        return shipped.get();
    }
}
