package dev.parley.http.cli.bench.load;

import java.io.Closeable;
import java.io.IOException;

/** Many clients, each on a connection of its own, that wait for a change of their configuration. They tell a {@link FleetProgress} about it. */
interface Fleet extends Closeable {
    /** How many clients may be connecting at once. A fleet starts over minutes, and a burst would only measure the server's backlog. */
    int CONNECTING_MAX = 200;

    /** Sets the first version of the configuration. */
    void prepare(String version) throws IOException;

    /** Connects one more client, which reports the first version when it follows the configuration. */
    void addClient() throws IOException;

    /** Sends a change, without waiting for the response. */
    void change(String version);

    /** Serves the clients for a moment. @throws IOException if a client or a change has failed */
    void poll() throws IOException;
}
