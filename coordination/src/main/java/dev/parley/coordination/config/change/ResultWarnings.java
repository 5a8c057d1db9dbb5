package dev.parley.coordination.config.change;

import dev.parley.coordination.config.edit.ChangeSource;
import dev.parley.coordination.config.edit.CompletedChanges;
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
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.view.ClusterState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** Runs the {@link EffectCheck} for a request, on the layers that the requester may read. */
public record ResultWarnings(ChangeContext context, List<ConfigChange> changes, ChangeSource source) {
    /**
     * The warnings of a preview, and what they rest on.
     *
     * @param gap why the check is incomplete
     */
    public record Checked(List<PlanWarning> warnings, List<String> prefixes, Optional<ReadableLayers.Gap> gap) {}

    record Examined(EffectCheck.Result result, Checked checked) {}

    public static ResultWarnings of(ChangeContext context, Release release) {
        return new ResultWarnings(context, release.changes(), release.source());
    }

    /** @param read the configuration without the changes */
    Examined examine(StateSnapshot read, Occasion occasion) {
        ReadableLayers layers = readable(read);
        EffectCheck.Result result = new EffectCheck(layers, changes, source, occasion, withHeap(layers)).run();
        // Only a preview shows the prefixes, and finding them tests a permission for each.
        List<String> prefixes = occasion == Occasion.WRITE ? List.of() : layers.consulted();
        return new Examined(result, new Checked(result.warnings(), prefixes, layers.gap()));
    }

    /** @param read the configuration without the changes */
    public Checked preview(StateSnapshot read, Occasion occasion) {
        return examine(read, occasion).checked();
    }

    /** As {@link #preview}, for a requester who may not read the changed entries, and who learns only what the write would tell. */
    public Checked previewBlindly(StateSnapshot read) {
        return new Checked(
                preview(read, Occasion.WRITE).warnings(), List.of(), Optional.of(ReadableLayers.Gap.PERMISSION));
    }

    /** The warnings that a repeated request got when it was committed at a revision, until a compaction. */
    List<PlanWarning> afterCommit(long revision) {
        long before = revision - 1;
        try (StateSnapshot read = context.readLocal(before, Duration.ZERO)) {
            return before > read.revision() || before < ClusterState.compactionRevision(read.view())
                    ? List.of()
                    : preview(read.at(before), Occasion.WRITE).warnings();
        } catch (RuntimeException unreadable) {
            // The change is in force, so its response must not become a refusal.
            return List.of();
        }
    }

    /** A requester who may only read previews the change as a writer would make it. */
    CompletedChanges complete(StateSnapshot read, boolean withSpellings) {
        Predicate<Key> mayWrite = path -> context.may(Need.of(Verb.WRITE, AccessKind.CONFIG, path));
        boolean writes = changes.stream().map(ConfigChange::path).allMatch(mayWrite);
        ReadableLayers layers = readable(read);
        return CompletedChanges.of(layers, changes, withSpellings, writes ? mayWrite : path -> true, withHeap(layers));
    }

    private ReadableLayers readable(StateSnapshot read) {
        return new ReadableLayers(
                (range, visitor) -> read.scan(Keyspace.CONFIG, range, false, visitor),
                range -> context.may(Need.of(Verb.READ, AccessKind.CONFIG, range)));
    }

    /** A merge for which the node lacks the memory is left out. */
    private BiConsumer<List<ConfigLayer>, Runnable> withHeap(ReadableLayers stored) {
        return (layers, merge) -> {
            long heap = ProposedLayers.heapToMerge(layers);
            try {
                context.reserve(heap);
            } catch (RefusedChange noMemory) {
                stored.note(ReadableLayers.Gap.LIMIT);
                return;
            }
            try {
                merge.run();
            } finally {
                context.release(heap);
            }
        };
    }
}
