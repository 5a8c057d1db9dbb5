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
        long max = CountedLimit.TOKENS.max();
        boolean isOwnShare = false;
        if (startCounting(run)) {
            // A node submits a sign-in as the operator, but on behalf of the person.
            boolean isOperator = submission.user().equals(Submission.OPERATOR);
            var claimant = new Claimant(user, !isPerson && isOperator);
            long held = Holdings.TOKENS.of(run.map(), user);
            boolean isShareUsedUp = CountedLimit.TOKENS.isShareUsedUp(claimant, held);
            boolean hasRootReserve = run.hasShares()
                    && !isShareUsedUp
                    && !isOperator
                    && run.rightsOf(submission.user()).isUnlimited();
            max = hasRootReserve ? MAX_FOR_ROOT : CountedLimit.TOKENS.maxFor(claimant, held);
            isOwnShare = isShareUsedUp && run.formatLevel() >= EntryCodec.LEVEL_OF_SHARES;
        } else if (!isPerson) {
            return Optional.empty(); // AccessChanges applies the single limit of the former levels
        }
        max -= isPerson ? WITHHELD_FROM_PEOPLE : 0;
        return new AccessChanges(run).count(Family.TOKEN) >= max
                ? Optional.of(new Outcome.LimitReached(CountedLimit.TOKENS.text(), max, isOwnShare))
                : Optional.empty();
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
