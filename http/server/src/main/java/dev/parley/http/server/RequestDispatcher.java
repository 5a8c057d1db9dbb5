package dev.parley.http.server;

import dev.parley.coordination.json.MalformedJson;
import dev.parley.http.api.access.AccessControl;
import dev.parley.http.api.access.CallersReplica;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.answer.PermissionProblems;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.caller.UserLimit;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.cluster.DiskReport;
import dev.parley.http.api.cluster.NodeFacts;
import dev.parley.http.api.cluster.RefusalReason;
import dev.parley.http.api.cluster.metrics.Meters;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.Route.Handling;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.api.route.RouteRights.Openness;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.audit.Trail;
import dev.parley.http.message.Answer;
import dev.parley.http.message.Conditions;
import dev.parley.http.message.HeapForAnswer;
import dev.parley.http.message.JsonReader;
import dev.parley.http.message.PathKeys;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.Request;
import dev.parley.http.message.TurnFailures;
import dev.parley.http.message.WebSocketHandshake;
import dev.parley.http.server.origin.Cors;
import dev.parley.store.access.Need;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.DamagedTables;
import dev.parley.store.storage.StateView;
import dev.parley.store.turns.TurnDenied;
import dev.parley.store.turns.Turns;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The steps that every request goes through, whether Javalin serves it or the handler in front: authentication, authorization, the audit log,
 * metrics, and turning failures into problems. Any thread.
 */
final class RequestDispatcher {
    private static final Logger LOG = LoggerFactory.getLogger(RequestDispatcher.class);

    /** The methods that a route can support. */
    private static final Set<String> METHODS = Set.of("GET", "HEAD", "PUT", "POST", "DELETE", "OPTIONS");

    private static final Request.ClientGone RIGHT_WITHDRAWN =
            new Request.ClientGone(new IOException("a permission that the response needs was revoked"));

    /** What other servers log for a client that did not wait for its answer. */
    private static final int CLIENT_GONE = 499;

    /** Answers each request on a thread of its own. */
    static final Executor ANSWERING =
            answer -> Thread.ofVirtual().name("parley-http-answer").start(answer);

    private final AccessControl access;
    private final Protocols protocols;

    private final Cors cors;
    private final Replica replica;
    private final NodeFacts facts;
    private final ProblemAnswers problems;
    private final Meters meters;
    private final LongSupplier nanos;
    private final Executor later;
    private final LongAdder faults = new LongAdder();

    /** @param later runs what may wait; {@link #ANSWERING} unless a test wants to wait for it */
    RequestDispatcher(
            AccessControl access,
            Protocols protocols,
            Cors cors,
            Replica replica,
            NodeFacts facts,
            ProblemAnswers problems,
            Meters meters,
            LongSupplier nanos,
            Executor later) {
        this.later = later;
        this.meters = meters;
        this.nanos = nanos;
        this.access = access;
        this.protocols = protocols;

        this.cors = cors;
        this.replica = replica;
        this.facts = facts;
        this.problems = problems;
    }

    /** How many requests failed because of a bug since the start. */
    long faults() {
        return faults.sum();
    }

    /** Sends what became of one request. One of the methods is called, once, on any thread. */
    interface Sender {
        void send(Answer answer);

        /** There is nobody to answer. */
        void abort(Request.ClientGone gone);
    }

    Exchange begin(ApiRequest request, Sender sender) {
        return new Exchange(request, sender);
    }

    /** One request until it is answered. */
    final class Exchange {
        private final ApiRequest request;
        private final Sender sender;
        private final long began = nanos.getAsLong();
        private Optional<RouteMatch> match = Optional.empty();
        private Optional<String> origin = Optional.empty();

        /** Remains {@link Trail#NONE} while it makes no difference who the caller is. */
        private Trail trail = Trail.NONE;

        private Executor answering = later;
        private boolean mayBeOnSharedThread;

        private Exchange(ApiRequest request, Sender sender) {
            this.request = request;
            this.sender = sender;
        }

        /** Whether {@link #serve} returns at once when the whole body is there. */
        boolean isPrompt(RouteMatch direct) {
            return direct.route().handlers().get(request.method()) instanceof Handling.Prompt
                    && !request.hasHeader("Origin")
                    && !access.mayBlockOn(request.firstHeader("Authorization"), request::certificate)
                    && !access.isAuditWaitedFor();
        }

        /**
         * As {@link #serve}, when the exchange {@linkplain #isPrompt is prompt} and the whole body is there.
         *
         * @param shared runs what never waits. That holds for the answer to a write, while a read may wait for the disk
         */
        void servePromptly(RouteMatch direct, Executor shared) {
            answering = request.changes() ? shared : later;
            mayBeOnSharedThread = true;
            serve(direct);
        }

