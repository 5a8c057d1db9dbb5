package dev.parley.consistency.service;

import dev.parley.consistency.client.Reply;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.service.JsonServer.Response;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * A load balancer that makes the least convenient choices: a successor starts on another worker than its predecessor, and the first stop goes to
 * a worker that does not have the job. It never delivers a request twice. Safe for use by many threads.
 */
final class Balancer {

    private final List<Function<Json, Reply>> workers;
    private final Map<String, Integer> lastStartByProcess = new ConcurrentHashMap<>();
    private final Map<String, Integer> lastCallByInstance = new ConcurrentHashMap<>();

    Balancer(List<Function<Json, Reply>> workers) {
        this.workers = List.copyOf(workers);
    }

    Response forward(Json request) {
        String process = request.get("name").asText();
        String instance = process + ":" + request.get("token").text();
        boolean isStart = request.get("action").asText().equals("start");
        int previous = isStart
                ? lastStartByProcess.getOrDefault(process, lastStartByProcess.size())
                : lastCallByInstance.getOrDefault(instance, 0);
        for (int step = 1; step <= workers.size(); step++) {
            int chosen = (previous + step) % workers.size();
            lastCallByInstance.put(instance, chosen);
            if (isStart) {
                lastStartByProcess.put(process, chosen);
            }
            Reply reply = workers.get(chosen).apply(request);
            if (!(reply instanceof Reply.Lost lost)) {
                return new Response(reply.status(), reply.json());
            }
            if (lost.sent()) {
                return Response.of(502);
            }
        }
        return Response.of(503);
    }
}
