package dev.parley.http.cli.config.files;

import com.google.common.base.Suppliers;
import dev.parley.coordination.config.change.Doubt;
import dev.parley.coordination.config.edit.ChangeSource;
import dev.parley.coordination.config.edit.FileOrder;
import dev.parley.coordination.config.edit.WantedLayer;
import dev.parley.coordination.config.layer.KeyOrder;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.http.cli.shared.client.ChangeOptions;
import dev.parley.http.cli.shared.client.ChangingCommand;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.client.OwnPermissions;
import dev.parley.http.cli.shared.client.PasswordRefusal;
import dev.parley.http.cli.shared.client.StrictOption;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.message.Percent;
import dev.parley.store.view.ApplicationSchemas;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** What {@code plan} and {@code apply} share: their options, the comparison, and the wording of a node's refusal. */
abstract class FilesCommand extends ChangingCommand {
    @Mixin
    FileOptions options = new FileOptions();

    @Option(
            names = "--seal",
            description = "Store the passwords, tokens and private keys that the files have in plain text as secrets."
                    + " The files stay as they are.")
    boolean sealsPasswords;

    /** Whether the files have new passwords in plain text that could be sealed. */
    private boolean hasPlainPasswords;

    /** Whether the changes are a {@link ExportRestoration}. */
    private boolean restores;

    private final Supplier<Set<String>> ordersInRollout = Suppliers.memoize(() -> StoredOrders.inRollout(this));

    private final List<UnfilledLayer> unfilled = new ArrayList<>();

    /** The stored schemas and applications that have no file. */
    private final List<String> orphans = new ArrayList<>();

    /** The command's own warnings for which {@code --strict} refuses the change. */
    private final List<String> doubts = new ArrayList<>();

    private List<String> skipped = List.of();
    private FileDoubts fileDoubts = new FileDoubts();
    private PlanEffect effect = PlanEffect.UNKNOWN;

    /** The revision of the first answer, at which all other layers are read. */
    private Optional<Long> revision = Optional.empty();

    /** Parses all files before the first request, then reads all their layers at one revision. */
    final FilePlan plan() {
        FileSet read = options.read(terminal.in(), this::warn);
        FileSet files = options.to.isEmpty()
                ? read
                : ExtractedOrders.separated(read, layer -> NodeComparison.keepsOrder(this, layer));
        skipped = files.skipped();
        skipped.forEach(name -> note("skipped " + name));
        if (files.isEmpty()) {
            throw options.nothingFound();
        }
        // The manifest lists secrets by their original paths, so they would not be sealed anywhere else.
        if ((options.to.isPresent() || options.application.isPresent())
                && !options.manifest().secrets().isEmpty()) {
            throw usageError(
                    "--to and --service cannot be used with an export that was made with --open-secrets, because its secrets would be stored as plain text; apply it without these options, and then use parley config promote or parley service rename");
        }
        var permissions = new OwnPermissions(this);
        var stored = new StoredEntries(
                this::readEntries,
                prefix -> permissions.include("read config " + prefix + "*"),
                files.layers().size() + files.schemas().size());
        var check = new FileCheck(files, options, stored, this::warn);
        if (!options.manifest().secrets().isEmpty()) {
            for (FileLayer layer : files.layers()) {
                Map<String, JsonNode> entries = stored.below(layer.prefix());
                OpenedSecrets.seal(this, options.manifest().secrets(), layer, entries, revision.orElseThrow());
            }
        }
        sealPasswords(files.layers(), stored);
        List<FileDiff> diffs = new ArrayList<>(advisingSeal(() -> compareOrBlameFormat(files.layers(), stored, check)));
        diffs.forEach(diff -> diff.warnOfLostTypes(this::warnOfChange));
        boolean hasLayers = options.to.isEmpty() || !files.applications().isEmpty();
        List<String> storedLayers = hasLayers ? storedPrefixes() : List.of();
        List<SchemaChange> schemas = SchemaChange.between(files.schemas(), stored);
        List<SchemaChange> prefixSchemas =
                PrefixSchemas.changes(this, options.manifest().schemas());
        restores = options.restoration()
                .covers(
                        diffs,
                        Stream.concat(schemas.stream(), prefixSchemas.stream()).toList());
        fileDoubts = check.of(diffs, storedLayers, restores);
        if (options.to.isEmpty()) {
            diffs.addAll(pruneOrListUnfilled(files, stored, storedLayers));
        }
        if (options.namesOnlyDirectories()) {
            listSchemasWithoutFile(files, stored);
            listApplicationsWithoutFile(files, storedLayers);
        }
        diffs.forEach(diff -> SpringWarnings.causedBy(diff).forEach(this::warnOfChange));
        var plan = new FilePlan(diffs, schemas, prefixSchemas, revision.orElseThrow());
        if (!plan.hasChanges()) {
            fileDoubts.standing().forEach(this::warn);
            PlanSecrets.warnings(files.layers().stream().flatMap(layer -> layer.values().values().stream()))
                    .forEach(this::warn);
            files.layers().forEach(layer -> SpringWarnings.standingIn(layer).forEach(this::warn));
            files.applications().forEach(new StandingWarnings(stored, storedLayers, this::warn)::check);
        }
        return plan;
    }

