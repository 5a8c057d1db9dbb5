package dev.parley.http.api.config;

import dev.parley.coordination.config.layer.ProgramForm;
import dev.parley.coordination.config.layer.UnrepresentableConfig;
import dev.parley.coordination.config.read.HistoryRedactor;
import dev.parley.coordination.config.read.LayerReader;
import dev.parley.coordination.config.read.PrefixListing;
import dev.parley.http.api.read.ConfigClients;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.read.ReadableFilter;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Numbers;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import io.javalin.http.Context;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** {@code /v1/config} and {@code /v1/config-diff}: all entries with a prefix, and what differs between two revisions. */
public final class ConfigListResource implements Resource {
    private final DigestReads reads;

    public ConfigListResource(DigestReads reads) {
        this.reads = reads;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.replicated("/v1/config", ReadableFilter.RIGHTS, AuditClass.CONTROL)
                        .get("list the configuration", this::list),
                Route.replicated("/v1/config-diff", ReadableFilter.RIGHTS, AuditClass.CONTROL)
                        .get("compare versions of the configuration", this::diff));
    }

    private static KeyRange prefix(Params params) {
        return KeyRange.prefix(params.bound("prefix").orElse(Bytes.EMPTY));
    }

    private Answer list(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        List<String> known = new ArrayList<>(ReadLevel.PARAMETERS);
        known.addAll(List.of("prefix", "as", "relative", ReadableFilter.PARAMETER, ConfigClients.PARAMETER));
        Params params = request.params(known);
        ProgramForm form = ProgramForm.named(params.text("as").orElse("flat"))
                .orElseThrow(() -> Problem.parameter(
                        "as", "The parameter \"as\" must be one of flat, tree, yaml, properties, env."));
        if (params.flag(ReadableFilter.PARAMETER)
                && ConfigClients.client(request, params).isPresent()) {
            // The client would count as a reader of roll-outs that it may not see, and its silence could stop them.
            throw Problem.parameter(
                    ReadableFilter.PARAMETER, "The parameter \"readable\" cannot be combined with a client name.");
        }
        boolean isRelative = params.flag("relative");
        Bytes folder = PrefixListing.folder(params.bound("prefix").orElse(Bytes.EMPTY));
        KeyRange range = isRelative ? KeyRange.prefix(folder) : prefix(params);
        var redactor = new HistoryRedactor(request.caller()::may);
        var filter = ReadableFilter.of(request.caller(), params, range);
        DigestReads.PendingRead pending = reads.prepare(request, params);
        Function<OpenRead, Answer> evaluate = read -> {
            try (DigestEvaluation evaluation = pending.evaluation(read)) {
                OpenRead visible = filter.apply(read).redactedBy(redactor);
                PrefixListing listing = ConfigReads.bounded(
                        visible,
                        () -> isRelative
                                ? PrefixListing.relative(visible, evaluation::reserveHeap, folder, form)
                                : PrefixListing.absolute(visible, range, form));
                String digest = listing.digest();
                Answer answer = evaluation.clientHas(digest)
                        ? Answer.of(304)
                        : Answer.of(200).stored(form.mediaType(), listing.body().get());
                return evaluation.withHeaders(answer, digest);
            } catch (UnrepresentableConfig cause) {
                throw DigestEvaluation.refusal(read, cause);
            }
        };
        return filter.mark(pending.start(List.of(range), evaluate).join().get());
    }

    private static Map<String, Bytes> entries(OpenRead read, KeyRange range) {
        return ConfigReads.bounded(read, () -> LayerReader.entries(read, range, 0));
    }

    // -- differences ----------------------------------------------------------------------------------------------

    private Answer diff(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Params params = request.params(
                List.of("prefix", "from", "to", ReadableFilter.PARAMETER, "consistency", "min_revision", "timeout"));
        KeyRange range = prefix(params);
        try (OpenRead read = ReadLevel.of(params).open(request.replica())) {
            long from = params.number("from", 0, Numbers.MAX)
                    .orElseThrow(() -> Problem.parameter(
                            "from", "The parameter \"from\" is required. Set it to the revision to compare against."));
            long to = params.number("to", 0, Numbers.MAX).orElse(read.revision());
            var redactor = new HistoryRedactor(request.caller()::may);
            var filter = ReadableFilter.of(request.caller(), params, range);
            Function<OpenRead, Map<String, Bytes>> visible =
                    past -> entries(filter.apply(past).redactedBy(redactor), range);
            Map<String, Bytes> before = ConfigReads.at(read, "from", from, visible);
            Map<String, Bytes> after = ConfigReads.at(read, "to", to, visible);
            return filter.mark(read.mark(Answer.json(200, differences(from, to, before, after))));
        }
    }

    private static JsonWriter differences(long from, long to, Map<String, Bytes> before, Map<String, Bytes> after) {
        JsonWriter json = new JsonWriter(1 << 10);
        json.object().name("from").number(from).name("to").number(to);
        json.name("changes").array();
        Map<String, Bytes> all = new TreeMap<>(before);
        all.putAll(after);
        for (String path : all.keySet()) {
            Bytes old = before.getOrDefault(path, Bytes.EMPTY);
            Bytes now = after.getOrDefault(path, Bytes.EMPTY);
            if (!old.equals(now)) {
                json.object().name("path").text(path);
                json.name("type").text(old.size() == 0 ? "added" : now.size() == 0 ? "removed" : "changed");
                if (old.size() > 0) {
                    json.name("from").json(old.unsafeArray());
                }
                if (now.size() > 0) {
                    json.name("to").json(now.unsafeArray());
                }
                json.end();
            }
        }
        return json.endArray().end();
    }
}
