package dev.parley.consistency.workload;

import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/** One roll-out with a single short stage, for an application of its own, in which the suite plays the instances. */
final class CanaryTrial {
    private static final Map<String, String> JSON = Map.of("Content-Type", "application/json");
    private static final Duration STAGE = Duration.ofSeconds(3);
    private static final Duration INTERVAL = Duration.ofMillis(300);

    /** Long enough for the cluster to end the stage, if it is going to. */
    private static final Duration PAST_THE_STAGE = STAGE.plusSeconds(2);

    /** The cluster waits 15 seconds before it decides about a silent instance. */
    private static final Duration PAST_THE_SILENCE = STAGE.plusSeconds(18);

    private static final String CANARY = "canary,zone=a";

    enum Script {
        /** The canary is healthy at first, fails its checks when the stage's time is over, and then rejects the value. */
        FAILS_LATE,
        /** The canary is healthy at first, and then never reports again. */
        VANISHES,
        /** The stage has no instance, and a client outside it reports that it has applied the stage's revision. */
        OUTSIDER_APPLIES,
        /** The canary stays healthy, and a client outside the stage rejects the stage's revision. */
        OUTSIDER_REJECTS;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    private final NodeClient node;
    private final String application;
    private final String path;
    private final long begunNanos = System.nanoTime();
    private String id = "";
    private String state = "running";

    private CanaryTrial(NodeClient node, String application) {
        this.node = node;
        this.application = application;
        this.path = application + "/_base/value";
    }

    /** The operation returns the last state of the roll-out, and says in {@code played} whether the decisive report arrived as scripted. */
    static Call call(Script script, String application) {
        return new Call("trial", application, Json.of(script.toString()), node -> new CanaryTrial(node, application)
                .run(script));
    }

    private Completion run(Script script) {
        String plan = """
                {"changes":[{"path":"%s","value":1}],"stages":[{"labels":"zone=a","for":"%ss"}]}
                """.formatted(path, STAGE.toSeconds());
        Reply started = node.send("POST", "/v1/config-rollouts?timeout=2s", JSON, plan);
        if (!started.success()) {
            return Completion.ofWrite(started, Json.NULL);
        }
        id = started.member("id").plainText();
        boolean played =
                switch (script) {
                    case FAILS_LATE -> failLate();
                    case VANISHES -> reportHealthyEarly() && observe(PAST_THE_SILENCE, () -> {});
                    case OUTSIDER_APPLIES -> reportAsOutsider("applied") && observe(PAST_THE_SILENCE, () -> {});
                    case OUTSIDER_REJECTS ->
                        reportHealthyEarly()
                                && reportAsOutsider("rejected")
                                && observe(PAST_THE_STAGE, () -> report("healthy"));
                };
        node.send("POST", "/v1/config-rollouts/" + id + ":abort", JSON, "{}");
        return Completion.ok(Json.of(state)).with("played", Json.of(played));
    }

    private boolean failLate() {
        if (!reportHealthyEarly()) {
            return false;
        }
        observe(PAST_THE_STAGE, () -> report("trying"));
        return report("rejected") && read().success();
    }

    /** A report that a fault has delayed beyond the stage's time is fresh evidence, on which the roll-out may rightly finish. The
     * cluster's clock decides this, because faults can shift it. */
    private boolean reportHealthyEarly() {
        Map<String, String> instance = Map.of("Parley-Client", CANARY, "Parley-Session", application);
        return node.send("GET", "/v1/config-apps/" + application + "?as=layers", instance, "")
                        .success()
                && report("healthy")
                && read().member("stage_left").asText().matches("[1-9].*");
    }

    private boolean report(String status) {
        String report = """
                {"rollout":%s,"client":"%s","session":"%s","status":"%s"}
                """.formatted(id, CANARY, application, status);
        return node.send("POST", "/v1/config-trials", JSON, report).success();
    }

    /** In a quiet store, the revision of the stage is the one that every client sees in the header {@code Parley-Revision}. */
    private boolean reportAsOutsider(String status) {
        List<Json> stages = read().member("stages").items();
        if (stages.isEmpty()) {
            return false;
        }
        node.send("GET", "/v1/config/" + path + "?client=outsider,zone=b");
        String report = """
                {"client":"outsider","path":"%s","revision":%s,"status":"%s"}
                """.formatted(path, stages.getFirst().get("revision").text(), status);
        return node.send("POST", "/v1/config-acks", JSON, report).success();
    }

    /** Repeats an action while the roll-out runs, at most until the trial has the given age. Returns whether the final state could be read. */
    private boolean observe(Duration age, Runnable action) {
        while (true) {
            action.run();
            boolean read = read().success();
            if (!state.equals("running") || System.nanoTime() - begunNanos > age.toNanos()) {
                return read;
            }
            LockSupport.parkNanos(INTERVAL.toNanos());
        }
    }

    private Reply read() {
        Reply reply = node.send("GET", "/v1/config-rollouts/" + id);
        if (reply.success()) {
            state = reply.member("state").asText();
        }
        return reply;
    }
}
