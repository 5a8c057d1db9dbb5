package dev.parley.http.audit;

import static java.util.stream.Collectors.toUnmodifiableMap;

import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Gives a sentence to the lines that Parley 1.0 wrote. The routes' own phrases do not fit them, because they need path parameters,
 * such as the id of a review, which 1.0 did not record. The table covers what 1.0 recorded by default, and never grows.
 */
public final class LegacySentences {
    private static final Map<String, AuditAction> ACTIONS = """
            PUT /v1/config/<path> = set the value[ <object>]
            DELETE /v1/config/<path> = delete the value[ <object>]
            POST /v1/config-releases = change the configuration[ (<objects>)]
            POST /v1/config-rollbacks = roll back the configuration[ (<objects>)]
            POST /v1/config-plans = preview a change of the configuration[ (<objects>)]
            POST /v1/config-rollouts = start a roll-out[ of <objects>]
            POST /v1/config-rollouts/<id>:pause = pause a roll-out[ of <objects>]
            POST /v1/config-rollouts/<id>:continue = continue a roll-out[ of <objects>]
            POST /v1/config-rollouts/<id>:finish = finish a roll-out[ of <objects>]
            POST /v1/config-rollouts/<id>:abort = abort a roll-out[ of <objects>]
            POST /v1/config-reviews = request a review[ of <objects>]
            POST /v1/config-reviews/<id>:approve = approve a review[ of <objects>]
            POST /v1/config-reviews/<id>:reject = reject a review[ of <objects>]
            PUT /v1/config-protections = protect a part of the configuration
            DELETE /v1/config-protections = remove a protection
            PUT /v1/config-freezes = freeze a part of the configuration
            DELETE /v1/config-freezes = unfreeze a part of the configuration
            PUT /v1/config-schemas/<prefix> = save a schema[ for <object>]
            DELETE /v1/config-schemas/<prefix> = delete a schema[ for <object>]
            POST /v1/config-seals = seal a secret[ for <object>]
            GET /v1/config-secrets/<path> = show the secret[ <object>]
            PUT /v1/access = change the mode of access control
            PUT /v1/access/users/<name> = save the user[ <object>]
            DELETE /v1/access/users/<name> = delete the user[ <object>]
            PUT /v1/access/roles/<name> = save the role[ <object>]
            DELETE /v1/access/roles/<name> = delete the role[ <object>]
            PUT /v1/access/issuers/<name> = save the issuer[ <object>]
            DELETE /v1/access/issuers/<name> = delete the issuer[ <object>]
            POST /v1/access/tokens = create a token[ for <object>]
            DELETE /v1/access/tokens = revoke the tokens[ of <object>]
            DELETE /v1/access/tokens/<id> = revoke a token[ of <object>]
            POST /v1/access/tickets = create a ticket for a stream
            POST /v1/access/sessions = sign in through an issuer
            PUT /v1/hooks/<id> = save a hook[ named <object>]
            DELETE /v1/hooks/<id> = delete a hook[ named <object>]
            PUT /v1/processes/<name> = save the process[ <object>]
            DELETE /v1/processes/<name> = delete the process[ <object>]
            POST /v1/processes/<name>:stop = stop the process[ <object>]
            POST /v1/processes/<name>:restart = restart the process[ <object>]
            POST /v1/processes/<name>:migrate = migrate the process[ <object>]
            DELETE /v1/members/<id> = remove a member
            """.lines()
            .map(line -> line.split(" = ", 2))
            .collect(toUnmodifiableMap(parts -> parts[0], parts -> AuditAction.of(parts[1])));

    private LegacySentences() {}

    /** Adds {@code outcome} and {@code sentence} to the line of a request that lacks them. Returns its argument. */
    public static JsonNode complete(JsonNode line) {
        if (line instanceof ObjectNode fields && line.has("status") && !line.has("sentence")) {
            int status = line.path("status").asInt(0);
            String route = line.path("route").asString("");
            // The etcd API responds with 503 both to a write that timed out and to one that was not applied.
            boolean isEtcd = route.startsWith("/etcdserverpb.") || route.startsWith("/v3");
            AuditOutcome outcome = isEtcd && status == 503 ? AuditOutcome.UNKNOWN : AuditOutcome.of(status);
            List<String> objects = line.path("objects")
                    .valueStream()
                    .map(object -> object.asString(""))
                    .toList();
            String phrase = phrase(line.path("method").asString(""), route, objects);
            fields.put("outcome", outcome.text()).put("sentence", outcome.sentence(phrase, status));
        }
        return line;
    }

    private static String phrase(String method, String route, List<String> objects) {
        List<String> secrets = startingWith(objects, "read secret");
        if (!secrets.isEmpty() && (route.startsWith("/v1/config-apps/") || route.startsWith("/spring/"))) {
            return "read the secrets in " + names(secrets);
        }
        List<String> written = startingWith(objects, "write ");
        boolean hasDryRun = route.equals("/v1/config-releases") || route.equals("/v1/config-rollouts");
        if (hasDryRun && method.equals("POST") && written.isEmpty() && !objects.isEmpty()) {
            return "preview a change of the configuration";
        }
        List<String> subjects = written.isEmpty() ? objects : written;
        AuditAction action = ACTIONS.get(method + " " + route);
        if (action != null) {
            return action.fill(List.of(), subjects);
        }
        String names = names(subjects);
        return Trail.undeclared(method, route) + (names.isEmpty() ? "" : " for " + names);
    }

    private static List<String> startingWith(List<String> objects, String start) {
        return objects.stream().filter(object -> object.startsWith(start)).toList();
    }

    private static String names(List<String> objects) {
        return AuditText.list(AuditText.namesIn(objects).toList());
    }
}
