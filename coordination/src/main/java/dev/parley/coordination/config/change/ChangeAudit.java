package dev.parley.coordination.config.change;

import dev.parley.store.command.ConfigCommand.ConfigChange;
import java.util.List;

/** Is told what the audit log must know of a change, and what only the rules find out. It gets paths, and must not record values. */
public interface ChangeAudit {
    void declaredEmergency(String reason);

    /** The changes have been verified to restore the values of the revision. */
    void rollsBack(List<ConfigChange> changes, long revision);

    /** A plan seals the secrets of one layer for another. */
    void reseals(String sourceLayer, String targetLayer);

    /** As {@link #reseals}, for one secret whose new text is returned to the requester. */
    default void copiesSecret(String sourceLayer, String targetLayer) {
        reseals(sourceLayer, targetLayer);
    }

    /**
     * Has the request recorded at every audit level, because it discloses a secret.
     *
     * @throws RefusedChange if it cannot be recorded
     */
    void requireRecord();

    /** An earlier copy of the request has an outcome in the state of this revision. */
    void repeats(long revision);

    void committed(boolean usedIncidentPermission);
}