        /** Takes a request for a direct route through all steps. For the other routes, Javalin calls the steps one by one. */
        void serve(RouteMatch direct) {
            try {
                authenticate(Optional.of(direct));
                authorize(direct.route().rights());
                Handling handling = direct.route().handlers().get(request.method());
                if (handling instanceof Handling.Prompt(var handler)) {
                    handler.answer(request, direct.subject()).thenAcceptAsync(this::send, answering);
                } else if (handling instanceof Handling.Poll(var handler)) {
                    handler.answer(request, direct.subject()).thenAccept(this::send);
                } else if (handling instanceof Handling.Direct(var handler)) {
                    send(() -> handler.answer(request, direct.subject()));
                } else {
                    respondToOtherMethod();
                }
            } catch (RuntimeException | Error failure) {
                fail(failure);
            }
        }

        /** The caller is authenticated first, so that strangers do not learn which paths exist. */
        void refuseUnknownPath() {
            send(() -> {
                authenticate(Optional.empty());
                throw Problem.of(
                        ProblemType.NO_SUCH_ROUTE,
                        NextRequests.ofUnknownPath(request.method(), request.path(), protocols.routes()));
            });
        }

        /**
         * Finds out who the caller is, and attaches the caller to the request.
         *
         * @param found empty if the path leads nowhere
         */
        void authenticate(Optional<RouteMatch> found) {
            match = found;
            trail = beginTrail();
            origin = cors.check(request);
            if (opensStream()) {
                request.readTicket();
            }
            Caller caller = trail == Trail.NONE ? Caller.ANYBODY : identify();
            if (!caller.user().isEmpty()) {
                request.belongTo(() -> caller.take(UserLimit.CONNECTIONS));
                if (openness() != Openness.PUBLIC) { // a probe must not depend on the tables that hold permissions
                    request.chargeTo(caller.claimant());
                }
            }
            request.authenticated(
                    caller, new CallersReplica(replica, access, caller, new HeapForAnswer(request.heap())));
            if (request.hasFragment()) {
                throw Problem.of(ProblemType.MALFORMED_PATH, "A # in a path must be encoded as %23.");
            }
            if (request.hasHeader("Parley-Path")) {
                PathKeys.requireUnchanged(request.header("Parley-Path").orElseThrow(), request.path());
            }
        }

        private Trail beginTrail() {
            Trail begun = access.trail(
                    route(),
                    match.isPresent() ? match.get().route().auditClass(request) : AuditClass.CONTROL,
                    request.changes(),
                    request.hasHeader(WriteHeaders.COMMENT),
                    () -> new Trail.From(request.address(), request.method(), request.id()));
            if (begun != Trail.NONE && match.isPresent()) {
                RouteMatch found = match.get();
                found.route().action(request.method()).ifPresent(action -> begun.declare(action, found.parameters()));
            }
            return begun;
        }

        private Openness openness() {
            return match.isPresent() ? match.get().route().rights().openness() : Openness.USERS;
        }

        private Caller identify() {
            return access.identify(request, protocols.credentials(request), openness(), trail);
        }

        /** Checks the caller's permissions, and then the headers that mean the same on every route. */
        void authorize(RouteRights rights) {
            requirePermissions(request.caller(), rights);
            Route route = match.orElseThrow().route();
            if (!route.handlers().containsKey(request.method())) {
                return;
            }
            // The frames of a WebSocket can be writes too.
            if (route.fencing() == Route.Fencing.REFUSED
                    && request.hasHeader(WriteHeaders.FENCE)
                    && (request.changes() || WebSocketHandshake.isIn(request))) {
                throw WriteHeaders.fenceRefused();
            }
            if (request.changes()) {
                request.requireWhole();
                if (request.hasHeader(WriteHeaders.COMMENT)) {
                    trail.commented(WriteHeaders.comment(request));
                }
                if (!route.conditional()) {
                    request.requireUnconditional();
                }
            } else if (route.events()) {
                request.readLastEventId();
            }
        }

        /** @throws Problem if the caller lacks a permission, or if the request must be audited and cannot be */
        private void requirePermissions(Caller caller, RouteRights rights) {
            if (caller == Caller.ANYBODY) {
                return;
            }
            RouteMatch found = match.orElseThrow();
            Route route = found.route();
            if (!request.method().equals("OPTIONS")) { // browsers send preflight requests without credentials
                rights.needs().of(request, found.subject()).forEach(caller::require);
            }
            boolean changes = request.changes() && rights.openness() != Openness.PER_CALL;
            trail.serve(route.template(), route.auditClass(request), changes);
        }

