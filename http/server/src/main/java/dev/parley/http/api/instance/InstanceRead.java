package dev.parley.http.api.instance;

import dev.parley.coordination.config.fleet.InstanceIdentity;
import dev.parley.coordination.config.fleet.InstancePoll;
import dev.parley.coordination.config.fleet.ProgramScope;
import dev.parley.coordination.config.fleet.RolloutExposure;
import dev.parley.coordination.config.fleet.Sighting;
import dev.parley.coordination.config.fleet.VersionTag;
import dev.parley.coordination.config.rollout.OwnLayers;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.message.Answer;
import dev.parley.http.message.Conditions;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.RolloutCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.replica.Replica;
import dev.parley.store.rollout.ClientMap;
import dev.parley.store.rollout.InstanceReport;
import dev.parley.store.rollout.PathTrail;
import dev.parley.store.rollout.TrialStatus;
import dev.parley.store.view.Rollouts;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One read of an application's layers by a named client. It records the report that the request carries, chooses the roll-outs whose values the
 * client gets, and records that it got them. A client without a verdict reports with the released requests, and is told its roll-outs instead.
 * One thread at a time evaluates a read.
 */
public final class InstanceRead {
    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(5);

    /** The node's knowledge of due confirmations lags a little, and must not end the very poll that delivers one. */
    private static final long WAIT_NANOS_MIN = Duration.ofMillis(400).toNanos();

    private final InstanceReads node;
    private final ApiRequest request;
    private final InstanceIdentity instance;
    private final @Nullable InstancePoll poll;
    private final InstanceRegistry.Visit visit;
    private final long begunNanos;

    /** The version that the instance has, with a receipt if its report was recorded. */
    private Optional<VersionTag> known;

    private @Nullable String maskedReason;
    private @Nullable List<String> ownLayers;

    private volatile long reportAge;
    private volatile boolean mustEnd;
    private volatile boolean hasLostReport;

    InstanceRead(
            InstanceReads node,
            ApiRequest request,
            InstanceIdentity instance,
            @Nullable InstancePoll poll,
            InstanceRegistry.Visit visit) {
        this.node = node;
        this.request = request;
        this.instance = instance;
        this.poll = poll;
        this.visit = visit;
        this.begunNanos = node.nanos();
        this.known = poll == null ? Optional.empty() : poll.received();
        this.mustEnd = poll != null && poll.verdict() == InstancePoll.Verdict.LEAVING;
    }

    /**
     * Records the news in the request, if it has any.
     *
     * @param authorize throws if the caller may not read the layers
     * @return whether the node has proven that its state is current
     */
    public boolean report(Duration timeout, Consumer<OpenRead> authorize) {
        if (poll == null
                || !(poll.mayHaveNews()
                        || (poll.isFirst() && node.confirmations().mayPickAtStart()))) {
            return false;
        }
        // A program that starts or stops is waiting for the response, and a rejection is urgent.
        if (poll.isFirst() || poll.isFinal()) {
            record(poll, timeout, authorize);
        } else {
            node.reports().run(() -> record(poll, timeout, authorize));
        }
        return true;
    }

    private void record(InstancePoll poll, Duration timeout, Consumer<OpenRead> authorize) {
        InstanceReport report;
        List<RolloutCommand.NoteStart> starts;
        // The read is linearizable, or a node that is cut off would swallow the reports that the others wait for.
        try (OpenRead read = new ReadLevel(false, 0, Optional.empty(), timeout).open(request.replica())) {
            authorize.accept(read);
            starts = poll.starts(read.view(), instance);
            report = poll.withReason(maskedReason(poll, read))
                    .report(read.view(), instance, node.exposure(read, instance), layer -> request.caller()
                            .may(Need.of(Verb.READ, AccessKind.CONFIG, KeyRange.prefix(Bytes.utf8(layer)))))
                    .withOwnLayers(ownLayers(poll, read));
        }
        // If this fails, the instance starts with the stable values, and the roll-out keeps waiting.
        starts.forEach(start -> request.replica().submit(Submission.of(start), REPORT_TIMEOUT));
        reportAge = report.age();
        if (!report.isEmpty()) {
            var command = new RolloutCommand.ReportInstance(report);
            Replica.Result result = request.replica().submit(Submission.of(command), REPORT_TIMEOUT);
            if (poll.isFinal()) {
                Outcomes.answer(result, Outcomes.Asked.of(command)); // throws if it failed
            }
            // A cluster that takes no writes must still serve its configuration. The next poll repeats the report.
            hasLostReport = !(result instanceof Replica.Result.Decided(Outcome.Acknowledged done, long revision));
        }
        if (!hasLostReport) {
            known = poll.receipt();
        }
    }

    private String maskedReason(InstancePoll report, OpenRead read) {
        if (report.reason().isEmpty()) {
            return "";
        }
        if (maskedReason == null) {
            List<Long> revisions = Stream.concat(report.received().stream(), report.running().stream())
                    .map(VersionTag::revision)
                    .toList();
            maskedReason =
                    node.mask().apply(report.reason(), request.caller()::may, read, instance.layers(), revisions);
        }
        return maskedReason;
    }

