package dev.parley.http.api.cluster.peer;

import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.Request;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** {@code /internal}: for the other nodes of the cluster, which show its secret. */
public final class InternalResource implements Resource {
    private final InternalAnswers answers;

    public InternalResource(InternalAnswers answers) {
        this.answers = answers;
    }

    @Override
    public List<Route> routes() {
        return answers.paths().stream()
                .map(path -> Route.local(path, RouteRights.NODES, AuditClass.NONE)
                        .get("read internal state as a node", ctx -> answer(ApiRequest.of(ctx), path)))
                .toList();
    }

    public static void requireSecret(Request request, InternalAnswers answers) {
        if (!answers.admits(request.header(InternalAnswers.SECRET_HEADER))) {
            throw Problem.of(
                    ProblemType.WRONG_SECRET,
                    InternalAnswers.SECRET_HEADER,
                    "Requests to /internal are reserved for nodes, and must include the cluster secret.");
        }
    }

    private Answer answer(ApiRequest request, String path) {
        requireSecret(request, answers);
        return Answer.of(200)
                .body(
                        Answer.JSON,
                        answers.answer(path, request.header(InternalAnswers.HISTORY_HEADER))
                                .getBytes(StandardCharsets.UTF_8));
    }
}
