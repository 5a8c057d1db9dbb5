package dev.parley.http.api.kv;

import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.poll.LongPoll;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.Conditions;
import dev.parley.http.message.JsonReader;
import dev.parley.http.message.LeaseIds;
import dev.parley.http.message.Params;
import dev.parley.http.message.PathKeys;
import dev.parley.http.message.Preferences;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.Request;
import dev.parley.store.access.AccessKind;
import dev.parley.store.command.Command;
import dev.parley.store.command.Command.LeaseChoice;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LeaseId;
import dev.parley.store.data.Limits;
import dev.parley.store.data.Texts;
import dev.parley.store.data.Version;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/** {@code /v1/kv/<key>}: one key. */
public final class KeyResource implements Resource {
    static final int CONTENT_TYPE_CHARS_MAX = 256;
    static final String TYPE_WHEN_NONE = "application/octet-stream";

    private static final List<String> PUT_PARAMETERS = List.of("content_type", "lease", "ttl", "timeout");

    private final LongPoll longPoll;

    public KeyResource(LongPoll longPoll) {
        this.longPoll = longPoll;
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.conditional("/v1/kv/<key>", RouteRights.key(AccessKind.KEY), AuditClass.DATA)
                .directPrompt("GET", "read the key <key>", this::get)
                .directPrompt("PUT", "set the key <key>", this::put)
                .directPrompt("DELETE", "delete the key <key>", this::delete));
    }

    private CompletionStage<Supplier<Answer>> get(ApiRequest request, String rest) {
        Key key = PathKeys.ofPath(rest);
        ReadLevel level = ReadLevel.of(request.params(ReadLevel.PARAMETERS));
        Conditions conditions = Conditions.of(request);
        Optional<Duration> wait = Preferences.wait(request);
        if (wait.isEmpty() || !conditions.hasIfNoneMatch() || level.revision().isPresent()) {
            return level.read(request.replica(), read -> evaluate(read, key, conditions));
        }
        return CompletableFuture.completedFuture(() -> longPoll.on(request.replica())
                .await(request, level, Keyspace.KV, key, wait.get(), read -> evaluate(read, key, conditions)));
    }

    private static Answer evaluate(OpenRead read, Key key, Conditions conditions) {
        Optional<Version.Live> found = read.get(key);
        long modRevision = found.map(Version.Live::modRevision).orElse(0L);
        read.require(conditions, modRevision);
        if (found.isEmpty()) {
            throw read.mark(Problem.of(ProblemType.NO_SUCH_KEY, "There is no key " + key + "."));
        }
        Answer answer = Answer.of(conditions.isKnown(modRevision) ? 304 : 200);
        describe(answer, found.get());
        return read.mark(answer);
    }

    private static void describe(Answer answer, Version.Live version) {
        answer.etag(version.modRevision())
                .header("Parley-Create-Revision", version.createRevision())
                .header("Parley-Version", version.version());
        if (version.lease() != LeaseId.NONE) {
            answer.header("Parley-Lease", version.lease());
        }
        if (answer.status() == 200) {
            answer.stored(version.contentType(), version.value().unsafeArray());
        }
    }

    private CompletionStage<Supplier<Answer>> put(ApiRequest request, String rest) {
        Key key = PathKeys.ofPath(rest);
        Params params = request.params(PUT_PARAMETERS);
        LeaseChoice lease = lease(params);
        Duration timeout = params.timeout();
        Conditions conditions = Conditions.of(request);
        WriteHeaders headers = WriteHeaders.of(request);
        Optional<String> namedType = params.text("content_type").map(KeyResource::namedType);
        String contentType = namedType.orElseGet(() -> contentType(request));
        Bytes body = request.body(Limits.VALUE_BYTES_MAX);
        Bytes value = namedType.isPresent() && request.mediaType().equals(Answer.JSON) ? unquoted(body) : body;
        Command.Put put = new Command.Put(key, value, contentType, lease, conditions.forWrite());
        return headers.writePromptly(request.replica(), put, request, body, timeout);
    }

    private static String namedType(String type) {
        if (type.isBlank() || !isContentType(type)) {
            throw Problem.parameter(
                    "content_type",
                    "content_type must be 1 to " + CONTENT_TYPE_CHARS_MAX + " printable ASCII characters.");
        }
        return type;
    }

    /** Some generated clients can send a text only as a JSON string. */
    private static Bytes unquoted(Bytes body) {
        JsonNode json = JsonReader.read(body);
        if (!json.isString()) {
            throw Problem.parameter(
                    "content_type",
                    "With content_type, a JSON body must be a string of valid Unicode. To store the body as it is, omit the parameter.");
        }
        return JsonReader.limited(Bytes.utf8(json.stringValue()), Limits.VALUE_BYTES_MAX);
    }

    private CompletionStage<Supplier<Answer>> delete(ApiRequest request, String rest) {
        Key key = PathKeys.ofPath(rest);
        Duration timeout = request.onlyTimeout();
        Command.Delete delete = new Command.Delete(key, Conditions.of(request).forWrite());
        return WriteHeaders.of(request).writePromptly(request.replica(), delete, request, Bytes.EMPTY, timeout);
    }

    private static LeaseChoice lease(Params params) {
        Optional<Duration> ttl = params.duration("ttl", Limits.LEASE_TTL_MIN, Limits.LEASE_TTL_MAX);
        Optional<String> lease = params.text("lease");
        if (ttl.isPresent() && lease.isPresent()) {
            throw Problem.parameter("ttl", "The parameters \"lease\" and \"ttl\" cannot be combined.");
        }
        if (lease.isPresent()) {
            return new LeaseChoice.Existing(LeaseIds.idOf("lease", lease.get()));
        }
        return ttl.<LeaseChoice>map(LeaseChoice.Own::new).orElseGet(LeaseChoice.None::new);
    }

    private static String contentType(Request request) {
        String type = request.header("Content-Type").orElse("");
        if (type.isEmpty() || request.mediaType().equals(Request.CURLS_DEFAULT)) {
            return TYPE_WHEN_NONE;
        }
        if (!isContentType(type)) {
            throw Problem.header(
                    "Content-Type",
                    "Content-Type must be at most " + CONTENT_TYPE_CHARS_MAX + " printable ASCII characters.");
        }
        return type;
    }

    /** Whether the text can be sent back as a header. */
    static boolean isContentType(String type) {
        return Texts.isPrintableAscii(type, CONTENT_TYPE_CHARS_MAX);
    }
}
