package dev.parley.http.api.caller;

import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.message.Answer;
import dev.parley.http.message.FenceText;
import dev.parley.http.message.Percent;
import dev.parley.http.message.Problem;
import dev.parley.http.message.Request;
import dev.parley.store.command.Command;
import dev.parley.store.command.ProcessCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Limits;
import dev.parley.store.data.MapView;
import dev.parley.store.data.TextEncoding;
import dev.parley.store.data.Texts;
import dev.parley.store.merkle.Sha256;
import dev.parley.store.replica.Replica;
import dev.parley.store.view.RememberedAnswers;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** The headers of a write: {@code Parley-Author}, {@code Parley-Comment}, {@code Idempotency-Key} and {@code Parley-Fence}. */
public record WriteHeaders(
        String author, String comment, Optional<String> idempotencyKey, List<Submission.Fence> fences) {

    public static final String COMMENT = "Parley-Comment";
    public static final String FENCE = FenceText.HEADER;
    public static final int IDEMPOTENCY_KEY_CHARS_MAX = 255;
    static final int AUTHOR_CHARS_MAX = 128;
    static final int COMMENT_CHARS_MAX = 1_000;

    private static final WriteHeaders NONE = new WriteHeaders("", "", Optional.empty(), List.of());

    /** Headers that change what a request means. They belong to the fingerprint by which a repeated request is recognized. */
    private static final List<String> MEANINGFUL = List.of("Content-Type", "If-Match", "If-None-Match", "Parley-Fence");

    public static WriteHeaders of(Request request) {
        boolean none = !request.hasHeader("Parley-Author")
                && !request.hasHeader(COMMENT)
                && !request.hasHeader("Idempotency-Key")
                && !request.hasHeader("Parley-Fence");
        return none
                ? NONE
                : new WriteHeaders(author(request), comment(request), idempotencyKey(request), fences(request));
    }

    private static String text(Request request, String header) {
        return decoded(request.header(header).orElse(""));
    }

    /** Jetty makes one character of each byte. Clients send UTF-8, and some ISO 8859-1, the former default of HTTP. */
    private static String decoded(String line) {
        byte[] sent = line.getBytes(StandardCharsets.ISO_8859_1);
        return new String(sent, TextEncoding.isUtf8(sent) ? StandardCharsets.UTF_8 : StandardCharsets.ISO_8859_1);
    }

    /** The comment is percent-encoded, because it may have several lines, and browsers cannot send UTF-8 in a header. */
    public static String comment(Request request) {
        String comment = Percent.ofPath(text(request, COMMENT))
                .filter(TextEncoding::isUtf8)
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .orElseThrow(() -> Problem.header(
                        COMMENT, COMMENT + " must be percent-encoded UTF-8. Write a percent sign as %25."));
        if (comment.codePointCount(0, comment.length()) > COMMENT_CHARS_MAX) {
            throw Problem.header(COMMENT, "The comment must be at most " + COMMENT_CHARS_MAX + " characters long.");
        }
        return comment;
    }

    private static String author(Request request) {
        String author = text(request, "Parley-Author");
        if (author.codePointCount(0, author.length()) > AUTHOR_CHARS_MAX) {
            throw Problem.header(
                    "Parley-Author", "Parley-Author must be at most " + AUTHOR_CHARS_MAX + " characters long.");
        }
        return author;
    }

    public static Optional<String> idempotencyKey(Request request) {
        Optional<String> key = request.header("Idempotency-Key");
        key.ifPresent(text -> {
            if (!Texts.isPrintableAscii(text, IDEMPOTENCY_KEY_CHARS_MAX)) {
                throw Problem.header(
                        "Idempotency-Key",
                        "Idempotency-Key must be 1 to " + IDEMPOTENCY_KEY_CHARS_MAX + " printable ASCII characters.");
            }
        });
        return key;
    }

    private static List<Submission.Fence> fences(Request request) {
        List<Submission.Fence> fences = new ArrayList<>();
        for (String line : request.headerLines("Parley-Fence")) {
            for (String fence : decoded(line).split(",", -1)) {
                fences.add(FenceText.parse(fence.strip()));
            }
        }
        if (fences.size() > Limits.FENCES_PER_COMMAND_MAX) {
            throw Problem.header(
                    "Parley-Fence",
                    "Parley-Fence can contain at most " + Limits.FENCES_PER_COMMAND_MAX + " fencing tokens.");
        }
        return List.copyOf(fences);
    }

    /** The same with one more fence, if it is new and there is room for it. */
    public WriteHeaders withFence(Submission.Fence fence) {
        if (fences.contains(fence) || fences.size() == Limits.FENCES_PER_COMMAND_MAX) {
            return this;
        }
        List<Submission.Fence> more = new ArrayList<>(fences);
        more.add(fence);
        return new WriteHeaders(author, comment, idempotencyKey, List.copyOf(more));
    }

    /** The refusal of a request that would otherwise take effect although its fence may be false. */
    public static Problem fenceRefused() {
        return Problem.header(
                FENCE,
                "This request cannot be fenced, so nothing was changed. Send it without Parley-Fence, or make the change with a request"
                        + " that can be fenced, such as PUT /v1/kv/<key> or POST /v1/txn.");
    }

    /** Submits the command with these headers and answers with its outcome. */
    public Answer write(Replica replica, Command command, Request request, Bytes body, Duration timeout) {
        return Outcomes.answer(replica.submit(submission(command, request, body), timeout), Outcomes.Asked.of(command));
    }

    /** As {@link #write}, but does not wait. */
    public CompletionStage<Supplier<Answer>> writePromptly(
            Replica replica, Command command, Request request, Bytes body, Duration timeout) {
        CompletableFuture<Supplier<Answer>> answer = new CompletableFuture<>();
        replica.submit(
                submission(command, request, body),
                timeout,
                result -> answer.complete(() -> Outcomes.answer(result, Outcomes.Asked.of(command))));
        return answer;
    }

    /** The command with these headers. @throws Problem when it exceeds the limits of a request */
    public Submission submission(Command command, Request request, Bytes body) {
        request.limits().check(command);
        Submission submission = this == NONE
                ? Submission.of(command)
                : new Submission(command, author, idempotency(request, body, 0), fences).withComment(comment);
        return withCause(submission, request);
    }

    /** Whether a request with this idempotency key was answered before, so that its answer will be repeated. */
    public boolean isAnswered(Caller caller, MapView view) {
        return idempotencyKey
                .filter(key -> RememberedAnswers.has(view, caller.scoped(key)))
                .isPresent();
    }

    /**
     * The command of one line of a bulk load. Each line has an idempotency key of its own, made of that of the request. The comment is left
     * out, because the log would have a copy for every line.
     *
     * @param line counted from 1
     * @param content of the line
     */
    public Submission line(Command command, long line, Supplier<Bytes> content) {
        if (this == NONE) {
            return Submission.of(command);
        }
        return new Submission(
                command,
                author,
                idempotencyKey.map(key -> new Submission.Idempotency(
                        key + "\nline " + line,
                        Bytes.wrap(Sha256.begin().digest(content.get().unsafeArray())))),
                fences);
    }

    /**
     * One of the commands that a large request is split into.
     *
     * @param part counted from 0; each has an idempotency key of its own
     */
    public Submission part(Command command, Request request, Bytes body, long part) {
        if (part == 0) {
            return submission(command, request, body);
        }
        var submission = new Submission(command, author, idempotency(request, body, part), fences);
        return withCause(submission.withComment(comment), request);
    }

    /** A command that follows from one whose answer is remembered already. */
    public Submission following(Command command) {
        return new Submission(command, author, Optional.empty(), fences).withComment(comment);
    }

    /** Names the request as the cause, but only of commands that make events: in every put it would waste space in the log. */
    private static Submission withCause(Submission submission, Request request) {
        return submission.command().unconditional() instanceof ProcessCommand
                ? submission.causedBy(EventOrigins.correlation(request))
                : submission;
    }

    /** Under what the answer to one {@link #part} of the request is remembered; empty when the request has no idempotency key. */
    public Optional<Submission.Idempotency> idempotency(Request request, Bytes body, long part) {
        // A client's own key has no line feed, so it never equals the key of a later part.
        return idempotencyKey.map(
                key -> new Submission.Idempotency(part == 0 ? key : key + "\n" + part, fingerprint(request, body)));
    }

    private static Bytes fingerprint(Request request, Bytes body) {
        MessageDigest digest = Sha256.begin();
        add(digest, request.method());
        add(digest, request.path());
        add(digest, request.query());
        for (String header : MEANINGFUL) {
            add(digest, header + ":" + String.join(",", request.headerLines(header)));
        }
        digest.update(body.unsafeArray());
        return Bytes.wrap(digest.digest());
    }

    private static void add(MessageDigest digest, String part) {
        digest.update(part.getBytes(StandardCharsets.UTF_8));
        digest.update((byte) 0);
    }
}
