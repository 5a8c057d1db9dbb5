package dev.parley.http.api.ledger;

import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.ResourceNames;
import dev.parley.store.backup.LedgerSnapshot;
import dev.parley.store.command.Command;
import dev.parley.store.command.LedgerCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.LedgerEntry;
import dev.parley.store.data.Limits;
import dev.parley.store.data.Malformed;
import dev.parley.store.merkle.Frontier;
import dev.parley.store.merkle.Hash;
import dev.parley.store.merkle.Hasher;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.view.Ledgers;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** A ledger as one archive, and back. */
final class LedgerSnapshots {
    /** Of one command of a load. */
    private static final int PIECE_BYTES = 96 << 10;

    private final Supplier<Path> scratch;
    private final LongSupplier nanos;

    /** @param scratch a directory on the disk of the store */
    LedgerSnapshots(Supplier<Path> scratch, LongSupplier nanos) {
        this.scratch = scratch;
        this.nanos = nanos;
    }

    Answer get(ApiRequest request, String rest) {
        String ledger = ResourceNames.ofPath(rest);
        OpenRead read = ReadLevel.of(request.params(ReadLevel.NEWEST)).open(request.replica());
        boolean handedOver = false;
        try {
            long count = Ledgers.count(read.view(), ledger, read.revision());
            if (count == 0) {
                throw read.mark(Problem.of(ProblemType.NO_SUCH_LEDGER, "There is no ledger " + ledger + "."));
            }
            Hash root = LedgerResource.root(read, ledger, count);
            Answer answer =
                    read.mark(Answer.of(200)).header("Parley-Count", count).header("Parley-Root", root.hex()).stream(
                            "application/octet-stream", new Archive(read, ledger, count, root));
            handedOver = true;
            return answer;
        } finally {
            if (!handedOver) {
                read.close();
            }
        }
    }

    /** Holds the state until it is written or given up. */
    private record Archive(OpenRead read, String ledger, long count, Hash root) implements Answer.Stream {
        @Override
        public void writeTo(OutputStream out) throws IOException {
            LedgerSnapshot.Encoder encoder = new LedgerSnapshot.Encoder();
            try {
                write(out, encoder.head(count, root));
                Ledgers.visit(read.view(), ledger, 0, read.revision(), kept -> {
                    write(out, encoder.entry(kept.entry()));
                    return true;
                });
                write(out, encoder.end());
            } catch (UncheckedIOException closed) {
                throw closed.getCause();
            }
        }

        private static void write(OutputStream out, Bytes bytes) {
            try {
                out.write(bytes.unsafeArray());
            } catch (IOException closed) {
                throw new UncheckedIOException(closed);
            }
        }

        @Override
        public void close() {
            read.close();
        }
    }

    Answer put(ApiRequest request, String rest) {
        String ledger = ResourceNames.ofPath(rest);
        Params params = request.params(List.of("fail_if_exists", "timeout"));
        boolean failIfExists = params.flag("fail_if_exists");
        Duration timeout = params.timeout();
        WriteHeaders companions = WriteHeaders.of(request);
        try (SnapshotUpload upload = SnapshotUpload.receive(request, scratch.get(), nanos)) {
            return load(request, ledger, upload, companions, failIfExists, timeout);
        } catch (IOException disk) {
            throw Problem.of(
                    ProblemType.UNKNOWN_OUTCOME,
                    "The node could not write the snapshot to its disk (" + disk.getMessage()
                            + "). Send the snapshot again.");
        }
    }

    private Answer load(
            ApiRequest request,
            String ledger,
            SnapshotUpload upload,
            WriteHeaders companions,
            boolean failIfExists,
            Duration timeout)
            throws IOException {
        long count = verified(upload.source());
        long restored = 0;
        long last = count;
        boolean replayed = false;
        long at = 0;
        try (var pieces = new Pieces(upload.source(), count)) {
            do {
                List<LedgerEntry> piece = pieces.from(at);
                Command command = new LedgerCommand.LoadEntries(ledger, at, piece);
                Result result =
                        request.replica().submit(companions.part(command, request, upload.fingerprint(), at), timeout);
                replayed |= Outcomes.isReplay(result);
                if (at == 0
                        && Outcomes.first(result) instanceof Result.Decided(Outcome.LedgerMoved there, long revision)) {
                    at = Math.min(there.count(), count);
                    last = Math.max(there.count(), last);
                    requireBeginning(request, ledger, upload.source(), at, failIfExists, replayed, timeout);
                } else {
                    load(result, command, restored);
                    restored += piece.size();
                    at += piece.size();
                }
            } while (at < count);
        }
        JsonWriter json = new JsonWriter(96);
        json.object().name("restored").number(restored);
        json.name("last_sequence").number(last).end();
        Answer answer = Answer.json(200, json);
        return replayed ? answer.header(Outcomes.REPLAY, "true") : answer;
    }

