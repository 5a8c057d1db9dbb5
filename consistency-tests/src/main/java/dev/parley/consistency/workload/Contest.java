package dev.parley.consistency.workload;

import static dev.parley.consistency.workload.ProbeRequest.delete;
import static dev.parley.consistency.workload.ProbeRequest.post;
import static dev.parley.consistency.workload.ProbeSession.column;

import dev.parley.consistency.json.Json;
import java.util.List;

/** The three things that clients hold with a fencing token, and their requests. A semaphore has two permits. */
enum Contest {
    LOCK("locks", "", "owner", ""),
    SEMAPHORE("semaphores", "semaphore/", "owner", ",'limit':2,'permits':2"),
    ELECTION("elections", "election/", "candidate", ",'value':'first'");

    private final String collection;
    private final String fencePrefix;
    private final String ownerField;
    private final String exclusiveTerms;

    Contest(String collection, String fencePrefix, String ownerField, String exclusiveTerms) {
        this.collection = collection;
        this.fencePrefix = fencePrefix;
        this.ownerField = ownerField;
        this.exclusiveTerms = exclusiveTerms;
    }

    static Contest any(ProbeSession probe) {
        return values()[probe.random().nextInt(values().length)];
    }

    String path(String name) {
        return "/v1/" + collection + "/" + name;
    }

    String fence(String name, long token) {
        return fencePrefix + name + ":" + token;
    }

    /** Returns a request that excludes all other holders, with further fields such as {@code 'ttl':'1s'}. */
    ProbeRequest exclusive(String name, String owner, String terms) {
        return post(path(name), "{'" + ownerField + "':'" + owner + "'," + terms + exclusiveTerms + "}");
    }

    /** Takes what nobody holds, and returns the token. */
    long acquire(ProbeSession probe, String name, String lease) {
        return probe.write(exclusive(name, "holder", "'lease':'" + lease + "'"))
                .member("token")
                .asLong(0);
    }

    ProbeRequest release(String name, long token) {
        return delete(path(name) + "/holders/" + token);
    }

    List<String> holders(Json state) {
        Json leader = state.get("leader");
        return column(leader.isNull() ? state.get("holders") : Json.array(leader), ownerField);
    }

    List<String> waiters(Json state) {
        return column(state.get("waiting"), ownerField);
    }
}
