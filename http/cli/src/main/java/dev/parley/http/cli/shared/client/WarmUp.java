package dev.parley.http.cli.shared.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;

/**
 * Initializes Java's networking and the JSON mapper on a second core, while the main thread parses the command line. Each of the two
 * halves takes longer than a request. Nothing is looked up or sent.
 */
public final class WarmUp {
    private WarmUp() {}

    /** Returns at once. */
    public static void start() {
        if (Runtime.getRuntime().availableProcessors() > 1) {
            Thread.ofPlatform().daemon().name("warm-up").start(WarmUp::run);
        }
    }

    private static void run() {
        try {
            URI.create(NodeUrl.DEFAULT).toURL().openConnection();
            new Socket().close();
            InetAddress unused = InetAddress.getLoopbackAddress();
            Endpoint.JSON.writeValueAsBytes(Endpoint.JSON.readTree("{\"a\":[1]}"));
        } catch (IOException failure) {
            // The command meets the same failure, and reports it.
        }
    }
}