    private void sealPasswords(List<FileLayer> layers, StoredEntries stored) {
        List<FilePasswords> passwords =
                layers.stream().map(layer -> new FilePasswords(layer, stored)).toList();
        List<String> paths =
                passwords.stream().flatMap(layer -> layer.newPaths().stream()).toList();
        if (sealsPasswords || (!paths.isEmpty() && !allow.allows(Doubt.PLAIN_PASSWORD) && acceptsSealing(paths))) {
            passwords.forEach(layer -> layer.seal(this));
        } else {
            hasPlainPasswords = !paths.isEmpty();
        }
    }

    /** Offers to seal the passwords at these paths. */
    boolean acceptsSealing(List<String> paths) {
        return false;
    }

    private <T> T advisingSeal(Supplier<T> request) {
        try {
            return request.get();
        } catch (CommandFailure failure) {
            throw hasPlainPasswords
                    ? PasswordRefusal.advised(
                            failure, "To seal the passwords of the files on their way in, add --seal.")
                    : failure;
        }
    }

    private List<FileDiff> compareOrBlameFormat(List<FileLayer> layers, StoredEntries stored, FileCheck check) {
        try {
            return compare(layers, stored);
        } catch (CommandFailure failure) {
            if (failure.exitCode() == ExitCode.FAILED && (failure.status() == 0 || failure.status() == 409)) {
                check.ofFormats().require(allow);
            }
            throw failure;
        }
    }

    private List<FileDiff> compare(List<FileLayer> layers, StoredEntries stored) {
        if (options.reorders && !keepsOrder(layers)) {
            throw new CommandFailure(
                    ExitCode.FAILED, "--order works only for layers, and only after all nodes have been upgraded");
        }
        Optional<NodeComparison> comparison = NodeComparison.request(this, layers, this::inOrder);
        revision = revision.or(() -> comparison.map(NodeComparison::revision));
        List<FileDiff> diffs = comparison.map(NodeComparison::layers).orElseGet(() -> compareHere(layers, stored));
        diffs.forEach(diff -> PlanReport.unordered(diff).ifPresent(this::note));
        return diffs;
    }

    private List<FileDiff> compareHere(List<FileLayer> layers, StoredEntries stored) {
        return keepsOrder(layers)
                ? FileDiff.between(layers, prefix -> withOrder(stored, prefix), stored::mayRead, this::inFreeOrder)
                : FileDiff.between(layers, stored::below, stored::mayRead, options.prune);
    }

    private boolean keepsOrder(List<FileLayer> layers) {
        return layers.stream()
                .map(FileLayer::prefix)
                .filter(LayerNames::isLayer)
                .findFirst()
                .filter(prefix -> NodeComparison.keepsOrder(this, prefix))
                .isPresent();
    }

