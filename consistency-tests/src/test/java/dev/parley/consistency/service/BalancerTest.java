package dev.parley.consistency.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.consistency.client.Reply;
import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class BalancerTest {

    private static final Reply OK = new Reply.Answer(200, Map.of(), new byte[0]);

    private final List<String> called = new ArrayList<>();

    /** The first request goes to the worker a. */
    private Balancer balancer(Reply ofA, Reply ofB) {
        return new Balancer(List.of(worker("b", ofB), worker("a", ofA)));
    }

    private Function<Json, Reply> worker(String name, Reply reply) {
        return request -> {
            called.add(name);
            return reply;
        };
    }

    private static Json request(String action, long token) {
        return new Json.Obj(Map.of("action", Json.of(action), "name", Json.of("job"), "token", Json.of(token)));
    }

    @Test
    void theFirstStopAndTheSuccessorGoToTheOtherWorker() {
        Balancer balancer = balancer(OK, OK);
        List.of(request("start", 1), request("stop", 1), request("start", 2), request("stop", 1))
                .forEach(balancer::forward);
        assertEquals(List.of("a", "b", "b", "a"), called);
    }

    @Test
    void aWorkerThatIsDownIsSkipped() {
        assertEquals(
                200,
                balancer(new Reply.Lost(false, "not connected"), OK)
                        .forward(request("tick", 1))
                        .status());
        assertEquals(List.of("a", "b"), called);
    }

    @Test
    void aRequestThatMayHaveArrivedIsNotSentAgain() {
        assertEquals(
                502,
                balancer(new Reply.Lost(true, "timeout"), OK)
                        .forward(request("tick", 1))
                        .status());
        assertEquals(List.of("a"), called);
    }
}