        /** Pages cannot send a header with these, so what proves who asks may stand in the address. */
        private boolean opensStream() {
            return !request.changes()
                    && (match.filter(found -> found.route().events()).isPresent() || WebSocketHandshake.isIn(request));
        }

        private String route() {
            return match.map(found -> found.route().template()).orElse("");
        }

        /** Sends what a Javalin handler returned. */
        void respond(Answer answer) {
            if (!answer.isWhole()) {
                answer.stream().ifPresent(Answer.Stream::close);
                throw new IllegalStateException(route() + " answers with a stream, so it must be a direct route");
            }
            send(() -> answer);
        }

        /** Answers a method that the route has no handler for. */
        void respondToOtherMethod() {
            send(() -> otherMethod(request, match.orElseThrow()));
        }

        /** Makes the answer, or that to the {@link Problem} which is thrown, and sends it. */
        private void send(Supplier<Answer> work) {
            Answer answer;
            try {
                answer = unlessWithdrawn(unlessKnown(work.get()));
            } catch (RuntimeException | Error failure) {
                fail(failure);
                return;
            }
            complete(answer);
        }

        /** The right to what was asked for may have ended while it was waited for. */
        private Answer unlessWithdrawn(Answer answer) {
            if (request.changes() || !access.enforces()) {
                return answer;
            }
            try {
                if (request.caller() == Caller.ANYBODY) { // enforcement began after the request arrived
                    trail = beginTrail();
                    requirePermissions(identify(), match.orElseThrow().route().rights());
                    if (!answer.isWhole() || isFilteredByHandler()) { // a stream would go on without checks
                        throw Outcomes.refusal(Replica.Refusal.ENFORCEMENT_BEGAN);
                    }
                } else {
                    access.lateRefusal(request.caller()).ifPresent(refusal -> {
                        throw Outcomes.refusal(refusal);
                    });
                }
                return answer;
            } catch (Problem withdrawn) {
                answer.stream().ifPresent(Answer.Stream::close);
                throw withdrawn;
            }
        }

        /** Whether the handler leaves out what the caller may not read, which it has not done for {@link Caller#ANYBODY}. */
        private boolean isFilteredByHandler() {
            RouteMatch found = match.orElseThrow();
            return found.route().rights().needs().of(request, found.subject()).stream()
                    .anyMatch(Need.Somewhere.class::isInstance);
        }

        private Answer unlessKnown(Answer answer) {
            boolean known = answer.tag() > 0
                    && answer.status() == 200
                    && !request.changes()
                    && Conditions.of(request).isKnown(answer.tag());
            return known ? answer.notModified() : answer;
        }

        void fail(Throwable failure) {
            Turns.commit();
            switch (failure) {
                case Problem problem
                when mayBeOnSharedThread && problem.type() == ProblemType.FORBIDDEN -> {
                    // Explaining the refusal looks up the credential again, which may read the tables.
                    mayBeOnSharedThread = false;
                    later.execute(() -> fail(problem));
                }
                case Problem problem -> {
                    Problem reported = withUser(unauthenticatedIfRevoked(retryableIfJwtExpired(problem)));
                    trail.failed(reported.type());
                    complete(refused(request, reported));
                }
                case Request.ClientGone gone -> {
                    Turns.beginResponse();
                    Turns.take(); // A client that dies leaves all its waiting requests at once.
                    trail.answered(CLIENT_GONE);
                    sender.abort(gone);
                }
                case TurnDenied denied -> fail(TurnFailures.of(denied));
                case MalformedJson malformed -> fail(JsonReader.problem(malformed));
                case DamagedTables damage ->
                    complete(refused(
                            request,
                            Problem.of(
                                    ProblemType.NOT_READY,
                                    "This node's data files are damaged and are being replaced. Send"
                                            + " the request to another node.")));
                default -> complete(internal(request, failure));
            }
        }

        private Problem withUser(Problem problem) {
            return problem.type() == ProblemType.FORBIDDEN
                    ? PermissionProblems.withUser(problem, request.caller().user())
                    : problem;
        }

        /** A workload's file holds a newer JWT by now. After a 403, its client would give up and delete its cached configuration. */
        private Problem retryableIfJwtExpired(Problem problem) {
            boolean expired = problem.type() == ProblemType.FORBIDDEN
                    && !request.changes()
                    && access.hasJwtExpired(request.caller(), () -> protocols.credentials(request));
            return expired
                    ? Problem.of(
                            ProblemType.TIMED_OUT,
                            "The JWT expired while the request was waiting. Repeat the request with a new JWT.")
                    : problem;
        }

