package dev.parley.http.etcd;

import dev.parley.http.api.caller.Caller;
import dev.parley.http.etcd.EtcdFailure.Code;
import dev.parley.http.etcd.message.Empty;
import dev.parley.http.etcd.message.LeaseGrantRequest;
import dev.parley.http.etcd.message.LeaseGrantResponse;
import dev.parley.http.etcd.message.LeaseKeepAliveRequest;
import dev.parley.http.etcd.message.LeaseKeepAliveResponse;
import dev.parley.http.etcd.message.LeaseLeasesResponse;
import dev.parley.http.etcd.message.LeaseRevokeRequest;
import dev.parley.http.etcd.message.LeaseStatus;
import dev.parley.http.etcd.message.LeaseTimeToLiveRequest;
import dev.parley.http.etcd.message.LeaseTimeToLiveResponse;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.EtcdGrantLease;
import dev.parley.store.command.LeaseCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Limits;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Access;
import dev.parley.store.view.Leases;
import dev.parley.store.view.Leases.Lease;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The service {@code Lease}. */
final class LeaseCalls {
    static final Need READ_SOME_KEY = new Need.Somewhere(Verb.READ, AccessKind.KEY);

    /** A shorter ttl is raised to it, as by an etcd with its default election timeout. */
    private static final long TTL_SECONDS_MIN = 2;

    private final StateAccess store;
    private final Headers headers;

    LeaseCalls(StateAccess store, Headers headers) {
        this.store = store;
        this.headers = headers;
    }

    CompletableFuture<PendingReply> grant(LeaseGrantRequest request, CallScope scope) {
        if (request.getTTL() > Limits.ETCD_LEASE_TTL_MAX.toSeconds()) {
            throw EtcdFailure.etcd(Code.OUT_OF_RANGE, "too large lease TTL");
        }
        Duration ttl = Duration.ofSeconds(Math.max(TTL_SECONDS_MIN, request.getTTL()));
        // A lease of an anonymous caller has no owner anyway, and so need not wait for the format level.
        boolean isUnowned = request.getUnowned() && !scope.caller().user().isEmpty();
        return store.write(new EtcdGrantLease(request.getID(), ttl, isUnowned), scope, done -> switch (done.outcome()) {
            case Outcome.LeaseGranted granted ->
                LeaseGrantResponse.newBuilder()
                        .setHeader(headers.at(done.revision()))
                        .setID(granted.lease())
                        .setTTL(granted.ttl().toSeconds())
                        .build();
            case Outcome.Done other -> throw StateAccess.unexpected(other);
        });
    }

    CompletableFuture<PendingReply> revoke(LeaseRevokeRequest request, CallScope scope) {
        return store.write(new LeaseCommand.RevokeLease(request.getID()), scope, done -> headers.only(done.revision()));
    }

    /** Clients keep all their leases alive by one stream. A lease that is not there is an answer without a ttl. */
    void keepAlive(EtcdExchange exchange) {
        AnswersInOrder answers = new AnswersInOrder(exchange);
        try {
            renewAll(exchange, answers);
        } catch (EtcdFailure ended) {
            if (exchange.scope().over().getAsBoolean()) {
                answers.await(); // A stopping node finishes the renewals that it has accepted.
            }
            throw ended;
        }
        answers.await();
    }

    private void renewAll(EtcdExchange exchange, AnswersInOrder answers) {
        Optional<LeaseKeepAliveRequest> request = exchange.next(LeaseKeepAliveRequest.getDefaultInstance());
        while (request.isPresent()) {
            long lease = request.get().getID();
            CompletableFuture<Result> result = new CompletableFuture<>();
            Submission submission = Submission.of(new LeaseCommand.KeepLeaseAlive(lease));
            store.replica(exchange.scope()).submit(submission, exchange.scope().timeout(), result::complete);
            answers.add(result.thenApply(decided -> kept(lease, decided)));
            request = exchange.next(LeaseKeepAliveRequest.getDefaultInstance());
        }
    }

    private LeaseKeepAliveResponse kept(long lease, Result result) {
        LeaseKeepAliveResponse.Builder answer =
                LeaseKeepAliveResponse.newBuilder().setID(lease);
        if (result instanceof Result.Decided(Outcome.LeaseUnknown unknown, long revision)) {
            return answer.setHeader(headers.at(revision)).build();
        }
        StateAccess.Done done = StateAccess.done(result);
        return switch (done.outcome()) {
            case Outcome.LeaseKept kept ->
                answer.setHeader(headers.at(done.revision()))
                        .setTTL(kept.ttl().toSeconds())
                        .build();
            case Outcome.Done other -> throw StateAccess.unexpected(other);
        };
    }

    LeaseTimeToLiveResponse timeToLive(LeaseTimeToLiveRequest request, CallScope scope) {
        LeaseTimeToLiveResponse.Builder answer =
                LeaseTimeToLiveResponse.newBuilder().setID(request.getID());
        try (StateView view = store.open(false, scope)) {
            answer.setHeader(headers.at(view.position().revision()));
            Caller caller = scope.caller();
            if (!Access.ownsLease(view, caller.user(), request.getID())) {
                caller.require(READ_SOME_KEY);
            }
            Optional<Lease> lease = Leases.find(view, request.getID());
            if (lease.isEmpty()) {
                return answer.setTTL(-1).build();
            }
            if (!caller.seesLease(view, request.getID())) {
                throw EtcdFailure.denied();
            }
            if (request.getKeys()) {
                Leases.keys(view, request.getID()).stream()
                        .filter(key -> caller.may(Need.of(Verb.READ, AccessKind.KEY, key)))
                        .forEach(key -> answer.addKeys(KeyAnswers.bytes(key.bytes())));
            }
            return answer.setTTL(lease.get().left().toSeconds())
                    .setGrantedTTL(lease.get().ttl().toSeconds())
                    .build();
        }
    }

    /** The one that ends first comes first. */
    LeaseLeasesResponse leases(Empty request, CallScope scope) {
        List<Lease> leases = new ArrayList<>();
        try (StateView view = store.open(false, scope)) {
            Leases.visit(view, leases::add);
            leases.sort(Comparator.comparing(Lease::left).thenComparing(Lease::id));
            LeaseLeasesResponse.Builder answer = LeaseLeasesResponse.newBuilder()
                    .setHeader(headers.at(view.position().revision()));
            leases.stream()
                    .filter(lease -> scope.caller().seesLease(view, lease.id()))
                    .forEach(lease -> answer.addLeases(LeaseStatus.newBuilder().setID(lease.id())));
            return answer.build();
        }
    }
}
