package dev.parley.http.cli.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.parley.http.cli.shared.client.Endpoint;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The Kubernetes objects of a release. Helm does not know of those that are created here, so it never replaces or deletes them. */
final class ReleaseNamespace {
    private static final String MANAGER = "parley-chart";
    private static final String MANAGED_BY = "app.kubernetes.io/managed-by";

    private final JsonApi api;
    private final String name;
    private final String secrets;
    private final String claims;
    private final String jobs;
    private final String statefulSet;

    ReleaseNamespace(JsonApi api, String namespace, String name) {
        this.api = api;
        this.name = name;
        secrets = "/api/v1/namespaces/" + namespace + "/secrets";
        claims = "/api/v1/namespaces/" + namespace + "/persistentvolumeclaims";
        jobs = "/apis/batch/v1/namespaces/" + namespace + "/jobs";
        statefulSet = "/apis/apps/v1/namespaces/" + namespace + "/statefulsets/" + name;
    }

    record StoredSecret(JsonNode object) {
        /** Empty if the Secret lacks the key. */
        String text(String key) {
            return new String(
                    Base64.getDecoder().decode(object.path("data").path(key).asString("")), UTF_8);
        }

        boolean isGenerated() {
            return object.at("/metadata/labels").path(MANAGED_BY).asString("").equals(MANAGER);
        }
    }

    Optional<StoredSecret> secret(String secret) {
        return find(secrets + "/" + secret).map(StoredSecret::new);
    }

    /** Never overwrites: if another Job was faster, its Secret stays. */
    void createSecret(String secret, Map<String, String> content) {
        ObjectNode object = object(secret, name);
        object.set("data", encoded(content));
        create(secrets, object);
    }

    /** Sets these keys, and keeps all others. */
    void updateSecret(String secret, Map<String, String> content) {
        api.send(
                        "PATCH",
                        secrets + "/" + secret,
                        Endpoint.JSON.createObjectNode().set("data", encoded(content)))
                .require("update the Secret " + secret);
    }

    private static ObjectNode encoded(Map<String, String> content) {
        ObjectNode data = Endpoint.JSON.createObjectNode();
        content.forEach((key, text) -> data.put(key, Base64.getEncoder().encodeToString(text.getBytes(UTF_8))));
        return data;
    }

    /** @param restoredFrom the backup for which the claim was created, if any */
    record VolumeClaim(String name, Instant created, String restoredFrom) {
        static final String RESTORED_FROM = "parley.dev/restored-from";
    }

    List<VolumeClaim> claims() {
        return api.send("GET", claims)
                .require("list the PersistentVolumeClaims")
                .path("items")
                .valueStream()
                .map(claim -> new VolumeClaim(
                        claim.at("/metadata/name").asString(""),
                        created(claim),
                        claim.at("/metadata/annotations")
                                .path(VolumeClaim.RESTORED_FROM)
                                .asString("")))
                .toList();
    }

    void createClaim(String claim, String app, JsonNode specification, Map<String, String> annotations) {
        ObjectNode object = object(claim, app);
        annotations.forEach(object.withObject("/metadata/annotations")::put);
        object.set("spec", specification);
        create(claims, object);
    }

    Instant jobCreated(String job) {
        return created(api.send("GET", jobs + "/" + job).require("read the Job " + job));
    }

    /** Empty if the StatefulSet does not exist. */
    Optional<Integer> replicas() {
        return find(statefulSet).map(found -> found.at("/spec/replicas").asInt(0));
    }

    void scale(int replicas) {
        ObjectNode patch = Endpoint.JSON.createObjectNode();
        patch.putObject("spec").put("replicas", replicas);
        api.send("PATCH", statefulSet + "?fieldManager=" + MANAGER, patch).require("scale the StatefulSet " + name);
        disownReplicas();
    }

    /**
     * Kubernetes records who has set a field, and a server-side apply such as Helm's fails if it changes a field of somebody else. The
     * cluster could then not grow again.
     */
    void disownReplicas() {
        JsonNode owners =
                find(statefulSet).orElseGet(Endpoint.JSON::missingNode).at("/metadata/managedFields");
        for (int index = 0; index < owners.size(); index++) {
            if (owners.get(index).path("manager").asString("").equals(MANAGER)) {
                String entry = "/metadata/managedFields/" + index;
                ArrayNode patch = Endpoint.JSON.createArrayNode();
                patch.addObject()
                        .put("op", "test")
                        .put("path", entry + "/manager")
                        .put("value", MANAGER);
                patch.addObject().put("op", "remove").put("path", entry);
                // The controller's own entry moves whenever it writes the status. The next call then tries again.
                api.send("PATCH", statefulSet, patch);
            }
        }
    }

    private Optional<JsonNode> find(String path) {
        JsonApi.Result result = api.send("GET", path);
        return result.status() == 404 ? Optional.empty() : Optional.of(result.require("read " + path));
    }

    private void create(String collection, ObjectNode object) {
        JsonApi.Result result = api.send("POST", collection, object);
        if (result.status() != 409) {
            result.require(
                    "create " + collection + "/" + object.at("/metadata/name").asString(""));
        }
    }

    private static ObjectNode object(String name, String app) {
        ObjectNode object = Endpoint.JSON.createObjectNode();
        object.putObject("metadata")
                .put("name", name)
                .putObject("labels")
                .put("app", app)
                .put(MANAGED_BY, MANAGER);
        return object;
    }

    private static Instant created(JsonNode object) {
        return Instant.parse(object.at("/metadata/creationTimestamp").asString(""));
    }
}
