package dev.parley.store.config;

import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Rights;
import dev.parley.store.access.Verb;
import dev.parley.store.command.ConfigCommand.ProposeChecked;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.ProtectionPolicy;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Limits;
import dev.parley.store.data.MapView;
import dev.parley.store.view.Access;
import dev.parley.store.view.CommandNeeds;
import dev.parley.store.view.Review;
import dev.parley.store.view.Reviews;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Evaluates a review against the protections, users and configuration at one revision. An approval counts only while its user could give it
 * again. An instance serves one decision on one thread.
 */
public final class ReviewCheck {
    /** Applies to a voluntary review, for which no protection requires approvals. */
    private static final ProtectionPolicy ONE_APPROVAL = new ProtectionPolicy(1, List.of(), List.of(), Duration.ZERO);

    private final MapView view;
    private final long revision;
    private final Review review;
    private final ProposeChecked change;
    private final List<Key> paths;
    private final List<ProtectionPolicy> policies;
    private final Map<String, Boolean> mayWriteByUser = new HashMap<>();

    public ReviewCheck(MapView view, long revision, Review review) {
        this.view = view;
        this.revision = revision;
        this.review = review;
        this.change = Reviews.change(view, revision, review);
        this.paths = change.proposal().paths();
        List<ProtectionPolicy> required = ProtectionCheck.ofPaths(view, revision, paths).policies().stream()
                .filter(policy -> policy.approvals() > 0)
                .toList();
        this.policies = required.isEmpty() ? List.of(ONE_APPROVAL) : required;
    }

    public Review review() {
        return review;
    }

    public ProposeChecked change() {
        return change;
    }

    public List<Key> paths() {
        return paths;
    }

    /** Why the change can no longer be made as it was requested; empty if it can. */
    public Optional<Outcome.ReviewOutdated> outdated() {
        List<KeyRange> layers =
                paths.stream().map(ReviewCheck::layerOrPath).distinct().toList();
        if (UnchangedCheck.refusal(view, revision, layers, review.id())
                .or(() -> change.unchanged().flatMap(condition -> UnchangedCheck.refusal(view, revision, condition)))
                .isPresent()) {
            return Optional.of(new Outcome.ReviewOutdated(review.id(), false));
        }
        List<Need> needs = new CommandNeeds(view, revision, review.author()).of(change);
        return has(review.author(), needs.stream())
                ? Optional.empty()
                : Optional.of(new Outcome.ReviewOutdated(review.id(), true));
    }

    private static KeyRange layerOrPath(Key path) {
        String[] segments = path.toString().split("/", 3);
        return segments.length < 3
                ? KeyRange.single(path)
                : KeyRange.prefix(Bytes.utf8(segments[0] + "/" + segments[1] + "/"));
    }

    /** The recorded approvers whose approvals still count. */
    public List<String> approvers() {
        return review.approvers().stream()
                .filter(user -> qualifies(user, policies))
                .toList();
    }

    /** The smallest number of approvals that is needed in addition to those of these users. */
    public int missingApprovals(List<String> users) {
        return policies.stream()
                .mapToInt(policy -> missingApprovals(policy, users))
                .max()
                .orElseThrow();
    }

    private int missingApprovals(ProtectionPolicy policy, List<String> users) {
        long given =
                users.stream().filter(user -> qualifies(user, List.of(policy))).count();
        return (int) Math.max(0, policy.approvals() - given);
    }

    /** If a relaxed protection leaves no approval missing, any approver can submit the change by approving. */
    private List<ProtectionPolicy> awaitedPolicies() {
        List<ProtectionPolicy> unsatisfied = policies.stream()
                .filter(policy -> missingApprovals(policy, review.approvers()) > 0)
                .toList();
        return unsatisfied.isEmpty() ? policies : unsatisfied;
    }

    /** The roles from which approvals are missing. */
    public List<String> awaitedRoles() {
        return awaitedPolicies().stream()
                .flatMap(policy -> policy.approverRoles().stream())
                .distinct()
                .limit(Limits.LABELS_MAX)
                .toList();
    }

    /** Why the user cannot approve now. Repeating an approval is allowed. */
    public Optional<Outcome> approvalRefusal(String user) {
        if (!review.awaitsDecision(view)) {
            return Optional.of(new Outcome.ReviewClosed(review.id()));
        }
        if (!isEnforced()) {
            return Optional.of(new Outcome.NotEnforced());
        }
        if (!qualifies(user, awaitedPolicies()) && !approvers().contains(user)) {
            return Optional.of(new Outcome.NotAnApprover(user.equals(review.author()), awaitedRoles()));
        }
        return outdated().map(Outcome.class::cast);
    }

    public Optional<Outcome> rejectionRefusal(String user) {
        if (!review.awaitsDecision(view)) {
            return Optional.of(new Outcome.ReviewClosed(review.id()));
        }
        return !isEnforced() || user.equals(review.author()) || qualifies(user, policies) || may(user, Verb.MANAGE)
                ? Optional.empty()
                : Optional.of(new Outcome.NotAnApprover(false, awaitedRoles()));
    }

    /** Layers, users and protections can all change while the members vote. */
    Optional<Outcome> commitRefusal(List<String> users) {
        return missingApprovals(users) > 0
                ? Optional.of(new Outcome.Superseded("The approvers' roles or the protections changed during the vote"))
                : outdated().map(Outcome.class::cast);
    }

    private boolean isEnforced() {
        return Access.state(view).mode() == Access.Mode.ENFORCE;
    }

    /** The holder of the cluster's secret is not a stored user, and so never qualifies. */
    private boolean qualifies(String name, List<ProtectionPolicy> anyOf) {
        return !name.equals(review.author())
                && Access.user(view, name, revision)
                        .filter(user -> anyOf.stream().anyMatch(policy -> policy.acceptsApprover(user.roles())))
                        .isPresent()
                && mayWriteByUser.computeIfAbsent(name, user -> may(user, Verb.WRITE));
    }

    private boolean may(String user, Verb verb) {
        return has(user, paths.stream().map(path -> Need.of(verb, AccessKind.CONFIG, path)));
    }

    private boolean has(String user, Stream<Need> needs) {
        Rights rights = Access.rights(view, user, revision);
        return needs.allMatch(need -> rights.missing(need).isEmpty());
    }
}