    private WantedLayer inOrder(FileLayer layer) {
        WantedLayer wanted = layer.wanted(options.prune);
        return LayerNames.isLayer(layer.prefix())
                ? wanted.inOrder(new FileOrder(layer.order(), options.reorders))
                : wanted;
    }

    /** As a node does, leaves the order to a roll-out that is changing it. */
    private WantedLayer inFreeOrder(FileLayer layer) {
        return !options.reorders && ordersInRollout.get().contains(layer.prefix())
                ? layer.wanted(options.prune).inOrder(new FileOrder(layer.order(), FileOrder.Extent.NONE))
                : inOrder(layer);
    }

    private Map<String, JsonNode> withOrder(StoredEntries stored, String prefix) {
        Map<String, JsonNode> entries = stored.below(prefix);
        if (!entries.isEmpty()) {
            StoredOrders.read(this, prefix, revision.orElseThrow())
                    .ifPresent(order -> entries.put(KeyOrder.ENTRY, order));
        }
        return entries;
    }

    /** A schema is never pruned, because another team may have stored it to constrain these files. */
    private void listSchemasWithoutFile(FileSet files, StoredEntries stored) {
        for (String application : files.applications()) {
            String path = ApplicationSchemas.pathOf(application).toString();
            if (!files.schemas().containsKey(application) && stored.isVisible(path)) {
                orphans.add(path);
                note(path + " is stored, but there is no " + application + ".schema.json; parley config delete " + path
                        + " deletes it");
            }
        }
    }

    /** Such applications often belong to other repositories, so they are listed only if the user asks to prune, and are never deleted. */
    private void listApplicationsWithoutFile(FileSet files, List<String> storedLayers) {
        if (options.application.isPresent() || !(options.prune || options.pruneLayers)) {
            return;
        }
        Set<String> named = files.applications();
        List<String> prefixes = storedLayers.stream()
                .map(LayerNames::applicationOf)
                .distinct()
                .filter(application -> !named.contains(application) && !application.equals(LayerNames.SHARED))
                .map(application -> application + "/")
                .toList();
        orphans.addAll(prefixes);
        if (!prefixes.isEmpty()) {
            note("these services are stored, but have no files: " + String.join(", ", prefixes)
                    + "; to delete one, use parley service delete");
        }
    }

    private JsonNode readEntries(String prefix) {
        NodeAnswer answer = get("/v1/config?prefix=" + Percent.encode(prefix)
                + revision.map(first -> "&revision=" + first).orElse(""));
        revision = revision.or(() -> Optional.of(answer.revision()));
        return answer.json();
    }

    /** @return the deletions of {@code --prune-layers} */
    private List<FileDiff> pruneOrListUnfilled(FileSet files, StoredEntries stored, List<String> storedLayers) {
        List<FileDiff> deletions = new ArrayList<>();
        for (UnfilledLayer layer :
                UnfilledLayer.among(storedLayers, files, options.profiles, options.namesOnlyDirectories())) {
            if (layer.isCovered()) {
                Map<String, JsonNode> entries = withOrder(stored, layer.prefix());
                if (options.pruneLayers
                        && entries.containsKey(KeyOrder.ENTRY)
                        && ordersInRollout.get().contains(layer.prefix())) {
                    entries.remove(KeyOrder.ENTRY);
                }
                FileDiff deletion = FileDiff.between(new FileLayer(layer.prefix()), entries, true);
                // A layer of nothing but secrets normally has no file.
                if (deletion.writes().isEmpty()) {
                    continue;
                }
                if (options.pruneLayers) {
                    deletions.add(deletion);
                    continue;
                }
            }
            unfilled.add(layer);
            note(layer.note());
        }
        return deletions;
    }

    private List<String> storedPrefixes() {
        try {
            NodeAnswer answer = get("/v1/config-apps");
            revision = revision.or(() -> Optional.of(answer.revision()));
            return answer.json()
                    .path("applications")
                    .valueStream()
                    .flatMap(application -> application
                            .path("profiles")
                            .valueStream()
                            .map(profile ->
                                    LayerNames.prefix(application.path("name").asString(""), profile.asString(""))))
                    .toList();
        } catch (CommandFailure failure) {
            // The files can be applied even if the node has too many layers to list.
            if (options.pruneLayers || revision.isEmpty() || failure.status() / 100 != 4) {
                throw failure;
            }
            warn("cannot check for stored layers that have no file: " + failure.getMessage());
            return List.of();
        }
    }

