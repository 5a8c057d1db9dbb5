package dev.parley.store.config;

import dev.parley.store.command.EntryCodec;
import dev.parley.store.data.MapView;
import dev.parley.store.view.Members;

/** Whether a cluster has reached {@link EntryCodec#LEVEL_OF_APP_CONFIG}. */
public final class ConfigLevel {
    private ConfigLevel() {}

    /**
     * Whether no member runs an older version. A request that writes nothing checks this, so that it is not refused in the moment
     * between the start of a new cluster and the leader's raising of the level.
     */
    public static boolean isSupportedByAllMembers(MapView view) {
        return isSupportedByAllMembers(view, EntryCodec.LEVEL_OF_APP_CONFIG);
    }

    public static boolean isSupportedByAllMembers(MapView view, int level) {
        return Members.all(view).stream().allMatch(member -> member.formatLevel() >= level);
    }
}
