package dev.parley.http.cli.kubernetes;

import dev.parley.http.cli.shared.client.Endpoint;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The objects of one namespace, by kind and name, such as {@code secrets/parley-key}. */
final class FakeKubernetes implements JsonApi {
    final Map<String, ObjectNode> objects = new TreeMap<>();
    Instant now = Instant.now();

    /** The Job is killed after so many more writes. */
    int writesLeft = Integer.MAX_VALUE;

    void statefulSet(int replicas) {
        ObjectNode object = Endpoint.JSON.createObjectNode();
        object.putObject("spec").put("replicas", replicas);
        objects.put("statefulsets/parley", object);
    }

    @Override
    public Result send(String method, String url, JsonNode body) {
        String path = url.replaceAll(".*/namespaces/default/|\\?.*", "");
        if (!method.equals("GET") && writesLeft-- <= 0) {
            throw new JobFailure("killed");
        }
        if (method.equals("POST")) {
            ObjectNode object = (ObjectNode) body.deepCopy();
            object.withObject("/metadata").put("creationTimestamp", now.toString());
            boolean isNew =
                    objects.putIfAbsent(path + "/" + object.at("/metadata/name").asString(), object) == null;
            return new Result(isNew ? 201 : 409, object);
        }
        if (!path.contains("/")) {
            ObjectNode list = Endpoint.JSON.createObjectNode();
            objects.keySet().stream().filter(key -> key.startsWith(path)).forEach(key -> list.withArray("items")
                    .add(objects.get(key)));
            return new Result(200, list);
        }
        if (!objects.containsKey(path)) {
            return new Result(404, Endpoint.JSON.missingNode());
        }
        ObjectNode object = Objects.requireNonNull(objects.get(path));
        body.forEachEntry((field, patch) -> object.withObject("/" + field).setAll((ObjectNode) patch));
        return new Result(200, object.deepCopy());
    }
}
