package dev.parley.coordination.config.change;

import dev.parley.coordination.config.ConfigProposer;
import dev.parley.coordination.config.edit.ChangeSource;
import dev.parley.coordination.config.edit.CompletedChanges;
import dev.parley.coordination.config.edit.EffectCheck.Occasion;
import dev.parley.coordination.config.edit.EntryPaths;
import dev.parley.coordination.config.edit.ReadableLayers;
import dev.parley.coordination.config.edit.Slip;
import dev.parley.coordination.config.fleet.LiveInstances;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.coordination.json.StrictJson;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.Command;
import dev.parley.store.command.Command.Precondition;
import dev.parley.store.command.ComputedChange;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.UnchangedSince;
import dev.parley.store.config.RecentNames;
import dev.parley.store.config.UnchangedCheck;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.LayerPath;
import dev.parley.store.data.Limits;
import dev.parley.store.view.ClusterState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A release as the node would commit it on one snapshot, and what its effect shows. An ordinary release is read once for this. Only one
 * that names an element or leaves another spelling behind is {@linkplain CompletedChanges completed} and examined again.
 *
 * @param dependencies the prefixes below which another change could give the release a slip
 * @param derived the paths on whose stored values the completed release rests
 * @param newNames the names that a concurrent change must not introduce in another spelling, see {@link RecentNames}
 */
