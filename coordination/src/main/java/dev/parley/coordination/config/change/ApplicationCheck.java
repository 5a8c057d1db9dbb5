package dev.parley.coordination.config.change;

import com.google.common.collect.Sets;
import dev.parley.coordination.config.ConfigChecker;
import dev.parley.coordination.config.ConfigChecker.Fault;
import dev.parley.coordination.config.layer.ApplicationSchema;
import dev.parley.coordination.config.layer.ApplicationSchema.Violation;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.MergedConfig;
import dev.parley.coordination.config.layer.PropertyNames;
import dev.parley.coordination.config.layer.UnrepresentableConfig;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Texts;
import dev.parley.store.view.ApplicationSchemas;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks proposed changes against the schema of one application. A client can be inside or outside each running roll-out, and each roll-out can
 * finish or be reverted, so a profile is checked with every subset of the roll-outs that change it.
 */
final class ApplicationCheck {
    private static final int ROLLOUTS_PER_PROFILE_MAX = 6;
    private static final int FAULTS_MAX = 100;
    private static final int RULE_CHARS_MAX = 1_000;

    private final ConfigChecker checker;
    private final ProposedLayers layers;
    private final ChangeContext context;
    private final List<ConfigChange> changes;
    private final String application;
    private final Key schemaPath;
    private final Map<Bytes, ApplicationSchema> compiled = new HashMap<>();
    private final Set<Fault> faults;

    private ApplicationCheck(
            ConfigChecker checker,
            ProposedLayers layers,
            ChangeContext context,
            List<ConfigChange> changes,
            String application,
            Set<Fault> faults) {
        this.checker = checker;
        this.layers = layers;
        this.context = context;
        this.changes = changes;
        this.application = application;
        this.schemaPath = ApplicationSchemas.pathOf(application);
        this.faults = faults;
    }

    /** Returns at most a hundred faults. */
    static List<Fault> faults(
            ConfigChecker checker,
            ProposedLayers layers,
            ChangeContext context,
            List<ConfigChange> changes,
            Set<String> applications) {
        Set<Fault> faults = new LinkedHashSet<>();
        for (String application : applications) {
            if (faults.size() < FAULTS_MAX) {
                new ApplicationCheck(checker, layers, context, changes, application, faults).run();
            }
        }
        return faults.stream().limit(FAULTS_MAX).toList();
    }

    private void run() {
        Set<Long> schemaChanges = layers.changesOf(List.of(schemaPath.toString()));
        boolean isRedefined = schemaChanges.contains(ProposedLayers.PROPOSAL);
        if (isRedefined) {
            Optional<Bytes> proposed = layers.schemaOf(application, inOrder(Set.of()));
            Optional<String> malformation = proposed.flatMap(json -> ApplicationSchema.malformation(checker, json));
            malformation.ifPresent(
                    why -> faults.add(new Fault(schemaPath, "The schema is not a valid JSON Schema: " + why + ".")));
            if (proposed.isEmpty() || malformation.isPresent()) {
                return;
            }
        }
        Set<List<String>> combinations = new LinkedHashSet<>();
        Stream.of(Set.<Long>of(), schemaChanges)
                .flatMap(rollouts -> schema(inOrder(rollouts)).stream())
                .forEach(schema -> combinations.addAll(schema.profiles()));
        layers.distinctProfilesOf(application, id -> true).forEach(profile -> combinations.add(List.of(profile)));
        for (List<String> profiles : combinations) {
            if (isRedefined) {
                // Whoever chooses the schema can find out any value by whether it passes.
                layers.missingPermissions(prefixes(profiles)).forEach(context::require);
            }
            Set<Long> relevant = layers.changesOf(prefixes(profiles));
            relevant.addAll(schemaChanges);
            if (relevant.remove(ProposedLayers.PROPOSAL) && faults.size() < FAULTS_MAX) {
                checkProfile(profiles, relevant);
            }
        }
    }

    private void checkProfile(List<String> profiles, Set<Long> running) {
        if (running.size() > ROLLOUTS_PER_PROFILE_MAX) {
            report(
                    profiles,
                    Set.of(),
                    ofWhole("more than " + ROLLOUTS_PER_PROFILE_MAX
                            + " roll-outs are changing this environment; finish or abort one first"));
            return;
        }
        for (Set<Long> rollouts : Sets.powerSet(running)) {
            List<Long> applied = inOrder(rollouts);
            List<Violation> violations = schema(applied)
                    .map(schema -> violations(schema, profiles, applied))
                    .orElse(List.of());
            violations.stream().limit(FAULTS_MAX).forEach(violation -> report(profiles, rollouts, violation));
            if (!violations.isEmpty()) {
                return;
            }
        }
    }

