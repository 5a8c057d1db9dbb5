package dev.parley.http.api.access;

import dev.parley.http.api.cluster.peer.Signer;
import dev.parley.http.message.LimitProblems;
import dev.parley.http.message.Numbers;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.data.Claimant;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.HolderAccount;
import dev.parley.store.data.Holding;
import dev.parley.store.data.MemoryBudget;
import dev.parley.store.data.Reserve;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * What a page puts into an address instead of its token, because a browser sends no header with a WebSocket or an EventSource: {@code
 * <credential>.<expires>.<random>.<signature>}. Every node of the cluster can check it. Each takes it once, and only for half a minute, so
 * whoever finds it in a log has nothing. Any thread.
 */
final class Tickets {
    static final Duration VALID_FOR = Duration.ofSeconds(30);

    /** What a used ticket takes in {@link #used}. */
    private static final int USED_BYTES = 96;

    /** That were used within {@link #VALID_FOR}. When there are more, no others are taken: a used one must not be forgotten. */
    static final int USED_MAX = (int) (MemoryBudget.USED_TICKETS.bytes() / USED_BYTES);

    private static final Reserve RESERVE = Reserve.within(CountedLimit.USED_TICKETS, USED_MAX);

    private static final int RANDOM_BYTES = 12;
    private static final String SIGNED_AS = "ticket.";

    /** @param id the first 64 random bits, so that a long credential takes no more memory than a short one */
    private record Used(long expires, long id, String user) {}

    /** Ordered by expiry, so that a ticket from a clock that was ahead does not keep later ones from being forgotten. */
    private final NavigableSet<Used> used =
            new TreeSet<>(Comparator.comparingLong(Used::expires).thenComparingLong(Used::id));

    private final HolderAccount holders = new HolderAccount();
    private final RandomGenerator random;
    private final LongSupplier epochMillis;
    private final Signer signer;

    /** @param random that nobody can guess */
    Tickets(RandomGenerator random, LongSupplier epochMillis, Signer signer) {
        this.random = random;
        this.epochMillis = epochMillis;
        this.signer = signer;
    }

    /** @param credential what the ticket stands for; no secret */
    String make(String credential) {
        byte[] bytes = new byte[RANDOM_BYTES];
        random.nextBytes(bytes);
        String content =
                Base64.getUrlEncoder().withoutPadding().encodeToString(credential.getBytes(StandardCharsets.UTF_8))
                        + "." + (epochMillis.getAsLong() + VALID_FOR.toMillis()) + "."
                        + HexFormat.of().formatHex(bytes);
        return content + "." + signer.sign(SIGNED_AS + content);
    }

    /**
     * What a ticket stands for, the first time that it is shown here.
     *
     * @param claimantOf finds the user of a credential
     * @throws Problem if there is no room to remember the ticket, which then stays unused
     */
    Optional<String> redeem(String text, Function<String, Claimant> claimantOf) {
        int end = text.lastIndexOf('.');
        if (end < 0 || !signer.hasSigned(SIGNED_AS + text.substring(0, end), text.substring(end + 1))) {
            return Optional.empty();
        }
        String content = text.substring(0, end);
        String[] parts = content.split("\\.", -1);
        long expires = Numbers.parse(parts[1]).orElse(0L);
        if (expires <= epochMillis.getAsLong()) {
            return Optional.empty();
        }
        String credential = new String(Base64.getUrlDecoder().decode(parts[0]), StandardCharsets.UTF_8);
        long id = HexFormat.fromHexDigitsToLong(parts[2], 0, 16);
        return isFirst(id, expires, claimantOf.apply(credential)) ? Optional.of(credential) : Optional.empty();
    }

    private synchronized boolean isFirst(long id, long expires, Claimant claimant) {
        forgetExpired();
        // All tickets of a user share one copy of the name, so that a long name takes no more memory than a short one.
        var ticket = new Used(expires, id, claimant.user().intern());
        if (used.contains(ticket)) {
            return false;
        }
        holders.tryAdd(RESERVE, claimant, 1).ifPresent(shortage -> {
            throw LimitProblems.of(ProblemType.UNAUTHENTICATED, shortage).withHeader("WWW-Authenticate", "Bearer");
        });
        return used.add(ticket);
    }

    private void forgetExpired() {
        long now = epochMillis.getAsLong();
        while (!used.isEmpty() && used.first().expires() <= now) {
            holders.add(used.removeFirst().user(), -1);
        }
    }

    synchronized int usedCount() {
        forgetExpired();
        return used.size();
    }

    List<Holding> largestHolders() {
        return holders.largestUsers();
    }
}
