package dev.parley.http.cli.shared.terminal;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.Map;

/** Systemd, when it runs this node as a service of {@code Type=notify} and waits for word that it has started. */
public final class ServiceStart {
    private ServiceStart() {}

    /** Java has no datagram sockets of the local kind, so systemd's own program passes the word on. */
    public static void tellStarted(Map<String, String> environment, PrintWriter err) {
        if (!environment.containsKey("NOTIFY_SOCKET")) {
            return;
        }
        try {
            int code = new ProcessBuilder("systemd-notify", "--ready")
                    .inheritIO()
                    .start()
                    .waitFor();
            if (code != 0) {
                err.println("parley: cannot notify systemd that the node has started: systemd-notify exited"
                        + " with code " + code);
            }
        } catch (IOException missing) {
            err.println("parley: cannot notify systemd that the node has started: " + missing.getMessage());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }
}