record Inspection(
        Release release,
        ResultWarnings.Checked checked,
        List<Slip> slips,
        List<String> dependencies,
        List<String> derived,
        Bytes newNames) {
    /** @throws RefusedChange if the completed release is too large, or if its precondition fails */
    static Inspection of(
            ConfigChanges rules, ChangeContext context, StateSnapshot read, Release requested, Occasion occasion) {
        Inspection found = examine(context, read, requested, occasion);
        // A requester whose view is outdated must hear that first, and the state machine says so.
        boolean isStale = !found.slips.isEmpty()
                && requested
                        .request()
                        .unchanged()
                        .flatMap(given -> UnchangedCheck.refusal(read.view(), read.revision(), given))
                        .filter(Outcome.ConfigChanged.class::isInstance)
                        .isPresent();
        List<Slip> slips = new ArrayList<>();
        ResultWarnings.Checked checked = found.checked;
        for (Slip slip : isStale ? List.<Slip>of() : found.slips) {
            if (slip.kind() != Slip.Kind.NEW_LAYER) {
                slips.add(slip);
            } else if (!context.allowed().contains(Doubt.STRAY_PATH)) {
                LiveInstances readers = rules.censuses().directory().recentReaders(read.view());
                if (isRead(readers, slip.path())) {
                    continue;
                }
                if (readers.isComplete()) {
                    slips.add(slip);
                } else {
                    // The layer's readers may be connected to the node that has not responded.
                    checked = new ResultWarnings.Checked(
                            checked.warnings(),
                            checked.prefixes(),
                            checked.gap().or(() -> Optional.of(ReadableLayers.Gap.LIMIT)));
                }
            }
        }
        return new Inspection(
                NewSchemas.asStored(read, found.release),
                checked,
                slips,
                found.dependencies,
                found.derived,
                found.newNames);
    }

    private static boolean isRead(LiveInstances readers, String path) {
        LayerPath parts = LayerPath.of(path).orElseThrow();
        return readers.byApplication().entrySet().stream()
                .filter(service -> parts.application().equals(LayerNames.SHARED)
                        || parts.application().equals(service.getKey()))
                .flatMap(service -> service.getValue().stream())
                .anyMatch(instance -> parts.profile().equals(LayerNames.BASE)
                        || instance.profiles().contains(parts.profile()));
    }

    private static Inspection examine(ChangeContext context, StateSnapshot read, Release requested, Occasion occasion) {
        var check = ResultWarnings.of(context, requested);
        boolean namesEntries = requested.source() == ChangeSource.ENTRIES;
        boolean withSpellings = !context.allowed().contains(Doubt.OTHER_SPELLING);
        if (layersWithElements(requested).isEmpty()) {
            ResultWarnings.Examined plain = check.examine(read, occasion);
            if (!namesEntries || !withSpellings || !plain.result().leavesSpellings()) {
                return new Inspection(
                        requested,
                        plain.checked(),
                        plain.result().slips(),
                        plain.result().dependencies(),
                        List.of(),
                        plain.result().newNames());
            }
        }
        CompletedChanges completion = check.complete(read, withSpellings);
        List<String> derived = new ArrayList<>(completion.derived());
        Precondition precondition = requested.request().precondition();
        if (completion.changes().size() > 1 && !precondition.equals(Precondition.NONE)) {
            // A release of several entries cannot have a precondition.
            ConfigChange first = completion.changes().getFirst();
            requireHolds(context, read, requested.with(List.of(first), precondition));
            derived.add(first.path().toString());
            precondition = Precondition.NONE;
        }
        ReleaseTerms.requireWithinLimits(completion.changes());
        // An edit can nest a value more deeply than a stored value may be.
        completion.changes().forEach(change -> change.json().ifPresent(StrictJson::read));
        Release release = requested.with(completion.changes(), precondition);
        ResultWarnings.Examined completed = ResultWarnings.of(context, release).examine(read, occasion);
        List<Slip> slips = Stream.concat(completion.slips().stream(), completed.result().slips().stream())
                .toList();
        return new Inspection(
                release,
                completed.checked(),
                slips,
                completed.result().dependencies(),
                derived,
                completed.result().newNames());
    }

    /** The layers in which a release names elements of lists that the node may have to edit. */
    static Set<String> layersWithElements(Release release) {
        return release.source() != ChangeSource.ENTRIES
                ? Set.of()
                : release.paths().stream()
                        .filter(path -> path.toString().contains("["))
                        .flatMap(path -> LayerPath.of(path).stream())
                        .filter(path -> EntryPaths.isListElement(path.entry()))
                        .map(LayerPath::layer)
                        .collect(Collectors.toSet());
    }

    private static void requireHolds(ChangeContext context, StateSnapshot read, Release single) {
        ConfigProposer.Request request = single.request();
        if (request.refusal(read.view(), read.revision(), context.user()).orElse(null) instanceof Outcome.Refused why) {
            throw new RefusedChange(new ChangeRefusal.Foreseen(why, read.revision(), Optional.of(request.command())));
        }
    }

    /**
     * Returns the request with a condition that fails the commit if anything that this inspection depends on has changed. A proposal can
     * have only one condition, so the requester's own is merged into it. That is safe if the requester's condition holds on the snapshot.
     *
     * @throws RefusedChange if no condition can cover the derived values
     */
    ConfigProposer.Request guardedRequest(ChangeContext context, StateSnapshot read) {
        ConfigProposer.Request request = release.request();
        if (dependencies.isEmpty() && derived.isEmpty()) {
            return request;
        }
        Optional<UnchangedSince> own = request.unchanged();
        List<String> exact = Stream.concat(derived.stream(), dependencies.stream())
                .filter(prefix -> Bytes.utf8(prefix).size() <= Key.SIZE_BYTES_MAX && !covers(own, Bytes.utf8(prefix)))
                .distinct()
                .toList();
        if (exact.isEmpty()
                || own.flatMap(given -> UnchangedCheck.refusal(read.view(), read.revision(), given))
                        .isPresent()) {
            return request;
        }
        List<String> layers = exact.stream()
                .map(prefix -> LayerPath.split(prefix).map(LayerPath::layer).orElse(prefix))
                .distinct()
                .toList();
        for (List<String> prefixes : List.of(exact, layers)) {
            List<Bytes> all = Stream.concat(
                            own.stream().flatMap(given -> given.prefixes().stream()),
                            prefixes.stream()
                                    .map(Bytes::utf8)
                                    .filter(prefix -> context.may(
                                            Need.of(Verb.READ, AccessKind.CONFIG, KeyRange.prefix(prefix)))))
                    .toList();
            if (all.size() <= Limits.UNCHANGED_PREFIXES_MAX) {
                return all.isEmpty() ? request : request.onlyIf(Optional.of(new UnchangedSince(all, read.revision())));
            }
        }
        if (derived.isEmpty()) {
            return request;
        }
        throw RefusedChange.of(
                Flaw.TOO_LARGE, "/changes", "The release edits lists or objects in too many layers. Split it.");
    }

    /** Makes the command depend on the new names. Nodes of version 1.5 could not read that, and they check no names themselves. */
    Command guardingNames(StateSnapshot read, Command command) {
        return newNames.size() == 0 || ClusterState.formatLevel(read.view()) < EntryCodec.LEVEL_OF_INTENDED_CONFIG
                ? command
                : new ComputedChange.WithNewNames(newNames, read.revision(), (Command.ClientCommand) command);
    }

    /** Whether the outcome is owed to what {@link #guardedRequest} has added, so that the release is to be inspected again. */
    static boolean isOutdatedBy(Outcome outcome, Release requested) {
        return outcome instanceof Outcome.ConfigChanged(Key path, long _)
                && !covers(requested.request().unchanged(), path.bytes());
    }

    private static boolean covers(Optional<UnchangedSince> condition, Bytes path) {
        return condition.stream().flatMap(given -> given.prefixes().stream()).anyMatch(path::startsWith);
    }
}
