package dev.parley.http.api.instance;

import dev.parley.coordination.config.fleet.InstanceIdentity;
import dev.parley.coordination.config.fleet.InstancePoll;
import dev.parley.coordination.config.fleet.RolloutExposure;
import dev.parley.coordination.config.fleet.ServedRollouts;
import dev.parley.coordination.config.fleet.Sighting;
import dev.parley.coordination.config.fleet.VersionTag;
import dev.parley.coordination.config.rollout.PollReport;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.message.Answer;
import dev.parley.http.message.Conditions;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.RolloutCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.replica.Replica;
import dev.parley.store.rollout.InstanceReport;
import dev.parley.store.rollout.TrialStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One read of an application's layers by a named client. It records the report that the request carries, serves the values of the roll-outs
 * that the client gets, and records that it got them. A client without a verdict reports with the released requests, and is told its
 * roll-outs instead. One thread at a time evaluates a read.
 */
public final class InstanceRead {
    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(5);

    /** The node's knowledge of due confirmations lags a little, and must not end the very poll that delivers one. */
    private static final long WAIT_NANOS_MIN = Duration.ofMillis(400).toNanos();

    private final InstanceReads node;
    private final ApiRequest request;
    private final InstanceIdentity instance;
    private final @Nullable InstancePoll poll;
    private final @Nullable PollReport pollReport;
    private final InstanceRegistry.Visit visit;
    private final long begunNanos;

    /** The version that the instance has, with a receipt if its report was recorded. */
    private Optional<VersionTag> known;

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
        this.pollReport = poll == null
                ? null
                : new PollReport(
                        poll, instance, node.mask(), need -> request.caller().may(need));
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
        if (pollReport == null || !pollReport.isDue(node.confirmations())) {
            return false;
        }
        // A program that starts or stops is waiting for the response, and a rejection is urgent.
        if (pollReport.poll().isFirst() || pollReport.poll().isFinal()) {
            record(pollReport, timeout, authorize);
        } else {
            node.reports().run(() -> record(pollReport, timeout, authorize));
        }
        return true;
    }

    private void record(PollReport news, Duration timeout, Consumer<OpenRead> authorize) {
        InstancePoll poll = news.poll();
        InstanceReport report;
        List<RolloutCommand.NoteStart> starts;
        // The read is linearizable, or a node that is cut off would swallow the reports that the others wait for.
        try (OpenRead read = new ReadLevel(false, 0, Optional.empty(), timeout).open(request.replica())) {
            authorize.accept(read);
            starts = poll.starts(read.view(), instance);
            report = news.forLog(read, node.exposure(read, instance));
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
        private final ServedRollouts served;
        private final Optional<VersionTag> snapshot;

        private Delivery(OpenRead read) {
            this.read = read;
            this.snapshot = poll == null ? PollHeaders.snapshot(request) : Optional.empty();
            this.exposure = node.exposure(read, instance);
            this.served = new ServedRollouts(read.view(), read.revision(), instance, exposure, poll, snapshot);
        }

        /** The running roll-outs whose values are part of {@link #seen}. */
        public List<Long> rollouts() {
            return served.included();
        }

        /** The configuration as the instance sees it. */
        public OpenRead seen() {
            return read.through(served::seen);
        }

        /**
         * Builds the response, and records what it delivers.
         *
         * @param digest of the layers of {@link #seen}
         * @param body is called unless the client already has these values
         */
        public Answer respond(String digest, List<Integer> layerHashes, Supplier<Answer> body) {
            Answer answer = pollReport == null
                    ? respondWithRollouts(digest, body)
                    : respondToPoll(pollReport, digest, layerHashes, body);
            if (served.isRecorded()) {
                recordDelivery();
            }
            return read.mark(answer);
        }

        private Answer respondToPoll(
                PollReport report, String digest, List<Integer> layerHashes, Supplier<Answer> body) {
            List<Long> rollouts = exposure.delivered();
            Optional<VersionTag> same = known.filter(tag -> tag.names(digest, rollouts));
            visit.admit(report.forNode(read, same.isPresent()));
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
            List<Long> rollouts = served.announced();
            String tag = hasSession ? SessionRead.tag(digest, rollouts) : digest;
            Answer answer = Conditions.isKnown(request, tag) ? Answer.of(304) : body.get();
            if (hasSession) {
                SessionRead.addHeader(answer, rollouts);
            }
            return answer.header("ETag", '"' + tag + '"');
        }

        private void recordDelivery() {
            Map<RolloutExposure.Trial, TrialStatus> notes = served.notes();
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
