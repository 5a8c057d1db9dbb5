package dev.parley.http.server;

import dev.parley.http.message.Answer;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.RequestIds;
import java.nio.channels.ClosedChannelException;
import java.util.Optional;
import org.eclipse.jetty.http.HttpException;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.QuietException;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.util.Callback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers with a problem, like the API, what Jetty or a handler such as {@link CertifiedOnly} refuses before {@link ApiHandler} sees it. */
final class ServerErrors extends ErrorHandler {
    private static final Logger LOG = LoggerFactory.getLogger(ServerErrors.class);

    private final ProblemAnswers problems;
    private final AnswerWriter writer;
    private final RequestIds ids;

    ServerErrors(ProblemAnswers problems, AnswerWriter writer, RequestIds ids) {
        this.problems = problems;
        this.writer = writer;
        this.ids = ids;
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        Throwable cause = (Throwable) request.getAttribute(ERROR_EXCEPTION);
        int status = cause instanceof HttpException http ? http.getCode() : response.getStatus();
        String id = idOf(request);
        ProblemType type = type(status);
        // Jetty also asks for an error page if the client has cancelled its call or closed its connection.
        boolean isClientGone = cause instanceof QuietException || cause instanceof ClosedChannelException;
        if (type == ProblemType.INTERNAL && !isClientGone) {
            LOG.atError()
                    .addKeyValue("request_id", id)
                    .setCause(cause)
                    .log("The HTTP server failed to handle a request.");
        }
        answer(request, id, response, callback, Problem.of(type, detail(type, cause)));
        return true;
    }

    private String idOf(Request request) {
        return ids.of(Optional.ofNullable(request.getHeaders().get(RequestIds.HEADER)));
    }

    /** The whole answer to a request that goes no further. */
    void answer(Request request, Response response, Callback callback, Problem problem) {
        answer(request, idOf(request), response, callback, problem);
    }

    private void answer(Request request, String id, Response response, Callback callback, Problem problem) {
        boolean changes = dev.parley.http.message.Request.changes(request.getMethod());
        Answer answer = problems.of(problem, id, changes, request.getHeaders().getValuesList(HttpHeader.ACCEPT));
        writer.begin(response, answer, id);
        AnswerWriter.finish(response, answer, callback);
    }

    private static String detail(ProblemType type, Throwable cause) {
        boolean said = type != ProblemType.INTERNAL
                && cause instanceof HttpException http
                && http.getReason() != null
                && !http.getReason().isEmpty();
        return said ? ((HttpException) cause).getReason() + "." : type.title() + ".";
    }

    private static ProblemType type(int status) {
        for (ProblemType type : ProblemType.values()) {
            if (type.status() == status) {
                return type;
            }
        }
        return status < 500 ? ProblemType.MALFORMED_REQUEST : ProblemType.INTERNAL;
    }
}
