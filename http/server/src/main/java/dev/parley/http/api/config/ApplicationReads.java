package dev.parley.http.api.config;

import com.google.common.collect.Interner;
import com.google.common.collect.Interners;
import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.UnrepresentableConfig;
import dev.parley.coordination.config.read.HistoryRedactor;
import dev.parley.coordination.config.read.KnownNames;
import dev.parley.coordination.config.read.LayerAccess;
import dev.parley.coordination.secret.SealingFailure;
import dev.parley.coordination.secret.SealingKeys;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.instance.InstanceRead;
import dev.parley.http.api.instance.InstanceReads;
import dev.parley.http.api.instance.LayerDigests;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.message.Answer;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Lazy;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the layers of applications at one revision, for Parley's own route and for Spring's. It requires the permissions that
 * {@link LayerAccess} names, waits for changes, and shares the merges and their opened secrets among the clients.
 */
public final class ApplicationReads {
    /** The permissions for layers depend on which layers have entries, so they are checked during the read. */
    public static final RouteRights RIGHTS = RouteRights.of((request, applications) ->
            List.of(new Need.Somewhere(Verb.READ, AccessKind.CONFIG, baseLayer(applications))));

    private static final Pattern SEPARATOR = Pattern.compile(",|%2[Cc]");

    /** Lets the waiting instances of a target share one copy of their prefixes. */
    private static final Interner<List<String>> LAYER_LISTS = Interners.newWeakInterner();

    private final DigestReads reads;
    private final SealingKeys keys;
    private final InstanceReads instances;
    private final KnownNames names;
    private final MergeCache merges = new MergeCache();

    public ApplicationReads(DigestReads reads, SealingKeys keys, InstanceReads instances, KnownNames names) {
        this.reads = reads;
        this.keys = keys;
        this.instances = instances;
        this.names = names;
    }

    /** @param applications weakest first, without the shared one */
    public record Query(List<String> applications, List<String> profiles, boolean opensSecrets) {}

    /** As {@link #start}, for a handler whose thread waits for the response. */
    public Answer serve(ApiRequest request, Params params, Query query, Function<ApplicationLayers, Answer> response) {
        return start(request, params, query, response).join().get();
    }

    CompletableFuture<Supplier<Answer>> start(
            ApiRequest request, Params params, Query query, Function<ApplicationLayers, Answer> response) {
        request.trail().describe(() -> "read the configuration of " + ConfigPhrases.target(query));
        reads.yieldToResponses(request);
        // One range for each application, not for each layer, keeps a waiting client cheap. Other profiles wake it in
        // vain, which is rare.
        List<KeyRange> ranges = Stream.concat(Stream.of(LayerNames.SHARED), query.applications().stream())
                .distinct()
                .map(application -> range(application + "/"))
                .toList();
        List<String> layers = LAYER_LISTS.intern(LayerNames.prefixes(query.applications(), query.profiles()));
        Optional<InstanceRead> named = instances.begin(request, params, query.applications(), query.profiles(), layers);
        if (named.isEmpty()) {
            DigestReads.PendingRead pending = reads.prepare(request, params);
            return pending.start(ranges, read -> evaluate(request, read, query, layers, response));
        }
        InstanceRead instance = named.get();
        try {
            ReadLevel level = ReadLevel.of(params);
            boolean isCurrent = instance.report(level.timeout(), read -> {
                authorize(request.caller(), read, layers);
                // The report would make a program that never starts the canary of a roll-out.
                refuseMistyped(request, read, query, List.of());
            });
            return reads.startForInstance(
                            request,
                            level,
                            isCurrent,
                            ranges,
                            instance::mustEnd,
                            new InstanceEvaluation(request, query, layers, instance, response))
                    .whenComplete((answer, failure) -> instance.end());
        } catch (RuntimeException failure) {
            instance.end();
            throw failure;
        }
    }

    private Answer evaluate(
            ApiRequest request,
            OpenRead read,
            Query query,
            List<String> layers,
            Function<ApplicationLayers, Answer> response) {
        Caller caller = request.caller();
        return authorized(request, read, query, layers, evaluation -> {
            MergeCache.Result merge = authorizedMerge(caller, read, evaluation::reserveHeap, query, layers);
            refuseMistyped(request, read, query, merge.layers().stack().layers());
            Answer answer = evaluation.clientHas(merge.digest())
                    ? Answer.of(304)
                    : response.apply(layersFor(caller, query, merge).at(read.revision()));
            return evaluation.withHeaders(answer, merge.digest());
        });
    }

    private void refuseMistyped(ApiRequest request, OpenRead read, Query query, List<ConfigLayer> found) {
        if (!LayerAccess.judgesNames(read, request.hasHeader("If-None-Match"))) {
            return;
        }
        names.mistyped(read.view(), query.applications(), query.profiles(), found, request.caller()::may)
                .ifPresent(name -> {
                    throw read.mark(Problem.of(ProblemType.MISTYPED_NAME, name.explanation(query.applications()))
                            .with(json -> name.meant()
                                    .ifPresent(meant -> json.name("meant").text(meant))));
                });
    }

