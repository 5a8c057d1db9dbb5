package dev.parley.coordination.config.change;

import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.store.config.ArchivedConfig;
import java.util.function.Function;

/** Reads the stable configuration at a past revision, even if that is compacted and only the archive still has it. */
public final class PastConfig {
    private PastConfig() {}

    /**
     * @param field the part of the request that named the revision
     * @throws RefusedChange if the revision does not exist yet, or the reader needs a version that is no longer kept
     */
    public static <T> T at(StateSnapshot newest, String field, long revision, Function<StateSnapshot, T> reader) {
        if (revision > newest.revision()) {
            throw RefusedChange.foundIn(newest, new ChangeRefusal.RevisionAhead(field, newest.revision()));
        }
        try {
            return reader.apply(newest.at(revision, newest.configAt(revision)));
        } catch (ArchivedConfig.VersionGone gone) {
            throw RefusedChange.foundIn(newest, new ChangeRefusal.RevisionGone(field, gone.readableSince()));
        }
    }
}
