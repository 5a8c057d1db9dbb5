package dev.parley.http.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** A port that drops every connection until it is switched on, and then forwards to a node. No other test can take the port meanwhile. */
final class NodeSwitch implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final int nodePort;
    private volatile boolean on;

    private NodeSwitch(int nodePort) throws IOException {
        this.nodePort = nodePort;
    }

    static NodeSwitch off(int nodePort) throws IOException {
        NodeSwitch created = new NodeSwitch(nodePort);
        Thread.ofVirtual().start(created::accept);
        return created;
    }

    int port() {
        return listener.getLocalPort();
    }

    void on() {
        on = true;
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                if (on) {
                    Socket node = new Socket(InetAddress.getLoopbackAddress(), nodePort);
                    Thread.ofVirtual().start(() -> forward(client, node));
                    Thread.ofVirtual().start(() -> forward(node, client));
                } else {
                    client.close();
                }
            }
        } catch (IOException closed) {
            // The test has ended.
        }
    }

    private static void forward(Socket from, Socket to) {
        try (from;
                to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException closed) {
            // The other direction has ended.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
