package dev.parley.http.node.ensemble;

import dev.parley.coordination.zookeeper.server.DataOrigin;
import dev.parley.http.node.config.ZooKeeperSettings.Embedded;
import dev.parley.http.node.directory.NodeDirectory;
import dev.parley.http.node.directory.NodeIdentity;
import dev.parley.http.node.runtime.StartFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;

/** Applies {@link EnsembleChoice} to a data directory. */
public final class EnsembleGuard {
    private final Path data;
    private final NodeIdentity identity;

    public EnsembleGuard(Path data) {
        this.data = data;
        this.identity = new NodeIdentity(data.resolve("identity"));
    }

    /**
     * Returns the settings to run with instead of the configured ones, or empty if those apply. Only reads, so it can be called before
     * the directory is locked.
     */
    public Optional<Embedded> override(Embedded configured) {
        return choose(configured) instanceof EnsembleChoice.Keep keep && keep.overridesConfiguration()
                ? Optional.of(keep.settings())
                : Optional.empty();
    }

    /**
     * Stores the ensemble if the node may run in it. The caller holds the directory's lock, and starts the server afterwards.
     *
     * @param beforeAdopting runs if the settings are about to become binding, and may throw to prevent that
     * @throws StartFailure if the data belongs to another ensemble
     */
    public void admit(Embedded settings, Runnable beforeAdopting) {
        switch (choose(settings)) {
            case EnsembleChoice.Adopt adopt -> beforeAdopting.run();
            case EnsembleChoice.Keep keep -> {
                if (keep.overridesConfiguration()) {
                    throw new StartFailure(
                            "the ensemble in " + data + " changed during the start; start the node again");
                }
            }
            case EnsembleChoice.Refuse refusal -> throw new StartFailure(explain(refusal));
        }
        identity.rememberEnsemble(StoredEnsemble.of(settings).text());
    }

    private EnsembleChoice choose(Embedded settings) {
        try {
            return EnsembleChoice.of(
                    settings,
                    new EnsembleChoice.Evidence(
                            identity.knownEnsemble().map(this::parse),
                            DataOrigin.of(data.resolve("zookeeper")),
                            identity.knownLog().isPresent(),
                            identity.newLog().isPresent()));
        } catch (UncheckedIOException failure) {
            throw failure.getCause() instanceof IOException cause ? NodeDirectory.unusable(data, cause) : failure;
        }
    }

    private StoredEnsemble parse(String text) {
        return StoredEnsemble.parse(text)
                .orElseThrow(
                        () -> new StartFailure(
                                data.resolve("identity/ensemble")
                                        + " is damaged; delete it, and start the node with the zookeeper.embedded.peers of its cluster"));
    }

    private String explain(EnsembleChoice.Refuse refusal) {
        return switch (refusal) {
            case STANDALONE_WITH_PEERS ->
                "the data in " + data + " belongs to a single node, and zookeeper.embedded.peers cannot turn it into a"
                        + " larger ensemble; leave the setting out, or choose an empty directory with --data, into which"
                        + " parley restore can put a backup";
            case MEMBER_WITHOUT_PEERS ->
                "the data in " + data + " belongs to a member of an ensemble, which must not serve alone; set"
                        + " zookeeper.embedded.peers as before, or delete " + data.resolve("zookeeper/myid")
                        + " if the other members are gone for good and this node already ran alone";
        };
    }
}