    private static long verified(LedgerSnapshot.Source archive) throws IOException {
        try {
            return LedgerSnapshot.verify(archive, LedgerSnapshots::requireMetadata);
        } catch (Malformed damaged) {
            throw Problem.of(ProblemType.SNAPSHOT_DAMAGED, damaged.getMessage() + "; nothing was loaded.")
                    .with(json -> {
                        json.name("errors").array().object();
                        json.name("field").text("").name("rule").text(String.valueOf(damaged.getMessage()));
                        json.end().endArray();
                    });
        }
    }

    private static void requireMetadata(LedgerEntry entry) {
        try {
            if (!entry.metadata().isEmpty()) {
                JsonObject.parse(Bytes.utf8(entry.metadata()));
            }
        } catch (Problem noJson) {
            throw new Malformed("the metadata of entry " + entry.sequence() + " is not a JSON object");
        }
    }

    /** The ledger is there; it may be, when it begins as the snapshot does, or the snapshot as it does. */
    private void requireBeginning(
            ApiRequest request,
            String ledger,
            LedgerSnapshot.Source archive,
            long common,
            boolean failIfExists,
            boolean replayed,
            Duration timeout)
            throws IOException {
        Hash root = rootOf(archive, common);
        ReadLevel newest = new ReadLevel(false, 0, java.util.Optional.empty(), timeout);
        try (OpenRead read = newest.open(request.replica())) {
            if (failIfExists || !root.equals(LedgerResource.root(read, ledger, common))) {
                Problem taken = read.mark(taken(ledger));
                throw replayed ? taken.withHeader(Outcomes.REPLAY, "true") : taken;
            }
        }
    }

    private static Problem taken(String ledger) {
        return Problem.of(
                ProblemType.NAME_TAKEN,
                "The ledger " + ledger
                        + " already exists. Either its entries differ from the snapshot, or the request does not"
                        + " allow an existing ledger.");
    }

    /** The root of the first entries. */
    private static Hash rootOf(LedgerSnapshot.Source archive, long count) throws IOException {
        Hasher hasher = new Hasher();
        Frontier frontier = Frontier.EMPTY;
        try (var reader = new LedgerSnapshot.Reader(archive)) {
            for (long i = 0; i < count; i++) {
                frontier = frontier.append(hasher, reader.next().hash(hasher)).frontier();
            }
        }
        return frontier.root(hasher);
    }

    /** Splits the entries of an archive into the commands of a load, reading ahead no further than the next command. */
    private static final class Pieces implements Closeable {
        private final LedgerSnapshot.Reader reader;
        private final long count;
        private final List<LedgerEntry> ahead = new ArrayList<>();
        private long read;

        Pieces(LedgerSnapshot.Source archive, long count) throws IOException {
            this.reader = new LedgerSnapshot.Reader(archive);
            this.count = count;
        }

        /** @param start how many entries to skip; never fewer than in the previous call */
        List<LedgerEntry> from(long start) throws IOException {
            ahead.removeIf(entry -> entry.sequence() <= start);
            for (; read < start; read++) {
                reader.next();
            }
            long bytes = 0;
            int size = 0;
            for (; start + size < count && size < Limits.KEYS_PER_COMMAND_MAX; size++) {
                if (size == ahead.size()) {
                    ahead.add(reader.next());
                    read++;
                }
                bytes += ahead.get(size).value().size() + 1_024L;
                if (size > 0 && bytes > PIECE_BYTES) {
                    break;
                }
            }
            return List.copyOf(ahead.subList(0, size));
        }

        @Override
        public void close() throws IOException {
            reader.close();
        }
    }

    private static void load(Result result, Command command, long before) {
        try {
            Outcomes.answer(result, Outcomes.Asked.of(command));
        } catch (Problem problem) {
            throw before == 0
                    ? problem
                    : Problem.of(
                                    ProblemType.UNKNOWN_OUTCOME,
                                    "Loading stopped after " + before
                                            + " entries. Send the snapshot again to resume. Cause: " + problem.detail())
                            .with("restored", before);
        }
    }
}
