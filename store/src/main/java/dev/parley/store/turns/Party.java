package dev.parley.store.turns;

/**
 * A caller, as far as fairness is concerned: a user, or else a connection.
 *
 * @param user empty if the caller is not authenticated
 * @param address of the connection's remote end; empty for a user
 * @param port of the connection's remote end; 0 for a user
 */
public record Party(String user, String address, int port) {
    public static Party ofConnection(String address, int port) {
        return new Party("", address, port);
    }

    public static Party ofUser(String user) {
        return new Party(user, "", 0);
    }

    /** The caller of a request on this connection. @param name empty if the request has no user */
    public Party as(String name) {
        return name.isEmpty() ? this : ofUser(name);
    }

    /** The user, or all connections from the address. Clients may open a connection for each request, so load is attributed this way. */
    Party origin() {
        return port == 0 ? this : new Party(user, address, 0);
    }
}
