package dev.parley.http.server;

import dev.parley.http.api.poll.EventWriter;
import dev.parley.http.message.AcceptedTypes;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Problem;
import java.util.List;

/** Turns problems into the answers of a node. Any thread. */
record ProblemAnswers(String node) {
    /**
     * @param changes whether the request could have changed something
     * @param accept the lines of the request's header {@code Accept}
     */
    Answer of(Problem problem, String requestId, boolean changes, List<String> accept) {
        boolean passes = problem.type().status() == 503;
        return passes && !changes && new AcceptedTypes(accept).isOnly(Answer.EVENTS)
                ? closing(problem, requestId)
                : problem.answer(requestId, node, changes);
    }

    /**
     * A browser's {@code EventSource} never asks again after a status other than 200. What will pass is therefore told in a stream, which
     * ends at once.
     */
    private Answer closing(Problem problem, String requestId) {
        JsonWriter json = new JsonWriter(512);
        json.ascii(EventWriter.RETRY + "event: closing\ndata: ");
        problem.writeTo(json, requestId, node, false);
        json.ascii("\n\n");
        return Answer.of(200).body(Answer.EVENTS, json.toBytes());
    }
}
