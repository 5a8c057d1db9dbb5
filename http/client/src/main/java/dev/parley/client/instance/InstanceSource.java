package dev.parley.client.instance;

import dev.parley.client.failover.ClientRequest;
import java.time.Duration;
import tools.jackson.databind.JsonNode;

/** The I/O of an {@link InstanceSession}, which calls all methods on its own thread. A request that fails or is interrupted throws. */
public interface InstanceSource<T extends InstanceConfig> {
    PollReply<T> poll(PollRequest request);

    /** Reads the values that clients outside all roll-outs get. */
    T readStable();

    /** Sends a report of {@link LegacyReports}. Returns the response, or a missing node if repeating the report would not help. */
    JsonNode report(ClientRequest request);

    /** Returns how long to wait before the next attempt. */
    Duration failed(RuntimeException failure);

    /** A request has succeeded after a failure. */
    void recovered();
}
