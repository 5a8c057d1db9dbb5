package dev.parley.store.config;

import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.Command;
import dev.parley.store.command.ConfigCommand.ProposeChecked;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.ProtectionPolicy;
import dev.parley.store.command.ReviewedChange;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.LayerPath;
import dev.parley.store.data.Limits;
import dev.parley.store.data.MapView;
import dev.parley.store.view.Access;
import dev.parley.store.view.ApplicationSchemas;
import dev.parley.store.view.ConfigSchemas;
import dev.parley.store.view.Review;
import dev.parley.store.view.ReviewNeeds;
import dev.parley.store.view.Reviews;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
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
    private final ReviewedChange change;
    private final List<Key> paths;
    private final List<ProtectionPolicy> policies;
    private final Map<String, Boolean> mayWriteByUser = new HashMap<>();

    public ReviewCheck(MapView view, long revision, Review review) {
        this.view = view;
        this.revision = revision;
        this.review = review;
        this.change = Reviews.change(view, revision, review);
        this.paths = change.paths();
        List<ProtectionPolicy> required = Stream.concat(
                        ProtectionCheck.ofPaths(view, revision, paths).policies().stream(),
                        change.schemas().isEmpty() ? Stream.empty() : schemaProtections().policies().stream())
                .filter(policy -> policy.approvals() > 0)
                .toList();
        this.policies = required.isEmpty() ? List.of(ONE_APPROVAL) : required;
    }

    public Review review() {
        return review;
    }

    public ReviewedChange change() {
        return change;
    }

    public List<Key> paths() {
        return paths;
    }

    private ProtectionCheck schemaProtections() {
        return ProtectionCheck.ofSchemas(view, revision, change.schemaPrefixes());
    }

    /** Why the change can no longer be made as it was requested. Whether its effect has changed is for the node to find out. */
    public Optional<Outcome.ReviewOutdated> outdated() {
        if (change.entries().filter(this::isConditionBroken).isPresent()) {
            return Optional.of(new Outcome.ReviewOutdated(review.id(), false));
        }
        var author = new ReviewNeeds(view, revision, review.author());
        return author.toOpen(change).stream().allMatch(author.permissions())
                ? Optional.empty()
                : Optional.of(new Outcome.ReviewOutdated(review.id(), true));
    }

    private boolean isConditionBroken(ProposeChecked entries) {
        if (change.effect().isPresent()) {
            return !entries.precondition().equals(Command.Precondition.NONE)
                    && isWrittenAfter(review.id(), paths.stream().map(KeyRange::single));
        }
        return isWrittenAfter(review.id(), paths.stream().map(ReviewCheck::layerOrPath))
                || entries.unchanged()
                        .flatMap(condition -> UnchangedCheck.refusal(view, revision, condition))
                        .isPresent();
    }

    private boolean isWrittenAfter(long since, Stream<KeyRange> ranges) {
        return UnchangedCheck.refusal(view, revision, ranges.distinct().toList(), since)
                .isPresent();
    }

    /** Whether something on which the effect depends has changed since a node computed it at a revision. */
    public boolean isEffectOvertaken(long checkedRevision) {
        List<KeyRange> outsideLayers = paths.stream()
                .filter(path -> ApplicationSchemas.applicationOf(path).isEmpty())
                .map(KeyRange::single)
                .toList();
        return ApplicationSchemas.haveReadersChanged(view, change.changes(), checkedRevision)
                || (!change.schemas().isEmpty() && ConfigSchemas.revision(view) > checkedRevision)
                || (!outsideLayers.isEmpty() && isWrittenAfter(checkedRevision, outsideLayers.stream()));
    }

    /** Asks the node to check again, if its check of the effect and of the values under new schemas no longer says anything. */
    public Optional<Outcome> checkRefusal(long checkedRevision) {
        boolean isOvertaken = change.effect().isPresent()
                && (isEffectOvertaken(checkedRevision)
                        || change.schemas().stream()
                                .filter(schema -> schema.json().isPresent())
                                .anyMatch(schema ->
                                        NewerValues.underSchema(view, revision, schema.prefix(), checkedRevision)));
        return isOvertaken ? Optional.of(ApplicationSchemas.CHECK_OUTDATED) : Optional.empty();
    }

    /** Why a freeze keeps the schemas from being changed. */
    public Optional<Outcome> schemaFreezeRefusal() {
        return schemaProtections().freezeRefusal();
    }

    private static KeyRange layerOrPath(Key path) {
        return LayerPath.split(path)
                .map(parts -> KeyRange.prefix(Bytes.utf8(parts.layer())))
                .orElseGet(() -> KeyRange.single(path));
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
                : outdated()
                        .map(Outcome.class::cast)
                        .or(this::schemaFreezeRefusal)
                        .or(() -> review.isSubmitted(view) ? checkRefusal(review.proposal()) : Optional.empty());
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
        Predicate<Need> may = new ReviewNeeds(view, revision, user).permissions();
        return ReviewNeeds.toAccess(change, verb, may).stream().allMatch(may);
    }
}
