package dev.parley.store.state;

import dev.parley.store.access.UserBinding;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Claimant;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.view.Access;
import dev.parley.store.view.Access.Family;
import dev.parley.store.view.Holdings;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;

/**
 * Decides whether a user gets another token. The cluster's number of tokens is bounded, but the bound depends on who asks, so that nobody
 * can lock the others out: it is lowest for a user who has many tokens, lower for people than for other users, higher for the role root,
 * and highest for a request with the cluster secret. The reserves lie above {@link CountedLimit#TOKENS}, so they also exist in
 * a cluster that was full before level 14.
 */
final class TokenLimits {
    private static final int WITHHELD_FROM_PEOPLE = CountedLimit.TOKENS.max() / 10;

    /** Below the ceiling, so that a program with the role root cannot lock out the cluster secret. */
    private static final int MAX_FOR_ROOT = CountedLimit.TOKENS.max() + CountedLimit.TOKENS.max() / 4;

    private TokenLimits() {}

    static Optional<Outcome> refusal(BatchContext run, Submission submission, String user, UserBinding binding) {
        boolean isPerson = binding instanceof UserBinding.Person;
        boolean isCounted = startCounting(run);
        if (!isCounted && !isPerson) {
            return Optional.empty(); // AccessChanges applies the single limit of the former levels
        }
        // A node submits a sign-in as the operator, but on behalf of the person.
        boolean isOperator = submission.user().equals(Submission.OPERATOR);
        Claimant claimant = isCounted ? new Claimant(user, !isPerson && isOperator) : Claimant.ANONYMOUS;
        boolean isByRoot = run.hasShares()
                && !isOperator
                && run.rightsOf(submission.user()).isUnlimited();
        LongUnaryOperator maxFor = held -> (isByRoot && held < CountedLimit.TOKENS.share()
                        ? MAX_FOR_ROOT
                        : CountedLimit.TOKENS.maxFor(claimant, held))
                - (isPerson ? WITHHELD_FROM_PEOPLE : 0);
        long max = maxFor.applyAsLong(Holdings.TOKENS.of(run.map(), user));
        long total = new AccessChanges(run).count(Family.TOKEN);
        if (total < max) {
            return Optional.empty();
        }
        boolean isOwnShare = run.formatLevel() >= EntryCodec.LEVEL_OF_SHARES && total < maxFor.applyAsLong(0);
        return Optional.of(new Outcome.LimitReached(CountedLimit.TOKENS.text(), max, isOwnShare));
    }

    /** Records that a token is about to be created, replaced or deleted. An empty user stands for no token. */
    static void transfer(BatchContext run, String id, String toUser) {
        if (startCounting(run)) {
            Access.token(run.map(), id, run.revision())
                    .ifPresent(former -> Holdings.TOKENS.add(run.map(), former.user(), -1));
            if (!toUser.isEmpty()) {
                Holdings.TOKENS.add(run.map(), toUser, 1);
            }
        }
    }

    /**
     * Counts the existing tokens on first use. The batch that raises the level cannot do that, because a node of the former version may
     * still apply it.
     *
     * @return false below the level at which tokens are counted
     */
    private static boolean startCounting(BatchContext run) {
        if (run.formatLevel() < EntryCodec.LEVEL_OF_INTEGRATIONS) {
            return false;
        }
        if (run.map().cell(SystemKeys.TOKENS_COUNTED).isEmpty()) {
            Map<String, Long> counts = new TreeMap<>();
            Access.visitTokens(run.unkept(), run.revision(), token -> counts.merge(token.user(), 1L, Long::sum));
            counts.forEach((user, count) -> Holdings.TOKENS.add(run.map(), user, count));
            run.map().putCell(SystemKeys.TOKENS_COUNTED, Bytes.EMPTY);
        }
        return true;
    }
}
