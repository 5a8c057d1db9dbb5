package dev.parley.coordination.config.intent;

import dev.parley.coordination.config.change.ProposedLayers;
import dev.parley.coordination.config.change.RefusedChange;
import dev.parley.coordination.config.edit.PlanWarning;
import dev.parley.coordination.config.edit.Promotion;
import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.LayerNames;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Copies values from one profile of an application to another. */
public record Promote(String application, String from, String to, List<String> names, boolean all) implements Intent {

    Draft draft(Planning planning, SecretCopies secrets) {
        ProposedLayers layers = planning.storedLayers();
        List<ConfigLayer> source = stack(planning, layers, from);
        List<ConfigLayer> target = stack(planning, layers, to);
        // A mistyped profile has the base values, which would otherwise replace the overrides of the target.
        if (!hasLayer(source, LayerNames::profileOf, from)
                || !hasLayer(source, LayerNames::applicationOf, application)) {
            throw RefusedChange.field(
                    "/promote/from",
                    "The service " + application + " has no values for the environment " + from
                            + ". Check the spelling of both names.");
        }
        var promotion = new Promotion(source, target);
        names.forEach(promotion::select);
        if (all) {
            promotion.selectAll();
        }
        Promotion.Result values = promotion.plan(
                (json, sourceLayer, targetLayer) -> secrets.copy(planning, json, sourceLayer, targetLayer));
        Promotion.Result result =
                planning.leavesOrder(target.getLast(), values.changes()) ? values : promotion.withOrder(values);
        List<PlanWarning> warnings = new ArrayList<>(result.warnings());
        if (!hasLayer(target, LayerNames::profileOf, to)) {
            warnings.addFirst(new PlanWarning(
                    PlanWarning.Type.UNKNOWN_PROFILE,
                    application + " has no values for the environment " + to + " yet; check its spelling"));
        }
        return new Draft(
                result.changes(),
                List.of(result.layer()),
                "Promote from " + from + " to " + to,
                warnings,
                new Draft.Origin.Promoted(result));
    }

    private List<ConfigLayer> stack(Planning planning, ProposedLayers layers, String profile) {
        List<String> prefixes = LayerNames.prefixes(List.of(application), List.of(profile));
        layers.missingPermissions(prefixes).forEach(planning.context()::require);
        List<ConfigLayer> stack = prefixes.stream().map(layers::stored).toList();
        planning.context().reserve(ProposedLayers.heapToMerge(stack));
        return stack;
    }

    private static boolean hasLayer(List<ConfigLayer> stack, UnaryOperator<String> part, String name) {
        return stack.stream()
                .anyMatch(layer ->
                        !layer.entries().isEmpty() && part.apply(layer.prefix()).equals(name));
    }
}
