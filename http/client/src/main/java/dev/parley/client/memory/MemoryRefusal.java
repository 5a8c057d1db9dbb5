package dev.parley.client.memory;

import dev.parley.client.bind.VerbatimJson;
import tools.jackson.databind.node.ObjectNode;

/** Ends a request with an error response. */
final class MemoryRefusal extends RuntimeException {
    private static final long serialVersionUID = 1;

    final transient MemoryResponse response;

    MemoryRefusal(int status, String type) {
        this(status, type, MemoryResponse.object());
    }

    MemoryRefusal(int status, String type, ObjectNode problem) {
        super(type);
        problem.put("type", type)
                .put("title", type)
                .put("detail", problem.path("detail").asString("The in-memory cluster refused the request."));
        response = MemoryResponse.of(status, VerbatimJson.write(problem));
    }
}