        /** A 403 would make the client's owner look for a missing permission, although the remedy is a new credential. */
        private Problem unauthenticatedIfRevoked(Problem problem) {
            return problem.type() == ProblemType.FORBIDDEN && isCredentialGone() ? Caller.credentialEnded() : problem;
        }

        private boolean isCredentialGone() {
            try {
                return !request.caller().isKnown();
            } catch (DamagedTables reported) {
                return false;
            }
        }

        private void complete(Answer made) {
            Turns.commit();
            if (match.isPresent() && match.get().route().agreed() && !made.isRevisionKnown()) {
                made.revision(revision());
            }
            boolean isSafe = trail.answered(made) || made.status() >= 400;
            Answer answer = isSafe ? made : notWrittenDown(request, made);
            long waited = request.waits().nanos();
            meters.answered(method(request), route(), answer.status(), nanos.getAsLong() - began - waited);
            origin.ifPresent(allowed -> Cors.allow(answer, allowed));
            sender.send(answer.isWhole() ? answer : whileAllowed(answer));
        }

        /** Also whoever came while nothing was enforced has to come again when that begins. */
        private Answer whileAllowed(Answer answer) {
            return access.guard(request.caller(), answer, () -> sender.abort(RIGHT_WITHDRAWN));
        }
    }

    /** In place of an answer that nobody may have before the audit log has it. */
    private Answer notWrittenDown(Request request, Answer answer) {
        answer.stream().ifPresent(Answer.Stream::close);
        String detail = "The node could not record this request in its audit log in time.";
        return refused(
                request,
                request.changes()
                        ? Outcomes.unknown(detail + " The request may have been applied.")
                        : Problem.of(ProblemType.AUDIT_LOG_FULL, detail));
    }

    /** The answer to a request that is refused, here or after {@link #answer} has returned. */
    Answer refused(Request request, Problem problem) {
        facts.recentRefusals().ifPresent(recent -> RefusalReason.of(problem).ifPresent(recent::add));
        Problem explained =
                switch (problem.type()) {
                    case PRECONDITION_FAILED -> Conditions.explained(problem, request);
                    case DISK_FULL -> DiskReport.explained(problem, facts);
                    case NO_QUORUM -> DiskReport.withStall(problem, facts);
                    case NO_SUCH_KEY, NO_SUCH_PATH, MALFORMED_KEY ->
                        NextRequests.ofFolder(problem, request.method(), request.path());
                    case METHOD_NOT_ALLOWED -> NextRequests.ofUnsupported(problem, request.method(), request.path());
                    case UNKNOWN_PARAMETER ->
                        NextRequests.ofUnknownParameter(problem, request.method(), request.path());
                    default -> problem;
                };
        return problems.of(explained, request.id(), request.changes(), request.headerLines("Accept"));
    }

    /** That of the state which reads see. The replica's status is made now and then, and may lack a write that was answered. */
    private long revision() {
        Optional<StateView> newest = replica.view();
        if (newest.isEmpty()) {
            return replica.status().revision();
        }
        try (StateView view = newest.get()) {
            return view.position().revision();
        }
    }

    /** The method for the metrics. Unknown ones are counted together, so that clients cannot make up new time series. */
    private static String method(Request request) {
        return METHODS.contains(request.method()) ? request.method() : "other";
    }

    private static Answer otherMethod(Request request, RouteMatch found) {
        Route route = found.route();
        if (route.takesRest()) {
            PathKeys.ofPath(found.subject()); // a malformed key is reported before a wrong method
        }
        if (!route.takesRest() && found.parameters().stream().anyMatch(parameter -> parameter.contains(":"))) {
            Problem unknownAction = Problem.of(
                    ProblemType.NO_SUCH_ROUTE,
                    "The endpoint " + route.template() + " does not support the action after the colon.");
            throw NextRequests.ofUnsupported(unknownAction, request.method(), request.path());
        }
        if (request.method().equals("OPTIONS")) {
            return Cors.preflight(request, Answer.of(204).header("Allow", route.allow()), route.allow());
        }
        throw Problem.of(
                        ProblemType.METHOD_NOT_ALLOWED,
                        route.template() + " supports only these methods: " + route.allow() + ".")
                .withHeader("Allow", route.allow());
    }

    private Answer internal(Request request, Throwable fault) {
        faults.increment();
        LOG.atError()
                .addKeyValue("request_id", request.id())
                .addKeyValue("method", request.method())
                .setCause(fault)
                .log("A request failed because of an internal error.");
        return refused(
                request,
                Problem.of(
                        ProblemType.INTERNAL,
                        "The node had an internal error. For details, search the node's log for this request_id."));
    }
}
