package dev.parley.http.cli.kubernetes;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Kubernetes' API server, or Parley's nodes. */
interface JsonApi {
    /** @param body missing if the request has none */
    Result send(String method, String path, JsonNode body);

    default Result send(String method, String path) {
        return send(method, path, MissingNode.getInstance());
    }

    /** @param status 0 if there was no response */
    record Result(int status, JsonNode body) {
        boolean isSuccess() {
            return status / 100 == 2;
        }

        boolean isTransient() {
            return status == 0 || status == 429 || status >= 500;
        }

        /** Kubernetes explains an error in {@code message}, and Parley in {@code detail} or {@code title}. */
        String reason() {
            return body.path("message")
                    .asString(body.path("detail").asString(body.path("title").asString("status " + status)));
        }

        /** @param action what the request was to do, such as "create the Secret x" */
        JsonNode require(String action) {
            if (!isSuccess()) {
                throw new JobFailure("cannot " + action + ": " + reason());
            }
            return body;
        }
    }
}
