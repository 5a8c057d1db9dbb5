package dev.parley.store.view;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.MapView;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.rollout.Census;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The cells in which a roll-out keeps what it knows about its targets. The id is that of the proposal, so the cells exist from the proposal
 * on. A review has a census under its own id. The names of the constants are stored.
 */
public enum RolloutPart {
    /** The latest {@link Census}. */
    CENSUS,
    /** The age of the cluster's clock at which that census was taken. Only a roll-out with targets has this cell. */
    CENSUS_AGE,
    /** Which targets have been tried or accepted. */
    MARKS,
    /** The protections that an emergency has overridden. */
    WAIVERS,
    /** The cause of the latest pause. */
    CAUSE,
    /** The causes for which the current stage has already paused. */
    EXCUSES,
    /** The age from which departures count: when the stage began, or was continued after a pause for departures. */
    DEPARTURES_SINCE,
    /** Exists once an instance has reported that it needs a restart for the value. */
    NEEDS_RESTART,
    /** How much longer the health query must pass. */
    HEALTH,
    /** Under the id of a review: the state in which its roll-out ended, once the roll-out itself has been forgotten. */
    END,
    /** See {@link Rollouts#quotedLayers}. */
    QUOTED_LAYERS;

    public Optional<BinaryReader> read(MapView view, long id) {
        return view.cell(SystemKeys.rolloutPart(id, name())).map(BinaryReader::new);
    }

    public void write(StateMap map, long id, Consumer<BinaryWriter> content) {
        BinaryWriter out = new BinaryWriter(64);
        content.accept(out);
        map.putCell(SystemKeys.rolloutPart(id, name()), out.toBytes());
    }

    /** Leaves no tombstone if the cell does not exist, because nodes of an older format level would not write one either. */
    public void remove(StateMap map, long id) {
        if (read(map, id).isPresent()) {
            map.removeCell(SystemKeys.rolloutPart(id, name()));
        }
    }

    public static void removeAll(StateMap map, long id) {
        Stream.of(values()).forEach(part -> part.remove(map, id));
    }
}
