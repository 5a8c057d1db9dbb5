package dev.parley.http.api.cluster;

import dev.parley.coordination.zookeeper.voters.VoterCount;
import dev.parley.http.message.JsonWriter;
import dev.parley.store.replica.Replica;

/** The field {@code voters} of the status and of the health. */
final class VoterJson {

    private VoterJson() {}

    static void write(JsonWriter json, VoterCount voters, Replica replica, NodeFacts facts) {
        json.name("voters").object();
        json.name("total").number(voters.total());
        json.name("live").number(voters.live());
        json.name("failures_tolerated").number(FailureTolerance.of(voters, replica, facts));
        json.name("missing").array();
        voters.missing().forEach(json::text);
        json.endArray().end();
    }
}
