package dev.parley.consistency.scenario;

import dev.parley.consistency.client.Contents;
import dev.parley.consistency.client.MachineProbe;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.run.TestContext;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * While a node is down, one byte of its tables, its values or its manifest changes, in turn. The node must notice when it reads there, at the latest when it
 * scrubs, name the file, take its data from another node, and never answer from what is damaged.
 */
final class FileDamageRound implements Round {
    private static final List<String> KINDS = List.of(".table", ".values", "MANIFEST");
    private static final int READ_ATTEMPTS = 5;
    private static final int WRITES_BEFORE = 200;
    private static final Duration WRITTEN_WITHIN = Duration.ofMinutes(3);
    private static final Duration SCRUBBED_WITHIN = Duration.ofSeconds(120);
    private static final Pattern TABLE = Pattern.compile("(?m)^table ([0-9]+) ");

    /**
     * A changed byte.
     *
     * @param setAside how many directories of damaged tables the node had before
     */
    private record Damage(Machine machine, Path file, long position, int setAside) {
        String name() {
            return file.getFileName().toString();
        }

        @Override
        public String toString() {
            return "byte " + position + " of " + name() + " of " + machine.name();
        }
    }

    private Optional<Damage> damage = Optional.empty();

    @Override
    public String perform(TestContext context, int number) {
        long wanted = context.clients().acknowledged() + WRITES_BEFORE;
        context.await(
                () -> context.clients().acknowledged() >= wanted,
                WRITTEN_WITHIN,
                WRITES_BEFORE + " operations did not succeed");
        Machine machine = context.anyMachine();
        Path tables = Path.of(machine.onDisk("pwd").strip(), "tables");
        machine.kill();
        Damage done = flip(context.random(), machine, tables, KINDS.get((number - 1) % KINDS.size()));
        damage = Optional.of(done);
        context.healed();
        machine.start();
        return done + " changed";
    }

    private static Damage flip(Random random, Machine machine, Path tables, String kind) {
        try {
            List<Path> files = inUse(tables)
                    .filter(file -> file.getFileName().toString().endsWith(kind))
                    .sorted()
                    .toList();
            if (files.isEmpty()) {
                throw new ClusterException(machine.name() + " has no file " + kind + " to damage");
            }
            Path file = files.get(random.nextInt(files.size()));
            try (RandomAccessFile content = new RandomAccessFile(file.toFile(), "rw")) {
                long position = random.nextLong(content.length());
                content.seek(position);
                int wrong = content.read() ^ (1 + random.nextInt(255));
                content.seek(position);
                content.write(wrong);
                return new Damage(machine, file, position, setAside(machine));
            }
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Returns the manifest and the files it names. A process that was killed leaves others, which the next one deletes. */
    static Stream<Path> inUse(Path tables) throws IOException {
        Path manifest = tables.resolve("MANIFEST");
        Stream<Path> named = TABLE.matcher(Files.readString(manifest, StandardCharsets.US_ASCII))
                .results()
                .flatMap(table -> Stream.of(table.group(1) + ".table", table.group(1) + ".values"))
                .map(tables::resolve)
                .filter(Files::exists);
        return Stream.concat(Stream.of(manifest), named);
    }

    static int setAside(Machine machine) {
        return Integer.parseInt(
                machine.onDisk("ls -d tables.damaged-* 2>/dev/null | wc -l").strip());
    }

    /** Everything is read from the node first. A scrub must find and repair what reads did not touch, and the next scrub must find nothing. */
    @Override
    public void verify(TestContext context) {
        Damage done = damage.orElseThrow();
        Machine machine = done.machine();
        compareContents(context, machine);
        context.awaitReady();
        List<Json> found = scrub(context, machine);
        if (!found.isEmpty()) {
            if (found.stream().noneMatch(each -> each.get("file").equals(Json.of(done.name())))) {
                context.reportViolation(
                        "wrong-file", "A scrub reported " + found + ", but the corruption was in " + done + ".");
            }
            context.await(
                    () -> damaged(context, machine).stream()
                            .allMatch(each -> each.get("repaired").isTrue()),
                    SCRUBBED_WITHIN,
                    done + " was detected as corrupt, but not repaired");
            context.awaitReady();
            found = scrub(context, machine);
        }
        if (setAside(machine) == done.setAside()) {
            context.reportViolation("unnoticed", "Neither reads nor a scrub detected that " + done + " was corrupt.");
        }
        Json digest = scrubbed(context, machine).get("digest");
        if (!found.isEmpty() || !digest.equals(Json.of("matches"))) {
            context.reportViolation(
                    "not-repaired",
                    "After " + done + " was repaired, a scrub still reports " + found + ", with this digest result: "
                            + digest.text());
        }
    }

    /** A node that finds the damage while it is read gets its data from another one; then it is read again. */
    private static void compareContents(TestContext context, Machine machine) {
        for (int attempt = 1; attempt <= READ_ATTEMPTS; attempt++) {
            context.awaitReady();
            Optional<Contents> own = Contents.read(context.client(machine), "consistency=stale");
            Optional<Contents> other = own.flatMap(contents -> Contents.read(
                    context.survivorOf(machine),
                    "consistency=stale&revision=" + contents.revision() + "&min_revision=" + contents.revision()));
            if (other.isPresent()) {
                if (!own.get().digest().equals(other.get().digest())) {
                    context.reportViolation(
                            "diverged",
                            "After a byte was corrupted, " + machine.name() + " differs from another node: "
                                    + own.get().difference(other.get()) + ".");
                }
                return;
            }
        }
        throw new ClusterException(machine.name() + " did not list its keys");
    }

    /** Runs a scrub and returns what it found to be damaged. */
    private static List<Json> scrub(TestContext context, Machine machine) {
        context.await(
                () -> MachineProbe.status(machine, "POST", "/v1/scrub") == 202,
                SCRUBBED_WITHIN,
                machine.name() + " did not start a scrub");
        context.await(
                () -> scrubbed(context, machine).get("running").equals(Json.of(false)),
                SCRUBBED_WITHIN,
                machine.name() + " did not finish its scrub");
        return damaged(context, machine);
    }

    private static Json scrubbed(TestContext context, Machine machine) {
        return context.client(machine).send("GET", "/v1/scrub").json();
    }

    private static List<Json> damaged(TestContext context, Machine machine) {
        return scrubbed(context, machine).get("damaged").items();
    }
}
