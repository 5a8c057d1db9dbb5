package dev.parley.http.server;

/** The HTTP server cannot listen at the configured address, on one of its ports. */
public final class AddressUnavailable extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int port;

    AddressUnavailable(String address, int port, Exception failure) {
        super("port " + port + " of " + address + reasonOf(failure), failure);
        this.port = port;
    }

    public int port() {
        return port;
    }

    /** The operating system's words for everything but the usual reason. */
    private static String reasonOf(Throwable failure) {
        Throwable first = failure;
        while (first.getCause() != null) {
            first = first.getCause();
        }
        String reason = String.valueOf(first.getMessage());
        return reason.contains("already in use") ? " is taken" : " cannot be opened (" + reason + ")";
    }
}
