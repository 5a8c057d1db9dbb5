package dev.parley.http.cli.app;

import com.google.common.collect.Maps;
import dev.parley.http.cli.config.files.JsonValues;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.message.Percent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What refers to an application besides its entries, and the steps that copy or remove it. Does no I/O.
 *
 * @param schemas by prefix
 * @param protections by prefix; those of profiles apply to every application, whatever its name
 */
record AppAttachments(
        String application, Map<String, JsonNode> schemas, Map<String, JsonNode> protections, AppAccess access) {
    /** Every other field of a listed protection is copied, so that a rename keeps the rules that only a newer node knows. */
    private static final List<String> METADATA_FIELDS = List.of("prefix", "author", "at");

    /** Schemas come before protections, which would refuse them. */
    List<AppStep> copies(String newName) {
        List<AppStep> steps = new ArrayList<>();
        missingCopies(schemas, newName)
                .forEach((prefix, schema) -> steps.add(AppStep.ofSchema(prefix, Optional.of(schema))));
        missingCopies(Maps.transformValues(protections, AppAttachments::policy), newName)
                .forEach(
                        (prefix, policy) -> steps.add(AppStep.put("protect " + prefix, protectionUrl(prefix), policy)));
        steps.addAll(access.grants(newName));
        return steps;
    }

    private static JsonNode policy(JsonNode protection) {
        return ((ObjectNode) protection.deepCopy()).remove(METADATA_FIELDS);
    }

    private Map<String, JsonNode> missingCopies(Map<String, JsonNode> byPrefix, String newName) {
        Map<String, JsonNode> copies = new TreeMap<>();
        byPrefix.forEach((prefix, rule) -> {
            // The prefix "shop-" covers shop-cart, and a rename must not be a way to escape from it.
            boolean isLeft = (application + "/").startsWith(prefix) && !(newName + "/").startsWith(prefix);
            if (isOwn(prefix) || isLeft) {
                String target = newName + (isLeft ? "/" : prefix.substring(application.length()));
                JsonNode existing =
                        byPrefix.containsKey(target) ? byPrefix.get(target) : copies.putIfAbsent(target, rule);
                if (existing != null && !JsonValues.same(existing, rule)) {
                    throw new CommandFailure(
                            ExitCode.FAILED,
                            "the schema or protection of " + prefix + " conflicts with another one for " + target
                                    + "; remove one of the two");
                }
            }
        });
        return copies;
    }

    /** Roles come last, because a protection may name them, and because the user may need one of them for the earlier steps. */
    List<AppStep> removals(boolean deletesUsers) {
        List<AppStep> steps = new ArrayList<>();
        protections.keySet().stream()
                .filter(this::isOwn)
                .forEach(prefix ->
                        steps.add(AppStep.delete("remove the protection of " + prefix, protectionUrl(prefix))));
        schemas.keySet().stream()
                .filter(this::isOwn)
                .forEach(prefix -> steps.add(AppStep.ofSchema(prefix, Optional.empty())));
        steps.addAll(access.ownRoleRemovals(deletesUsers));
        steps.addAll(access.revocations());
        return steps;
    }

    private boolean isOwn(String prefix) {
        return prefix.startsWith(application + "/");
    }

    private static String protectionUrl(String prefix) {
        return "/v1/config-protections?prefix=" + Percent.encode(prefix);
    }
}
