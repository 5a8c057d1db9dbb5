package dev.parley.consistency.scenario;

import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.run.Scenario;
import dev.parley.consistency.run.TestBed;
import dev.parley.consistency.run.TestContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Damages a file of a running node after the node has read it. The node may refuse reads, but it must never return a wrong balance or hide
 * an account, and it must replace its tables without a restart.
 */
final class LiveDamageRound implements Round {
    private static final Map<String, String> SETTINGS = Map.of("PARLEY_STORAGE_FLUSH_INTERVAL", "2s");
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int ACCOUNTS = 1_000;
    private static final int ATTEMPTS = 5;
    private static final int PAGE_BYTES = 64 << 10;

    /** Every tenth account is large enough for a value file. */
    private static final int LARGE_EVERY = 10;

    /** The rounds take these in turn. */
    enum Harm {
        CHANGED_TABLE(".table"),
        UNREADABLE_TABLE(".table"),
        TRUNCATED_VALUES(".values"),
        ZEROED_INDEX(".table"),
        CHANGED_VALUES(".values"),
        TRUNCATED_TABLE(".table"),
        UNREADABLE_VALUES(".values");

        private final String suffix;

        Harm(String suffix) {
            this.suffix = suffix;
        }
    }

    /** Where the first digit of a balance is stored. */
    private record Place(Path file, int offset) {}

    private Optional<Ballast> ballast = Optional.empty();

    static Soak.Start start(TestBed bed) {
        return new Soak.Start(bed.nodesWithDiskDelays(3, SETTINGS, false), new LiveDamageRound());
    }

    /** The first round alone, which needs no C compiler. */
    static Scenario.Setup changedTable(TestBed bed) {
        return new Scenario.Setup(bed.nodes(3, SETTINGS), context -> {
            context.awaitReady();
            context.perform("add", 10, context.anyMachine());
            new LiveDamageRound().perform(context, 1);
            context.cluster().machines().forEach(context::read);
        });
    }

    @Override
    public String perform(TestContext context, int number) {
        Harm harm = Harm.values()[(number - 1) % Harm.values().length];
        Machine victim = context.anyMachine();
        Ballast written = ballast.orElseGet(() -> Ballast.write(victim));
        ballast = Optional.of(written);
        for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
            if (new Attempt(context, victim, harm, "accounts/" + number + "-" + attempt + "/").run(written)) {
                return describe(harm, victim);
            }
        }
        throw new ClusterException("merges kept replacing the damaged files of " + victim.name());
    }

    private static String describe(Harm harm, Machine victim) {
        return harm.name().toLowerCase(Locale.ROOT).replace('_', ' ') + " on " + victim.name();
    }

    private record Attempt(TestContext context, Machine victim, Harm harm, String prefix) {
        /** @return false if a merge had already copied the file, so that the damage had no effect */
        boolean run(Ballast ballast) {
            Path tables = Path.of(victim.onDisk("pwd").strip(), "tables");
            int account = LARGE_EVERY * context.random().nextInt(ACCOUNTS / LARGE_EVERY)
                    + (harm.suffix.equals(".values") ? 0 : 1);
            Ballast.load(victim, prefix, ACCOUNTS, this::value);
            Place place = Polling.find(() -> find(tables, account), TIMEOUT)
                    .orElseThrow(() -> new ClusterException(victim.name() + " did not flush the accounts"));
            // The node reads from a new table shortly after the manifest names it.
            context.pause(Duration.ofMillis(500), Duration.ofMillis(500));
            context.await(() -> read(account), TIMEOUT, "the account could not be read");
            ballast.evictCache(context.client(victim));

            int setAside = FileDamageRound.setAside(victim);
            context.step(describe(harm, victim), () -> damage(place));
            context.healed();
            read(account);
            // Reads may be served from the cache, and then only a scrub notices the damage.
            context.client(victim).send("POST", "/v1/scrub");
            if (!Polling.await(
                    () -> FileDamageRound.setAside(victim) > setAside || !Files.exists(place.file()), TIMEOUT)) {
                context.reportViolation(
                        "not-repaired",
                        "The tables were not replaced after this fault: " + describe(harm, victim) + ".");
                return true;
            }
            context.await(() -> read(account), TIMEOUT, victim.name() + " did not serve the account again");
            return FileDamageRound.setAside(victim) > setAside;
        }

        private String label(int account) {
            return "the balance of " + prefix + account + " is ";
        }

        private String value(int account) {
            return label(account) + "1000" + ".".repeat(account % LARGE_EVERY == 0 ? 3_000 : 200);
        }

        /** Reports a wrong response, and returns false if the node refused the read. */
        private boolean read(int account) {
            Reply reply = context.client(victim).send("GET", "/v1/kv/" + prefix + account);
            boolean refused = List.of(0, 503, 504).contains(reply.status());
            if (!refused && !reply.text().equals(value(account))) {
                context.reportViolation(
                        "corrupt",
                        victim.name() + " responded with " + reply.status() + " \""
                                + reply.text().replaceAll("\\.+$", "") + "\", although " + label(account) + "1000.");
            }
            return !refused;
        }

        private Optional<Place> find(Path tables, int account) {
            try {
                for (Path file : FileDamageRound.inUse(tables)
                        .filter(each -> each.toString().endsWith(harm.suffix))
                        .toList()) {
                    int offset =
                            Files.readString(file, StandardCharsets.ISO_8859_1).indexOf(label(account));
                    if (offset >= 0) {
                        return Optional.of(
                                new Place(file, offset + label(account).length()));
                    }
                }
                return Optional.empty();
            } catch (IOException mergedMeanwhile) {
                return Optional.empty();
            }
        }

        private void damage(Place place) {
            try (FileChannel file = FileChannel.open(place.file(), StandardOpenOption.WRITE)) {
                switch (harm) {
                    case CHANGED_TABLE, CHANGED_VALUES -> file.write(ByteBuffer.wrap(new byte[] {'9'}), place.offset());
                    case TRUNCATED_TABLE, TRUNCATED_VALUES -> file.truncate(place.offset());
                    case UNREADABLE_TABLE, UNREADABLE_VALUES ->
                        victim.diskDelays().makeUnreadable(place.file());
                    case ZEROED_INDEX -> {
                        // The Bloom filter and the checksums follow the last whole page.
                        int bytes = (int) (file.size() % PAGE_BYTES);
                        file.write(ByteBuffer.allocate(bytes), file.size() - bytes);
                    }
                }
            } catch (NoSuchFileException merged) {
                // The attempt ends without a repair, and is repeated.
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
    }
}