    /** With {@code --prune} the files are meant to be complete, so a layer without a file is a difference. */
    final boolean lacksLayers() {
        return options.prune && unfilled.stream().anyMatch(UnfilledLayer::isCovered);
    }

    final ParameterException usage(String message) {
        return usageError(message);
    }

    /** Warns that the change probably does not do what its author meant. */
    private void warnOfChange(String warning) {
        doubts.add(warning);
        warn(warning);
    }

    /** Refuses the change if the option is given and the last dry run leaves a doubt. */
    final void check(StrictOption strict) {
        strict.check(effect.plan(), doubts);
    }

    /** The release that depends on the state which the last dry run has checked, if the options ask for that. */
    final ObjectNode release(FilePlan plan, long since, ChangeOptions change) {
        return change.guard(plan.release(since), effect.plan());
    }

    /**
     * Has a node check the changes without making them, and warns of their effect on applications.
     *
     * @param stages empty to check the changes as a release
     */
    final void dryRun(FilePlan plan, long since, ArrayNode stages) {
        fileDoubts.require(allow);
        PlanEffect.renamedVariables(plan).forEach(this::warn);
        ObjectNode release = plan.release(since);
        if (!stages.isEmpty()) {
            release.set("stages", stages);
            release.putObject("stop_when").put("silent", ChangeOptions.SILENT_DEFAULT);
        }
        effect = PlanEffect.of(
                advisingSeal(() -> send("/v1/config-plans", release, plan)).json());
        if (!allow.allows(Doubt.PLAIN_PASSWORD)) {
            // The node has let these pass, because it is not certain or is of version 1.5.
            plan.layers().forEach(diff -> PlanSecrets.warnings(diff).forEach(this::warn));
        }
        if (stages.isEmpty() && !effect.needsRollout()) {
            effect = effect.withoutTargets();
        }
        effect.warnings().forEach(this::warn);
    }

    /** A plan often runs with a token that may only read, so a missing permission to write is not worth a note. */
    final void noteObstacles() {
        effect.obstacles().stream()
                .filter(obstacle -> !obstacle.isMissingPermission())
                .map(Obstacle::sentence)
                .forEach(this::note);
    }

    /** Whether the last dry run has found that the change empties a layer or deletes a secret. */
    final boolean isDestructive() {
        return effect.isDestructive();
    }

    /** The losses of the last dry run, unless the options name their layers or ask to delete layers. */
    final Optional<String> unnamedLosses() {
        boolean areNamed = options.pruneLayers
                || options.application.isPresent()
                || options.to.filter(prefix -> !prefix.matches("/?")).isPresent();
        return areNamed ? Optional.empty() : effect.losses();
    }

    final List<String> describe(FilePlan plan) {
        return PlanReport.describe(plan, effect);
    }

    final ObjectNode json(FilePlan plan) {
        ObjectNode json = PlanReport.json(plan);
        effect.addTo(json);
        skipped.forEach(json.putArray("skipped")::add);
        Stream.concat(unfilled.stream().map(UnfilledLayer::prefix), orphans.stream())
                .forEach(json.putArray("unfilled")::add);
        givenWarnings().forEach(json.putArray("warnings")::add);
        return json;
    }

    /** Tells a node that the changes come from files, whose indices name whole lists, or from an export, which was accepted before. */
    private Map<String, String> headers() {
        return jsonFrom(restores ? ChangeSource.STORED : ChangeSource.FILES);
    }

    /** Sends a release or roll-out, and rewords a refusal in terms of the files. */
    final NodeAnswer send(String url, ObjectNode body, FilePlan plan) {
        try {
            return ask("POST", url, body.toString().getBytes(StandardCharsets.UTF_8), headers());
        } catch (CommandFailure failure) {
            throw Refusals.explained(failure, plan);
        }
    }
}
