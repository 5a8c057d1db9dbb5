package dev.parley.http.api.ledger;

import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.resource.ApiRequest;
import dev.parley.http.api.resource.OpenRead;
import dev.parley.http.api.resource.ReadLevel;
import dev.parley.http.api.resource.WriteHeaders;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.ResourceNames;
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
import dev.parley.store.proof.LedgerSnapshot;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.view.Ledgers;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;

/** A ledger as one archive, and back. */
final class LedgerSnapshots {
    /** An archive is verified as a whole before any of it is loaded, in memory. */
    static final int SNAPSHOT_BYTES_MAX = 32 << 20;

    /** Of one command of a load. */
    private static final int PIECE_BYTES = 96 << 10;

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
        Bytes archive = request.archive(SNAPSHOT_BYTES_MAX);
        List<LedgerEntry> entries = verified(archive);
        long restored = 0;
        long last = entries.size();
        boolean replayed = false;
        int at = 0;
        do {
            int end = pieceEnd(entries, at);
            Command command = new LedgerCommand.LoadEntries(ledger, at, entries.subList(at, end));
            Result result = request.replica().submit(companions.part(command, request, archive, at), timeout);
            replayed |= Outcomes.isReplay(result);
            if (at == 0 && Outcomes.first(result) instanceof Result.Decided(Outcome.LedgerMoved there, long revision)) {
                at = (int) Math.min(there.count(), entries.size());
                last = Math.max(there.count(), last);
                requireBeginning(request, ledger, entries.subList(0, at), failIfExists, replayed, timeout);
            } else {
                load(result, command, restored);
                restored += end - at;
                at = end;
            }
        } while (at < entries.size());
        JsonWriter json = new JsonWriter(96);
        json.object().name("restored").number(restored);
        json.name("last_sequence").number(last).end();
        Answer answer = Answer.json(200, json);
        return replayed ? answer.header(Outcomes.REPLAY, "true") : answer;
    }

    private static List<LedgerEntry> verified(Bytes archive) {
        try {
            List<LedgerEntry> entries = LedgerSnapshot.decode(archive);
            entries.forEach(LedgerSnapshots::requireMetadata);
            return entries;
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
            throw new Malformed("the metadata of entry " + entry.sequence() + " is no JSON object");
        }
    }

    /** The ledger is there; it may be, when it begins as the snapshot does, or the snapshot as it does. */
    private void requireBeginning(
            ApiRequest request,
            String ledger,
            List<LedgerEntry> common,
            boolean failIfExists,
            boolean replayed,
            Duration timeout) {
        ReadLevel newest = new ReadLevel(false, 0, java.util.Optional.empty(), timeout);
        try (OpenRead read = newest.open(request.replica())) {
            if (failIfExists || !rootOf(common).equals(LedgerResource.root(read, ledger, common.size()))) {
                Problem taken = read.mark(taken(ledger));
                throw replayed ? taken.withHeader(Outcomes.REPLAY, "true") : taken;
            }
        }
    }

    private static Problem taken(String ledger) {
        return Problem.of(
                ProblemType.NAME_TAKEN, "There is a ledger " + ledger + " with other entries, or any at all.");
    }

    private static Hash rootOf(List<LedgerEntry> entries) {
        Hasher hasher = new Hasher();
        Frontier frontier = Frontier.EMPTY;
        for (LedgerEntry entry : entries) {
            frontier = frontier.append(hasher, entry.hash(hasher)).frontier();
        }
        return frontier.root(hasher);
    }

    private static int pieceEnd(List<LedgerEntry> entries, int from) {
        long bytes = 0;
        int end = from;
        while (end < entries.size() && end - from < Limits.KEYS_PER_COMMAND_MAX) {
            bytes += entries.get(end).value().size() + 1_024L;
            if (end > from && bytes > PIECE_BYTES) {
                return end;
            }
            end++;
        }
        return end;
    }

    private static void load(Result result, Command command, long before) {
        try {
            Outcomes.answer(result, Outcomes.Asked.of(command));
        } catch (Problem problem) {
            throw before == 0
                    ? problem
                    : Problem.of(
                                    ProblemType.UNKNOWN_OUTCOME,
                                    "The load stopped after " + before + " entries; send it again, and it goes on: "
                                            + problem.detail())
                            .with("restored", before);
        }
    }
}
