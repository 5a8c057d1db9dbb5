package dev.parley.coordination.config.change;

import dev.parley.coordination.config.ConfigProposer;
import dev.parley.coordination.config.fleet.InstanceDirectory;
import dev.parley.coordination.config.fleet.TargetSurvey;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.coordination.secret.SealedText;
import dev.parley.coordination.secret.SealingFailure;
import dev.parley.coordination.secret.SealingKeys;
import dev.parley.store.command.Command;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.WithCensus;
import dev.parley.store.config.ProtectionCheck;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LayerPath;
import dev.parley.store.data.MapView;
import dev.parley.store.rollout.Census;
import dev.parley.store.view.ConfigEntry;
import java.util.List;
import java.util.Optional;

/** Takes the census of a change that a request asks for, if the change is a roll-out or a protection wants it to be one. */
public record ChangeCensus(InstanceDirectory directory, SealingKeys keys) {
    /** Empty if the change needs no census. */
    public Optional<Census> take(ChangeContext context, ConfigProposer.Request change) {
        try (StateSnapshot read = context.readNewest()) {
            return take(context, read, change);
        }
    }

    private static boolean needsRollout(MapView view, long revision, ConfigProposer.Request change) {
        return ProtectionCheck.ofPaths(view, revision, change.paths())
                .planRefusal(Optional.empty())
                .isPresent();
    }

    Optional<Census> take(ChangeContext context, StateSnapshot read, ConfigProposer.Request change) {
        if (change.plan().isEmpty() && !needsRollout(read.view(), read.revision(), change)) {
            return Optional.empty();
        }
        Census census = new TargetSurvey(read.view(), read.revision(), change.changes(), directory.fleet(read.view()))
                .take(change.plan());
        boolean onlyReseals = change.changes().stream().allMatch(wanted -> reseals(context, read, wanted));
        return Optional.of(onlyReseals ? census.withResealedAt(read.revision()) : census);
    }

    /** Only a caller who may open the secrets learns that they are equal, or sealing a guess would test it. */
    private boolean reseals(ChangeContext context, StateSnapshot read, ConfigCommand.ConfigChange change) {
        Optional<String> layer =
                LayerPath.split(change.path()).map(LayerPath::layer).filter(context::mayOpen);
        Optional<Bytes> stored = read.get(Keyspace.CONFIG, change.path())
                .map(live -> ConfigEntry.of(live).json());
        if (layer.isEmpty()
                || stored.isEmpty()
                || change.json().filter(SealedText::needsOpening).isEmpty()
                || !SealedText.needsOpening(stored.get())) {
            return false;
        }
        try {
            return keys.openStored(layer.get(), stored.get())
                    .equals(keys.openStored(layer.get(), change.json().get()));
        } catch (SealingFailure unreadable) {
            return false;
        }
    }

    /** Adds the census to the command of a change, a review or an approval. */
    public static Command attach(Optional<Census> census, List<String> untried, Command command) {
        return census.<Command>map(taken -> new WithCensus(taken, untried, (Command.ClientCommand) command))
                .orElse(command);
    }
}
