package dev.parley.http.api.instance;

import com.google.common.base.Splitter;
import dev.parley.coordination.config.fleet.InstancePoll;
import dev.parley.coordination.config.fleet.ProgramScope;
import dev.parley.coordination.config.fleet.RestartNames;
import dev.parley.coordination.config.fleet.VersionTag;
import dev.parley.http.message.Percent;
import dev.parley.http.message.Problem;
import dev.parley.http.message.Request;
import dev.parley.store.data.Texts;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the headers in which an instance reports with its poll. */
public final class PollHeaders {
    static final String VERDICT = "Parley-Verdict";
    static final String STABLE = "Parley-Stable";

    private static final String RUNNING = "Parley-Running";
    private static final String REASON = "Parley-Reason";
    private static final String OVERRIDES = "Parley-Overrides";
    private static final String USES = "Parley-Uses";
    private static final String ENDING = "Parley-Ending";
    private static final String PARENT = "Parley-Parent";
    private static final String RESTART = "Parley-Restart";
    private static final String SNAPSHOT = "Parley-Snapshot";
    private static final int OVERRIDES_MAX = 256;
    private static final int TEXT_CHARS_MAX = 1_000;

    private PollHeaders() {}

    /** Empty if the request has no verdict. A version that this node cannot parse counts as none, so the instance gets its values anew. */
    static Optional<InstancePoll> poll(Request request) {
        return request.header(VERDICT).map(PollHeaders::verdict).map(verdict -> poll(request, verdict));
    }

    private static InstancePoll poll(Request request, InstancePoll.Verdict verdict) {
        boolean isTrying = verdict == InstancePoll.Verdict.TRYING;
        RestartNames restart =
                isTrying || verdict == InstancePoll.Verdict.HEALTHY ? restart(request) : RestartNames.NONE;
        String reason = isTrying || verdict == InstancePoll.Verdict.REJECTED ? text(request, REASON) : "";
        return new InstancePoll(
                verdict,
                request.firstHeader("If-None-Match").flatMap(VersionTag::parse),
                request.header(RUNNING).flatMap(VersionTag::parse),
                restart.isEmpty() ? reason : restart.reason(),
                parent(request),
                verdict == InstancePoll.Verdict.LEAVING && endsOrderly(request),
                restart);
    }

    private static RestartNames restart(Request request) {
        if (!request.hasHeader(RESTART)) {
            return RestartNames.NONE;
        }
        String names = text(request, RESTART);
        return new RestartNames(
                Splitter.on(',').trimResults().omitEmptyStrings().splitToList(names), names.length() < TEXT_CHARS_MAX);
    }

    /** Any other word counts as an unknown ending, because a refusal would lose the last report of a process. */
    public static boolean endsOrderly(Request request) {
        return request.firstHeader(ENDING)
                .filter(ending -> ending.strip().equalsIgnoreCase("orderly"))
                .isPresent();
    }

    private static String parent(Request request) {
        return request.header(PARENT)
                .map(parent -> SessionRead.requireSession(parent, why -> Problem.header(PARENT, PARENT + why)))
                .orElse("");
    }

    private static InstancePoll.Verdict verdict(String text) {
        return Stream.of(InstancePoll.Verdict.values())
                .filter(verdict -> verdict.name().equalsIgnoreCase(text.strip()))
                .findFirst()
                .orElseThrow(() -> Problem.header(VERDICT, VERDICT + " must be trying, healthy, rejected or leaving."));
    }

    static Optional<VersionTag> snapshot(Request request) {
        return request.header(SNAPSHOT).flatMap(VersionTag::parse);
    }

    static ProgramScope scope(Request request) {
        if (!request.hasHeader(OVERRIDES) && !request.hasHeader(USES)) {
            return ProgramScope.ALL;
        }
        List<String> overrides = Splitter.on(',')
                .trimResults()
                .omitEmptyStrings()
                .splitToList(String.join(",", request.headerLines(OVERRIDES)));
        if (overrides.size() > OVERRIDES_MAX) {
            throw Problem.header(OVERRIDES, OVERRIDES + " must list at most " + OVERRIDES_MAX + " variables.");
        }
        return new ProgramScope(overrides, text(request, USES));
    }

    /** Cuts an overlong text short, because refusing it would lose the rejection that it explains. */
    private static String text(Request request, String header) {
        byte[] decoded = Percent.ofPath(request.header(header).orElse(""))
                .orElseThrow(() -> Problem.header(header, header + " must be percent-encoded UTF-8."));
        return Texts.shortened(new String(decoded, StandardCharsets.UTF_8), TEXT_CHARS_MAX);
    }
}