    private List<String> ownLayers(InstancePoll report, OpenRead read) {
        if (ownLayers == null) {
            ownLayers = report.reason().isEmpty()
                    ? List.of()
                    : OwnLayers.among(request.caller()::may, read, instance.layers());
        }
        return ownLayers;
    }

    /** Whether a waiting poll must end although nothing has changed. Any thread; once true, it stays true. */
    public boolean mustEnd() {
        if (!mustEnd
                && poll != null
                && (hasLostReport
                        || poll.received()
                                .filter(tag -> !tag.rollouts().isEmpty())
                                .isPresent())) {
            mustEnd = node.nanos() - begunNanos >= WAIT_NANOS_MIN
                    && (hasLostReport || node.confirmations().isDue(poll, instance.session(), reportAge));
        }
        return mustEnd;
    }

    public void end() {
        visit.end();
    }

    /** @param read of the state as a client without a name sees it */
    public Delivery deliver(OpenRead read) {
        return new Delivery(read);
    }

    /** What the instance gets at one revision. */
    public final class Delivery {
        private final OpenRead read;
        private final RolloutExposure exposure;
        private final Set<Long> withheld;
        private final Optional<VersionTag> snapshot;

        private Delivery(OpenRead read) {
            this.read = read;
            this.snapshot = poll == null ? PollHeaders.snapshot(request) : Optional.empty();
            this.exposure = node.exposure(read, instance);
            this.withheld = Set.copyOf(withheld());
        }

        /** The running roll-outs whose values are part of {@link #seen}. */
        public List<Long> rollouts() {
            return exposure.ids(trial -> !withheld.contains(trial.rollout()));
        }

        /** The configuration as the instance sees it. */
        public OpenRead seen() {
            return read.through(
                    entries -> new ClientMap(entries, instance.client(), ClientMap.Reader.NOBODY, withheld));
        }

        private List<Long> withheld() {
            if (snapshot.isPresent()) {
                // The roll-outs may have ended since, so they are looked up at the revision of the read.
                return instance.layers().stream()
                        .flatMap(layer ->
                                Rollouts.passages(read.view(), KeyRange.prefix(Bytes.utf8(layer)), read.revision())
                                        .stream())
                        .map(PathTrail.Passage::rollout)
                        .filter(id -> !snapshot.get().rollouts().contains(id))
                        .toList();
            }
            if (poll != null) {
                return exposure.withheld();
            }
            // A session of version 1.0 reverts a rejected value itself, but a program that reads under its name cannot.
            return instance.session().isEmpty() ? exposure.ids(RolloutExposure.Trial::isRejected) : List.of();
        }

        /**
         * Builds the response, and records what it delivers.
         *
         * @param digest of the layers of {@link #seen}
         * @param body is called unless the client already has these values
         */
        public Answer respond(String digest, List<Integer> layerHashes, Supplier<Answer> body) {
            Answer answer =
                    poll == null ? respondWithRollouts(digest, body) : respondToPoll(poll, digest, layerHashes, body);
            boolean isLeaving = poll != null && poll.verdict() == InstancePoll.Verdict.LEAVING;
            if (snapshot.isEmpty() && !isLeaving) {
                recordDelivery();
            }
            return read.mark(answer);
        }

        private Answer respondToPoll(
                InstancePoll report, String digest, List<Integer> layerHashes, Supplier<Answer> body) {
            List<Long> rollouts = exposure.delivered();
            Optional<VersionTag> same = known.filter(tag -> tag.names(digest, rollouts));
            visit.admit(new Sighting.Report(
                    report.standing(same.isPresent()),
                    maskedReason(report, read),
                    read.revision(),
                    ownLayers(report, read)));
            VersionTag tag =
                    same.orElseGet(() -> VersionTag.after(known, digest, rollouts, read.revision(), layerHashes));
            return (same.isPresent() ? Answer.of(304) : body.get())
                    .header("ETag", '"' + tag.text() + '"')
                    .header(PollHeaders.STABLE, Boolean.toString(rollouts.isEmpty()));
        }

        private Answer respondWithRollouts(String digest, Supplier<Answer> body) {
            if (snapshot.isEmpty()) {
                visit.admit(Sighting.Report.NONE);
            }
            boolean hasSession = !instance.session().isEmpty();
            List<Long> rollouts = exposure.ids(trial -> trial.reach() != ProgramScope.Reach.NONE);
            String tag = hasSession ? SessionRead.tag(digest, rollouts) : digest;
            Answer answer = Conditions.isKnown(request, tag) ? Answer.of(304) : body.get();
            if (hasSession) {
                SessionRead.addHeader(answer, rollouts);
            }
            return answer.header("ETag", '"' + tag + '"');
        }

        private void recordDelivery() {
            Map<RolloutExposure.Trial, TrialStatus> notes =
                    exposure.notes(instance, poll == null ? TrialStatus.OFFERED : TrialStatus.TRYING);
            // The poll of an instance that has just stopped may still be waiting, and nobody would report for it.
            if (notes.isEmpty() || (!instance.session().isEmpty() && request.isClientGone())) {
                return;
            }
            notes.forEach((trial, status) -> node.readers()
                    .note(
                            trial.rollout(),
                            instance.client(),
                            instance.session(),
                            trial.since(),
                            instance.target().name(),
                            instance.scope().part(),
                            status));
        }
    }
}
