package dev.parley.http.api.config;

import com.google.common.base.Splitter;
import dev.parley.coordination.config.change.ChangeAudit;
import dev.parley.coordination.config.change.ChangeContext;
import dev.parley.coordination.config.change.ChangeRefusal;
import dev.parley.coordination.config.change.Doubt;
import dev.parley.coordination.config.change.DryRun;
import dev.parley.coordination.config.change.Envelope;
import dev.parley.coordination.config.change.RefusedChange;
import dev.parley.coordination.config.change.Requester;
import dev.parley.coordination.config.service.ConfigService;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.Trail;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.Command;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Claimant;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Turns a request into the {@link ChangeContext} with which {@link ConfigService} works. */
public final class ChangeRequests {
    public static final String ALLOW = "allow";

    /** Means {@code allow=would-unseal}. */
    public static final String UNSEAL = "unseal";

    public static final String EMERGENCY = "emergency";
    public static final String DRY_RUN = "dry_run";
    public static final String EFFECT = "effect";

    /** Values are listed only on request, because pipelines print the effect into their logs. */
    public static final String VALUES = "values";

    /** A dry run writes nothing. The paths in the body are checked when the body is read. */
    public static final RouteRights RIGHTS = RouteRights.of((request, none) -> {
        boolean writes =
                request.changes() && !request.someParams(List.of(DRY_RUN)).flag(DRY_RUN);
        return List.of(new Need.Somewhere(writes ? Verb.WRITE : Verb.READ, AccessKind.CONFIG));
    });

    private static final List<String> OVERRIDES = List.of(ALLOW, UNSEAL, EMERGENCY);
    private static final WriteHeaders NO_HEADERS = new WriteHeaders("", "", Optional.empty(), List.of());

    private ChangeRequests() {}

    /** @param content the request's body, by which a repetition is recognized */
    public static ChangeContext context(ApiRequest request, WriteHeaders headers, Bytes content, Duration timeout) {
        Params overrides = request.someParams(OVERRIDES);
        return new ChangeContext(
                new HttpRequester(request),
                request.replica(),
                new HttpEnvelope(request, headers, content),
                new TrailAudit(request.trail()),
                timeout,
                allowed(overrides),
                overrides.text(EMERGENCY));
    }

    private static Set<Doubt> allowed(Params overrides) {
        Set<Doubt> allowed = EnumSet.noneOf(Doubt.class);
        for (String kind :
                Splitter.on(',').omitEmptyStrings().split(overrides.text(ALLOW).orElse(""))) {
            allowed.add(Doubt.named(kind)
                    .orElseThrow(() -> Problem.parameter(
                            ALLOW,
                            "The parameter allow takes these kinds, separated by commas: " + Doubt.list() + ".")));
        }
        if (overrides.flag(UNSEAL)) {
            allowed.add(Doubt.WOULD_UNSEAL);
        }
        return allowed;
    }

    /** The context for a call that submits nothing, and waits for nothing. */
    public static ChangeContext readOnly(ApiRequest request) {
        return readOnly(request, Duration.ZERO);
    }

    /** The context for a call that submits nothing, but reads the newest state. */
    public static ChangeContext readOnly(ApiRequest request, Duration timeout) {
        return new ChangeContext(
                new HttpRequester(request),
                request.replica(),
                new HttpEnvelope(request, NO_HEADERS, Bytes.EMPTY),
                new TrailAudit(request.trail()),
                timeout,
                Set.of(),
                Optional.empty());
    }

    public static boolean isDryRun(Params params) {
        if (params.flag(EFFECT) && !params.flag(DRY_RUN)) {
            throw Problem.parameter(EFFECT, "The parameter effect requires dry_run=true.");
        }
        return params.flag(DRY_RUN);
    }

    /** What the parameters ask a dry run to describe. */
    public static DryRun.Detail detail(Params params) {
        if (!params.flag(EFFECT)) {
            return DryRun.Detail.VALIDITY;
        }
        return params.flag(VALUES) ? DryRun.Detail.VALUES : DryRun.Detail.EFFECT;
    }

    /** Passes a problem through the rules, and {@link ChangeProblems} takes it out again. */
    private static void orDeny(Runnable grant) {
        try {
            grant.run();
        } catch (Problem denial) {
            throw new RefusedChange(new ChangeRefusal.Denied(denial));
        }
    }

    private record HttpRequester(ApiRequest request) implements Requester {
        @Override
        public String user() {
            return request.caller().user();
        }

        @Override
        public Claimant claimant() {
            return request.caller().claimant();
        }

        @Override
        public boolean may(Need need) {
            return request.caller().may(need);
        }

        @Override
        public void require(Need need) {
            orDeny(() -> request.caller().require(need));
        }

        @Override
        public void reserve(long heapBytes) {
            orDeny(() -> request.heap().require(heapBytes));
        }

        @Override
        public void release(long heapBytes) {
            request.heap().release(heapBytes);
        }
    }

    private record HttpEnvelope(ApiRequest request, WriteHeaders headers, Bytes content) implements Envelope {
        @Override
        public boolean bringsBack() {
            return request.headerLines("Parley-Source").contains("stored");
        }

        @Override
        public Submission enclose(Command command, long attempt) {
            return headers.part(command, request, content, attempt);
        }

        @Override
        public Optional<Submission.Idempotency> idempotency(long attempt) {
            return headers.idempotency(request, content, attempt)
                    .map(sent -> new Submission.Idempotency(request.caller().scoped(sent.key()), sent.fingerprint()));
        }

        @Override
        public List<Submission.Fence> fences() {
            return headers.fences();
        }

        @Override
        public Envelope ofStep(int step) {
            Optional<String> key = headers.idempotencyKey().map(sent -> sent + "\nstep " + step);
            return new HttpEnvelope(
                    request, new WriteHeaders(headers.author(), headers.comment(), key, headers.fences()), content);
        }
    }

    private record TrailAudit(Trail trail) implements ChangeAudit {
        @Override
        public void declaredEmergency(String reason) {
            trail.declaredEmergency(reason);
        }

        @Override
        public void rollsBack(List<ConfigChange> changes, long revision) {
            trail.describe(ConfigPhrases.rollback(changes, revision));
        }

        @Override
        public void reseals(String sourceLayer, String targetLayer) {
            trail.describe("reseal secrets of " + sourceLayer + " for " + targetLayer + " in a preview");
        }

        @Override
        public void copiesSecret(String sourceLayer, String targetLayer) {
            trail.describe("reseal a secret of " + sourceLayer + " for " + targetLayer);
        }

        @Override
        public void requireRecord() {
            orDeny(trail::requireRecord);
        }

        @Override
        public void repeats(long revision) {
            trail.reached(revision);
        }

        @Override
        public void committed(boolean usedIncidentPermission) {
            trail.completed();
            if (usedIncidentPermission) {
                trail.usedIncidentPermission();
            }
        }
    }
}
