package dev.parley.http.api.config;

import dev.parley.coordination.secret.SealingFailure;
import dev.parley.coordination.secret.SealingKeys;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.config.DigestReads.Content;
import dev.parley.http.api.read.ConfigClients;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.api.secret.HistoryRedactor;
import dev.parley.http.appconfig.ConfigLayer;
import dev.parley.http.appconfig.LayerNames;
import dev.parley.http.appconfig.LayerStack;
import dev.parley.http.appconfig.MergedConfig;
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
        CompletableFuture<Supplier<Answer>> result = reads.start(request, params, ranges, (read, reserveHeap) -> {
            Content content = content(request.caller(), read, reserveHeap, query, response);
            visit.ifPresent(InstanceRegistry.Visit::admit);
            return content;
        });
        // A long poll is evaluated before the result completes, and any other read when the response is asked for.
        Runnable endVisit = () -> visit.ifPresent(InstanceRegistry.Visit::end);
        return result.whenComplete((answer, failure) -> endVisit.run()).thenApply(answer -> () -> {
            try {
                return query.opensSecrets() ? answer.get().header("Cache-Control", "no-store") : answer.get();
            } finally {
                endVisit.run();
            }
        });
    }

    InstanceRegistry instances() {
        return instances;
    }

    MergeCache merges() {
        return merges;
    }

    private Content content(
            Caller caller,
            OpenRead read,
            LongConsumer reserveHeap,
            Query query,
            Function<ApplicationLayers, Answer> response) {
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
        return new Content(merge.digest(), () -> {
            if (withSecrets.isEmpty()) {
                return response.apply(merge.layers().at(read.revision()));
            }
            caller.trail().requireRecord();
            List<ConfigLayer> opened =
                    merge.layers().stack().layers().stream().map(this::open).toList();
            return response.apply(
                    new ApplicationLayers(new LayerStack(read.revision(), opened), MergedConfig.of(opened)));
        });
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
