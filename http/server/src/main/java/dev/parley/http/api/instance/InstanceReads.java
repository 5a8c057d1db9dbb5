package dev.parley.http.api.instance;

import dev.parley.coordination.config.RolloutReaders;
import dev.parley.coordination.config.fleet.Confirmations;
import dev.parley.coordination.config.fleet.InstanceIdentity;
import dev.parley.coordination.config.fleet.InstancePoll;
import dev.parley.coordination.config.fleet.ProgramScope;
import dev.parley.coordination.config.fleet.RolloutExposure;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.rollout.ReasonMask;
import dev.parley.http.api.read.ConfigClients;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.message.Request;
import dev.parley.store.data.MapView;
import dev.parley.store.rollout.ConfigClient;
import dev.parley.store.rollout.Target;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** What the reads of named instances share on one node. Thread-safe. */
public final class InstanceReads {
    private final InstanceRegistry registry;
    private final ExposureCache exposures;
    private final RolloutReaders readers;
    private final ReasonMask mask;
    private final LongSupplier nanos;
    private final ReportThrottle reports = new ReportThrottle();
    private volatile Confirmations confirmations = Confirmations.NONE;

    public InstanceReads(
            InstanceRegistry registry,
            ExposureCache exposures,
            RolloutReaders readers,
            ReasonMask mask,
            LongSupplier nanos) {
        this.registry = registry;
        this.exposures = exposures;
        this.readers = readers;
        this.mask = mask;
        this.nanos = nanos;
    }

    public static boolean rejects(Request request) {
        return request.firstHeader(PollHeaders.VERDICT)
                .filter("rejected"::equalsIgnoreCase)
                .isPresent();
    }

    /** Is called several times a second, so that waiting polls need not read the state themselves. */
    public void observe(MapView view) {
        confirmations = Confirmations.of(view);
    }

    /**
     * Empty if the request names no client.
     *
     * @param applications weakest first, without the shared one
     * @param layers their prefixes, weakest first
     */
    public Optional<InstanceRead> begin(
            ApiRequest request, Params params, List<String> applications, List<String> profiles, List<String> layers) {
        Optional<ConfigClient> client = ConfigClients.client(request, params);
        Optional<String> session = SessionRead.sessionOf(request);
        Optional<InstancePoll> poll = PollHeaders.poll(request);
        if (poll.isPresent()
                && (client.isEmpty() || session.isEmpty() || params.has("revision") || layers.size() >= Integer.SIZE)) {
            throw Problem.header(
                    PollHeaders.VERDICT,
                    PollHeaders.VERDICT
                            + " needs a client name and the header Parley-Session, and cannot be combined with a revision.");
        }
        return client.map(named -> {
            ProgramScope scope = PollHeaders.scope(request);
            Target target = Target.of(applications.isEmpty() ? LayerNames.SHARED : applications.getLast(), profiles);
            return new InstanceRead(
                    this,
                    request,
                    new InstanceIdentity(named, session.orElse(""), target, layers, scope),
                    poll.orElse(null),
                    registry.visit(request.user(), applications, profiles, named, session.isPresent(), scope));
        });
    }

    RolloutExposure exposure(OpenRead read, InstanceIdentity instance) {
        return exposures.of(read, instance);
    }

    ReasonMask mask() {
        return mask;
    }

    RolloutReaders readers() {
        return readers;
    }

    ReportThrottle reports() {
        return reports;
    }

    Confirmations confirmations() {
        return confirmations;
    }

    long nanos() {
        return nanos.getAsLong();
    }
}
