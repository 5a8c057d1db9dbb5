package dev.parley.http.api.config;

import dev.parley.coordination.secret.SealingFailure;
import dev.parley.coordination.secret.SealingKeys;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.read.ConfigClients;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.api.secret.HistoryRedactor;
import dev.parley.http.appconfig.ConfigLayer;
import dev.parley.http.appconfig.LayerNames;
import dev.parley.http.appconfig.UnrepresentableConfig;
import dev.parley.http.message.Answer;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.rollout.PathTrail;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the layers of applications at one revision, for Parley's own route and for Spring's. It checks the caller's permissions layer by
 * layer, and it is the only place that opens secrets for a client.
 */
public final class ApplicationReads {
    /** The permissions for layers depend on which layers have entries, so they are checked during the read. */
    public static final RouteRights RIGHTS = RouteRights.of((request, applications) ->
            List.of(new Need.Somewhere(Verb.READ, AccessKind.CONFIG, baseLayer(applications))));

    private static final Pattern SEPARATOR = Pattern.compile(",|%2[Cc]");

    private final DigestReads reads;
    private final SealingKeys keys;
    private final InstanceRegistry instances;
    private final MergeCache merges = new MergeCache();

    public ApplicationReads(DigestReads reads, SealingKeys keys, InstanceRegistry instances) {
        this.reads = reads;
        this.keys = keys;
        this.instances = instances;
    }

    /** @param applications weakest first, without the shared one */
    public record Query(List<String> applications, List<String> profiles, boolean opensSecrets) {}

    /** As {@link #start}, for a handler whose thread waits for the response. */
    public Answer serve(ApiRequest request, Params params, Query query, Function<ApplicationLayers, Answer> response) {
        return start(request, params, query, response).join().get();
    }

    CompletableFuture<Supplier<Answer>> start(
            ApiRequest request, Params params, Query query, Function<ApplicationLayers, Answer> response) {
        // One range for each application, not for each layer, keeps a waiting client cheap. Other profiles wake it in
        // vain, which is rare.
        List<KeyRange> ranges = Stream.concat(Stream.of(LayerNames.SHARED), query.applications().stream())
                .distinct()
                .map(application -> range(application + "/"))
                .toList();
        Optional<InstanceRegistry.Visit> visit =
                ConfigClients.client(request, params).map(client -> instances.visit(query, client));
        DigestReads.PendingRead pending = reads.prepare(request, params);
        try {
            return pending.start(ranges, read -> evaluate(request.caller(), pending, read, query, visit, response))
                    .whenComplete((answer, failure) -> visit.ifPresent(InstanceRegistry.Visit::end));
        } catch (RuntimeException failure) {
            visit.ifPresent(InstanceRegistry.Visit::end);
            throw failure;
        }
    }

    private Answer evaluate(
            Caller caller,
            DigestReads.PendingRead pending,
            OpenRead read,
            Query query,
            Optional<InstanceRegistry.Visit> visit,
            Function<ApplicationLayers, Answer> response) {
        try (DigestEvaluation evaluation = pending.evaluation(read)) {
            MergeCache.Result merge = authorizedMerge(caller, read, evaluation::reserveHeap, query);
            visit.ifPresent(InstanceRegistry.Visit::admit);
            Answer answer = evaluation.clientHas(merge.digest())
                    ? Answer.of(304)
                    : response.apply(layersFor(caller, query, merge).at(read.revision()));
            if (query.opensSecrets()) {
                answer.header("Cache-Control", "no-store");
            }
            return evaluation.withHeaders(answer, merge.digest());
        } catch (UnrepresentableConfig cause) {
            throw DigestEvaluation.refusal(read, cause);
        }
    }

    InstanceRegistry instances() {
        return instances;
    }

    MergeCache merges() {
        return merges;
    }

    private MergeCache.Result authorizedMerge(Caller caller, OpenRead read, LongConsumer reserveHeap, Query query) {
        List<Bytes> prefixes = LayerNames.prefixes(query.applications(), query.profiles()).stream()
                .map(Bytes::utf8)
                .toList();
        for (Bytes prefix : prefixes) {
            Need need = Need.of(Verb.READ, AccessKind.CONFIG, KeyRange.prefix(prefix));
            if (!caller.may(need) && !isEmpty(read, KeyRange.prefix(prefix))) {
                caller.require(need);
            }
        }
        MergeCache.Result merge = merge(caller, read, prefixes, reserveHeap);
        // Requiring what was read lets the audit log name it, and lets a long poll notice that the permission was
        // revoked.
        merge.needs().forEach(caller::require);
        List<ConfigLayer> withSecrets = query.opensSecrets() ? merge.withSecrets() : List.of();
        withSecrets.forEach(layer -> caller.require(HistoryRedactor.toOpen(layer.prefix())));
        return merge;
    }

    private ApplicationLayers layersFor(Caller caller, Query query, MergeCache.Result merge) {
        if (!query.opensSecrets() || merge.withSecrets().isEmpty()) {
            return merge.layers();
        }
        caller.trail().requireRecord();
        return merge.layers().opened(this::open);
    }

    /** A merge that may contain withheld values depends on the caller, so it is not shared through the cache. */
    private MergeCache.Result merge(Caller caller, OpenRead read, List<Bytes> prefixes, LongConsumer reserveHeap) {
        MergeCache.Result shared = merges.merge(read, prefixes, reserveHeap);
        boolean needsRedaction = read.isHistorical()
                && !shared.layers().stack().layers().stream()
                        .map(ConfigLayer::prefix)
                        .allMatch(ConfigChanges.mayOpen(caller));
        return needsRedaction
                ? MergeCache.mergeNow(new HistoryRedactor(caller).redact(read), prefixes, reserveHeap)
                : shared;
    }

    /**
     * A layer that a roll-out is changing counts as not empty. Reading its entries instead would record a caller without permission as a
     * reader of the roll-out, and that caller's silence could stop it.
     */
    private static boolean isEmpty(OpenRead read, KeyRange layer) {
        boolean[] empty = {true};
        long newest = read.view().position().revision();
        read.view()
                .scan(
                        Keyspace.CONFIG_TRAIL,
                        layer,
                        newest,
                        false,
                        (path, trail) ->
                                empty[0] = PathTrail.of(trail).running().isEmpty());
        if (empty[0]) {
            read.scan(Keyspace.CONFIG, layer, false, (path, entry) -> empty[0] = false);
        }
        return empty[0];
    }

    private ConfigLayer open(ConfigLayer layer) {
        Map<String, Bytes> opened = new LinkedHashMap<>();
        layer.entries().forEach((entry, json) -> {
            String path = layer.prefix() + entry;
            try {
                opened.put(entry, keys.openStored(layer.prefix(), json));
            } catch (SealingFailure failure) {
                throw Problem.of(ProblemType.KEY_MISSING, path + " cannot be opened. " + failure.sentence());
            }
        });
        return new ConfigLayer(layer.prefix(), opened);
    }

    /**
     * What a refusal suggests to a user without any permission for the configuration. Every profile includes the base layer.
     *
     * @param applications still percent-encoded; Spring's clients may name several, and the list of applications names none
     */
    private static KeyRange baseLayer(String applications) {
        String first = SEPARATOR.split(applications, 2)[0];
        return LayerNames.isApplication(first) ? range(LayerNames.prefix(first, LayerNames.BASE)) : KeyRange.ALL;
    }

    private static KeyRange range(String prefix) {
        return KeyRange.prefix(Bytes.utf8(prefix));
    }
}
