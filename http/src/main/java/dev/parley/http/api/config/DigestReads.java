package dev.parley.http.api.config;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dev.parley.http.api.poll.LongPoll;
import dev.parley.http.api.read.ConfigClients;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.appconfig.ConfigLayer;
import dev.parley.http.appconfig.UnrepresentableConfig;
import dev.parley.http.message.Answer;
import dev.parley.http.message.Conditions;
import dev.parley.http.message.Params;
import dev.parley.http.message.Preferences;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.Request;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.replica.Replica;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * Serves reads of many entries, with a long poll. Their {@code ETag} is a digest of the entries as the client sees them. The highest revision
 * of the entries could not serve as a tag, because it does not rise when an entry is deleted.
 */
public record DigestReads(LongPoll longPoll, ConfigClients clients) {
    private static final int DIGEST_DIGITS = 32;

    /**
     * What a read found.
     *
     * @param digest of all layers that the response depends on
     * @param response called only when the client does not have these layers already
     */
    record Content(String digest, Supplier<Answer> response) {
        Content(List<ConfigLayer> layers, Supplier<Answer> response) {
            this(DigestReads.digest(layers), response);
        }
    }

    /** Reads the content from a snapshot. */
    @FunctionalInterface
    interface ContentReader {
        /** @param reserveHeap reserves bytes of the node's share for large requests, until the response is rendered */
        Content read(OpenRead read, LongConsumer reserveHeap);
    }

    /** As {@link #start}, for a handler whose thread waits for the response. */
    Answer serve(ApiRequest request, Params params, List<KeyRange> ranges, ContentReader content) {
        return start(request, params, ranges, content).join().get();
    }

    /** @param ranges the paths whose change can alter the content */
    CompletableFuture<Supplier<Answer>> start(
            ApiRequest request, Params params, List<KeyRange> ranges, ContentReader content) {
        ReadLevel level = ReadLevel.of(params);
        Optional<SessionRead> session = SessionRead.of(request, params);
        Replica seen = session.map(own -> own.viewOf(request.replica()))
                .orElseGet(() -> clients.seenBy(request, params, request.replica()));
        Function<OpenRead, Answer> evaluate = read -> evaluate(request, read, content, session);
        Optional<Duration> wait = Preferences.wait(request);
        if (wait.isPresent()
                && request.hasHeader("If-None-Match")
                && level.revision().isEmpty()) {
            return longPoll.on(seen).whenModified(request, level, Keyspace.CONFIG, ranges, wait.get(), evaluate);
        }
        return CompletableFuture.completedFuture(() -> ConfigReads.answer(level, seen, evaluate));
    }

    private Answer evaluate(Request request, OpenRead read, ContentReader reader, Optional<SessionRead> session) {
        long[] reserved = {0};
        try {
            Content content = reader.read(read, bytes -> {
                request.heap().require(bytes);
                reserved[0] += bytes;
            });
            String digest = session.map(own -> own.tag(read, content.digest())).orElse(content.digest());
            Answer answer = Conditions.isKnown(request, digest)
                    ? Answer.of(304)
                    : content.response().get();
            session.ifPresent(own -> own.addHeader(read, answer));
            return read.mark(answer.header("ETag", '"' + digest + '"'));
        } catch (UnrepresentableConfig refused) {
            throw read.mark(
                    refused.isTooLarge()
                            ? Problem.of(ProblemType.ANSWER_TOO_LARGE, refused.sentence())
                            : Problem.parameter("as", refused.sentence()));
        } finally {
            // A long poll must hold nothing while it waits.
            request.heap().release(reserved[0]);
            session.ifPresent(own -> own.finish(request, read, clients.reader()));
        }
    }

    static String digest(List<ConfigLayer> layers) {
        Hasher digest = Hashing.sha256().newHasher();
        for (ConfigLayer layer : layers) {
            // The lengths keep different contents from running together into the same bytes.
            BinaryWriter out = new BinaryWriter(1 << 12)
                    .text(layer.prefix())
                    .i32(layer.entries().size());
            layer.entries().forEach((path, json) -> out.text(path).longBytes(json));
            digest.putBytes(out.toBytes().unsafeArray());
        }
        return digest.hash().toString().substring(0, DIGEST_DIGITS);
    }
}
