package dev.parley.coordination.config.change;

import dev.parley.coordination.config.edit.ChangeSource;
import dev.parley.coordination.config.edit.EffectCheck;
import dev.parley.coordination.config.edit.EffectCheck.Occasion;
import dev.parley.coordination.config.edit.PlanWarning;
import dev.parley.coordination.config.edit.ReadableLayers;
import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.view.ClusterState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Runs the {@link EffectCheck} for a request, on the layers that the requester may read. */
public record ResultWarnings(ChangeContext context, List<ConfigChange> changes, ChangeSource source) {
    /**
     * The warnings of a preview, and what they rest on.
     *
     * @param gap why the check is incomplete
     */
    public record Checked(List<PlanWarning> warnings, List<String> prefixes, Optional<ReadableLayers.Gap> gap) {}

    public static ResultWarnings of(ChangeContext context, Release release) {
        return new ResultWarnings(context, release.changes(), release.source());
    }

    /** @param read the configuration without the changes */
    public Checked preview(StateSnapshot read, Occasion occasion) {
        ReadableLayers layers = readable(read);
        List<PlanWarning> warnings = check(layers, occasion);
        return new Checked(warnings, layers.consulted(), layers.gap());
    }

    /** As {@link #preview}, for a requester who may not read the changed entries, and who learns only what the write would tell. */
    public Checked previewBlindly(StateSnapshot read) {
        return new Checked(
                check(readable(read), Occasion.WRITE), List.of(), Optional.of(ReadableLayers.Gap.PERMISSION));
    }

    /** The warnings of a write that has been committed at a revision. A repeated request gets the same ones until a compaction. */
    public List<PlanWarning> afterCommit(long revision) {
        long before = revision - 1;
        try (StateSnapshot read = context.readLocal(before, Duration.ZERO)) {
            return before > read.revision() || before < ClusterState.compactionRevision(read.view())
                    ? List.of()
                    : check(readable(read.at(before)), Occasion.WRITE);
        } catch (RuntimeException unreadable) {
            // The change is in force, so its response must not become a refusal.
            return List.of();
        }
    }

    private List<PlanWarning> check(ReadableLayers layers, Occasion occasion) {
        return new EffectCheck(layers, changes, source, occasion, this::withHeap).warnings();
    }

    private ReadableLayers readable(StateSnapshot read) {
        return new ReadableLayers(
                (range, visitor) -> read.scan(Keyspace.CONFIG, range, false, visitor),
                range -> context.may(Need.of(Verb.READ, AccessKind.CONFIG, range)));
    }

    private void withHeap(List<ConfigLayer> layers, Runnable merge) {
        long heap = ProposedLayers.heapToMerge(layers);
        context.reserve(heap);
        try {
            merge.run();
        } finally {
            context.release(heap);
        }
    }
}
