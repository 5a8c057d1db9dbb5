package dev.parley.http.cli.kv;

import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.output.OutputForm;
import dev.parley.http.cli.shared.terminal.Terminal;
import picocli.CommandLine.Option;

/** Leaves the keys with a lease out of an export. Its lines have no leases, so a load would register dead instances for ever. */
public final class LeasedKeys {
    @Option(
            names = "--include-leased",
            description = "Include the keys that have a lease. Once they are loaded, they no longer expire.")
    private boolean areIncluded;

    private long leftOut;

    /** Returns whether to export a key, and counts the key otherwise. */
    public boolean admit(boolean hasLease) {
        if (hasLease && !areIncluded) {
            leftOut++;
            return false;
        }
        return true;
    }

    public long leftOut() {
        return leftOut;
    }

    /** The count goes to standard error, because the output must remain loadable. */
    public void report(Terminal terminal, OutputForm form) {
        if (leftOut > 0) {
            terminal.err()
                    .println(
                            form.isJson()
                                    ? Endpoint.JSON
                                            .createObjectNode()
                                            .put("left_out", leftOut)
                                            .toString()
                                    : "left out " + leftOut + (leftOut == 1 ? " key" : " keys")
                                            + " with a lease; --include-leased exports such keys as permanent ones");
        }
    }
}