    private static List<Long> inOrder(Set<Long> rollouts) {
        return Stream.concat(rollouts.stream(), Stream.of(ProposedLayers.PROPOSAL))
                .toList();
    }

    private Optional<ApplicationSchema> schema(List<Long> applied) {
        return layers.schemaOf(application, applied)
                .map(json -> compiled.computeIfAbsent(
                        json, absent -> new ApplicationSchema(checker, json, layers.formatLevel())));
    }

    private List<String> prefixes(List<String> profiles) {
        return LayerNames.prefixes(List.of(application), profiles);
    }

    private List<Violation> violations(ApplicationSchema schema, List<String> profiles, List<Long> applied) {
        boolean isComplete = schema.profiles().isEmpty()
                ? profiles.size() == 1 && profilesInUse(applied).contains(profiles.getFirst())
                : schema.profiles().contains(profiles);
        try {
            return layers.withLayers(prefixes(profiles), applied, stack -> {
                Optional<List<Violation>> unmerged = schema.violationsWithoutMerging(stack, isComplete);
                if (unmerged.isPresent()) {
                    return unmerged.get();
                }
                MergedConfig merged = MergedConfig.of(stack);
                List<Violation> violations = schema.violations(merged, isComplete);
                // A roll-out writes its entries when it finishes, and so can overtake another spelling in its layer.
                return violations.isEmpty() && applied.size() > 1 && merged.dependsOnEntryOrder()
                        ? layers.withMerged(
                                prefixes(profiles),
                                applied.reversed(),
                                overtaken -> schema.violations(overtaken, isComplete))
                        : violations;
            });
        } catch (UnrepresentableConfig problem) {
            return List.of(ofWhole(problem.sentence()));
        }
    }

    /** The profiles with which instances presumably run. A profile still counts while its last entry is being deleted. */
    private Set<String> profilesInUse(List<Long> applied) {
        if (layers.profilesOf(application, applied::contains).isEmpty()) {
            return Set.of();
        }
        for (String owner : List.of(application, LayerNames.SHARED)) {
            Set<String> profiles = layers.profilesOf(owner, applied::contains);
            profiles.remove(LayerNames.BASE);
            if (!profiles.isEmpty()) {
                return profiles;
            }
        }
        return Set.of(LayerNames.DEFAULT);
    }

    private static Violation ofWhole(String rule) {
        return new Violation(List.of(), Optional.empty(), rule);
    }

    private void report(List<String> profiles, Set<Long> rollouts, Violation violation) {
        Key path = violation.path().map(Key::of).orElseGet(() -> expectedPath(profiles, violation.keys()));
        if (!maySee(path)
                || !(maySee(expectedPath(profiles, violation.keys()))
                        || path.toString().startsWith(application + "/"))) {
            faults.add(new Fault(
                    changes.getFirst().path(),
                    "The change violates the schema of a service in a layer that you may not read."));
            return;
        }
        boolean deletesProfile =
                !violation.keys().isEmpty() && layers.isEmptied(LayerNames.prefix(application, profiles.getLast()));
        String hint = deletesProfile
                ? "; to delete the environment, list the others in the schema's " + ApplicationSchema.PROFILES
                : "";
        String during = rollouts.stream().map(id -> ", with roll-out " + id).collect(Collectors.joining());
        faults.add(new Fault(
                path,
                application + ", environment " + String.join(",", profiles) + during + ": "
                        + Texts.shortened(violation.text(), RULE_CHARS_MAX) + " (" + application + ".schema.json)"
                        + hint));
    }

    private boolean maySee(Key path) {
        return context.may(Need.of(Verb.READ, AccessKind.CONFIG, path));
    }

    /** Where the profile's own file would store the value. */
    private Key expectedPath(List<String> profiles, List<String> keys) {
        String profile = profiles.getLast();
        boolean hasLayer = layers.profilesOf(application, id -> true).contains(profile);
        String layer = LayerNames.prefix(
                application, hasLayer || !profile.equals(LayerNames.DEFAULT) ? profile : LayerNames.BASE);
        Bytes path = Bytes.utf8(layer + keys.stream().map(PropertyNames::escape).collect(Collectors.joining("/")));
        return keys.isEmpty() || Key.ruleBrokenBy(path).isPresent() ? schemaPath : new Key(path);
    }
}