    private Answer authorized(
            ApiRequest request,
            OpenRead read,
            Query query,
            List<String> layers,
            Function<DigestEvaluation, Answer> respond) {
        try (DigestEvaluation evaluation = reads.evaluation(request, read)) {
            authorize(request.caller(), read, layers);
            Answer answer = respond.apply(evaluation);
            return query.opensSecrets() ? answer.header("Cache-Control", "no-store") : answer;
        } catch (UnrepresentableConfig cause) {
            throw DigestEvaluation.refusal(read, cause);
        }
    }

    /**
     * Evaluates the read of a named client, once more after each wait. A step of a roll-out wakes every instance that reads the layer, so the
     * layers are merged again only for those instances whose values can have changed.
     */
    private final class InstanceEvaluation implements Function<OpenRead, Answer> {
        private final ApiRequest request;
        private final Query query;
        private final List<String> layers;
        private final InstanceRead instance;
        private final Function<ApplicationLayers, Answer> response;
        private @Nullable Contents previous;

        InstanceEvaluation(
                ApiRequest request,
                Query query,
                List<String> layers,
                InstanceRead instance,
                Function<ApplicationLayers, Answer> response) {
            this.request = request;
            this.query = query;
            this.layers = layers;
            this.instance = instance;
            this.response = response;
        }

        @Override
        public Answer apply(OpenRead read) {
            Caller caller = request.caller();
            return authorized(request, read, query, layers, evaluation -> {
                InstanceRead.Delivery delivery = instance.deliver(read);
                Supplier<MergeCache.Result> merge = new Lazy<>(
                        () -> authorizedMerge(caller, delivery.seen(), evaluation::reserveHeap, query, layers));
                var sources =
                        new Sources(read.view().store(), read.view().stableConfigUnchangedSince(), delivery.rollouts());
                Contents contents = previous;
                if (contents != null && contents.sources().equals(sources)) {
                    requireRead(caller, query, contents.needs(), contents.toOpen());
                } else {
                    MergeCache.Result merged = merge.get();
                    refuseMistyped(request, read, query, merged.layers().stack().layers());
                    contents = new Contents(
                            sources, merged.digest(), merged.layerHashes(), merged.needs(), merged.toOpen());
                    previous = contents;
                }
                return delivery.respond(
                        contents.digest(),
                        contents.layerHashes(),
                        () -> response.apply(
                                layersFor(caller, query, merge.get()).at(read.revision())));
            });
        }
    }

    /** What the values of an instance follow from: the stable configuration, and the roll-outs whose values the instance gets. */
    private record Sources(UUID store, long stableRevision, List<Long> rollouts) {}

    /** What a waiting poll remembers of its last merge. The values are left out, because only the cache accounts for their memory. */
    private record Contents(
            Sources sources, String digest, List<Integer> layerHashes, List<Need> needs, List<Need> toOpen) {}

    public MergeCache merges() {
        return merges;
    }

    public LayerDigests digests() {
        return (read, prefix, reserveHeap) ->
                merges.merge(read, List.of(prefix), reserveHeap).digest();
    }

    private static void authorize(Caller caller, OpenRead read, List<String> layers) {
        LayerAccess.lacking(read, layers, caller::may).forEach(caller::require);
    }

    private MergeCache.Result authorizedMerge(
            Caller caller, OpenRead read, LongConsumer reserveHeap, Query query, List<String> layers) {
        MergeCache.Result merge =
                merge(caller, read, layers.stream().map(Bytes::utf8).toList(), reserveHeap);
        requireRead(caller, query, merge.needs(), merge.toOpen());
        return merge;
    }

    /** Requiring what was read lets the audit log name it, and lets a long poll notice that the permission was revoked. */
    private static void requireRead(Caller caller, Query query, List<Need> toRead, List<Need> toOpen) {
        toRead.forEach(caller::require);
        if (query.opensSecrets()) {
            try {
                toOpen.forEach(caller::require);
            } catch (Problem refusal) {
                describeOpening(caller, query);
                throw refusal;
            }
        }
    }

    private static void describeOpening(Caller caller, Query query) {
        caller.trail().describe(() -> "read the secrets of " + ConfigPhrases.target(query));
    }

    private ApplicationLayers layersFor(Caller caller, Query query, MergeCache.Result merge) {
        if (!query.opensSecrets() || merge.toOpen().isEmpty()) {
            return merge.layers();
        }
        describeOpening(caller, query);
        caller.trail().requireRecord();
        return merge.layers().opened(this::open);
    }

    /** A merge that may contain withheld values depends on the caller, so it is not shared through the cache. */
    private MergeCache.Result merge(Caller caller, OpenRead read, List<Bytes> prefixes, LongConsumer reserveHeap) {
        MergeCache.Result shared = merges.merge(read, prefixes, reserveHeap);
        return LayerAccess.needsRedaction(read, shared.layers().stack().layers(), caller::may)
                ? MergeCache.mergeNow(read.redactedBy(new HistoryRedactor(caller::may)), prefixes, reserveHeap)
                : shared;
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
        return new ConfigLayer(layer.prefix(), opened, layer.order());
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
