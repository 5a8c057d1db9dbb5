package dev.parley.http.api.instance;

import dev.parley.coordination.OnDemandClient;
import dev.parley.coordination.config.fleet.InstanceDirectory;
import dev.parley.coordination.config.fleet.LiveInstances;
import dev.parley.coordination.config.fleet.MissingInstances;
import dev.parley.coordination.config.fleet.Sighting;
import dev.parley.coordination.json.JsonLimits;
import dev.parley.coordination.tls.PeerHttp;
import dev.parley.http.WholeAnswer;
import dev.parley.http.api.cluster.peer.InternalAnswers;
import dev.parley.http.api.cluster.peer.PeerResponse;
import dev.parley.http.api.instance.InstanceRegistry.Roster;
import dev.parley.store.data.MapView;
import dev.parley.store.view.LiveMembers;
import dev.parley.store.view.Members;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/** Asks the nodes of the cluster for the instances that are connected to them. Thread-safe. */
public final class FleetDirectory implements InstanceDirectory {
    static final String INTERNAL_PATH = "/internal/v1/config-instances";

    /** Asks for {@link InstanceRegistry#recentReaders}. An older node ignores this parameter, and lists its live instances. */
    static final String RECENT_READERS = "recent_readers";

    private static final Duration PEER_TIMEOUT = Duration.ofSeconds(3);

    /** Every plan asks for the recent readers, so a node that hangs must not delay it for long. */
    private static final long READERS_TIMEOUT_MILLIS = 1_500;

    /** By then the clients of a node that hangs have given up on their polls, and have moved to another node. */
    private static final long FAILOVER_NANOS = Duration.ofSeconds(30).toNanos();

    static final ObjectMapper JSON = JsonMapper.builder(JsonLimits.factory().build())
            .configureForJackson2()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    /** An uninterrupted period in which a node could not be asked. */
    private record Silence(long sinceNanos, long untilNanos) {}

    private final InstanceRegistry own;
    private final PeerHttp peers;
    private final OnDemandClient client;
    private final InternalAnswers internal;
    private final LongSupplier nanos;
    private final Map<String, Silence> silences = new ConcurrentHashMap<>();

    public FleetDirectory(InstanceRegistry own, PeerHttp peers, InternalAnswers internal, LongSupplier nanos) {
        this.own = own;
        this.peers = peers;
        this.client = new OnDemandClient(PEER_TIMEOUT, peers);
        this.internal = internal;
        this.nanos = nanos;
    }

    InstanceRegistry own() {
        return own;
    }

    /** Notices the members whose process has ended. Is called periodically, so that a long outage of one delays no census. */
    public void observe(MapView view) {
        List<Members.Member> members = Members.all(view);
        silences.keySet().retainAll(members.stream().map(Members.Member::node).toList());
        members.stream().filter(member -> !isRunning(view, member)).forEach(member -> isGivenUp(member.node()));
    }

    private static boolean isRunning(MapView view, Members.Member member) {
        return LiveMembers.find(view, member.node()).isPresent();
    }

    /** Waits for the other nodes, for a few seconds at most. A node without a session serves no instances, and is not asked. */
    @Override
    public LiveInstances fleet(MapView view) {
        List<Members.Member> members = Members.all(view);
        var responses = askOthers(
                members.stream().filter(member -> isRunning(view, member)).toList(), INTERNAL_PATH, Roster.class);
        responses.put(own.node(), CompletableFuture.completedFuture(Optional.of(own.roster())));
        Map<String, List<Sighting>> byApplication = new HashMap<>();
        List<MissingInstances> missing = new ArrayList<>();
        boolean isComplete = true;
        for (Members.Member member : members) {
            Optional<Roster> roster =
                    Optional.ofNullable(responses.get(member.node())).flatMap(CompletableFuture::join);
            if (roster.isPresent()) {
                silences.remove(member.node());
                addAll(roster.get(), byApplication, missing);
            }
            isComplete &= roster.isPresent() || isGivenUp(member.node());
        }
        return new LiveInstances(byApplication, isComplete, missing);
    }

    @Override
    public LiveInstances recentReaders(MapView view) {
        var responses = askOthers(
                Members.all(view).stream()
                        .filter(member -> isRunning(view, member))
                        .toList(),
                INTERNAL_PATH + "?" + RECENT_READERS + "=true",
                Roster.class);
        responses.replaceAll((node, response) ->
                response.completeOnTimeout(Optional.empty(), READERS_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS));
        responses.put(own.node(), CompletableFuture.completedFuture(Optional.of(own.recentReaders())));
        List<Roster> rosters = responses.values().stream()
                .flatMap(response -> response.join().stream())
                .toList();
        Map<String, List<Sighting>> byApplication = new HashMap<>();
        List<MissingInstances> missing = new ArrayList<>();
        rosters.forEach(roster -> addAll(roster, byApplication, missing));
        return new LiveInstances(byApplication, rosters.size() == responses.size(), missing);
    }

    private static void addAll(
            Roster roster, Map<String, List<Sighting>> byApplication, List<MissingInstances> missing) {
        missing.addAll(roster.missing());
        roster.byApplication().forEach((application, sightings) -> byApplication
                .computeIfAbsent(application, absent -> new ArrayList<>())
                .addAll(sightings));
    }

    /** Records that the node cannot be asked, and returns whether its clients have had the time to move. */
    private boolean isGivenUp(String node) {
        long now = nanos.getAsLong();
        Silence silence = silences.merge(
                node,
                new Silence(now, now),
                (former, fresh) ->
                        now - former.untilNanos() > FAILOVER_NANOS ? fresh : new Silence(former.sinceNanos(), now));
        return now - silence.sinceNanos() >= FAILOVER_NANOS;
    }

    <T> Map<String, CompletableFuture<Optional<T>>> askOthers(
            List<Members.Member> members, String target, Class<T> type) {
        Map<String, CompletableFuture<Optional<T>>> responses = new TreeMap<>();
        members.stream()
                .filter(member -> !member.node().equals(own.node()))
                .forEach(member -> responses.put(
                        member.node(),
                        CompletableFuture.supplyAsync(() -> ask(member, target, type), Thread::startVirtualThread)));
        return responses;
    }

    /** Empty if the member does not respond, or is too old to know the request. */
    private <T> Optional<T> ask(Members.Member member, String target, Class<T> type) {
        try {
            var request = HttpRequest.newBuilder(URI.create(peers.url(member.url()) + target))
                    .header(InternalAnswers.SECRET_HEADER, internal.secret())
                    .build();
            var response =
                    WholeAnswer.within(PEER_TIMEOUT, client.get(), request, HttpResponse.BodyHandlers.ofByteArray());
            Predicate<JsonNode> isContent =
                    type.isArray() ? JsonNode::isArray : PeerResponse.withFields("byApplication");
            return PeerResponse.identify(response.statusCode(), response.body(), isContent, internal.secret())
                            instanceof PeerResponse.Content(JsonNode json)
                    ? Optional.of(JSON.treeToValue(json, type))
                    : Optional.empty();
        } catch (IOException | JacksonException | IllegalArgumentException unreachable) {
            return Optional.empty();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
