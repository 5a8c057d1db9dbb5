package dev.parley.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A proxy in front of a node's HTTP port, which either passes connections on or answers every request itself. */
final class Sidecar implements AutoCloseable {
    private final ServerSocket listener;
    private final int nodePort;
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private volatile Optional<String> response = Optional.empty();

    Sidecar(int port, int nodePort) throws IOException {
        this.listener = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
        this.nodePort = nodePort;
        inBackground(() -> {
            while (true) {
                Socket client = listener.accept();
                open.add(client);
                inBackground(() -> serve(client));
            }
        });
    }

    void answer(int status, String body) throws IOException {
        response = Optional.of("HTTP/1.1 " + status + " Sidecar\r\nContent-Length: " + body.length()
                + "\r\nConnection: close\r\n\r\n" + body);
        closeConnections();
    }

    void pass() {
        response = Optional.empty();
    }

    private void serve(Socket client) throws IOException {
        try (client) {
            Optional<String> own = response;
            if (own.isPresent()) {
                if (client.getInputStream().read() >= 0) {
                    client.getOutputStream().write(own.get().getBytes(US_ASCII));
                    client.shutdownOutput();
                    // Closing with unread input would reset the connection.
                    client.getInputStream().readAllBytes();
                }
                return;
            }
            try (var node = new Socket(InetAddress.getLoopbackAddress(), nodePort)) {
                inBackground(() -> {
                    try (client) {
                        node.getInputStream().transferTo(client.getOutputStream());
                    }
                });
                client.getInputStream().transferTo(node.getOutputStream());
            }
        } finally {
            open.remove(client);
        }
    }

    private interface SocketWork {
        void run() throws IOException;
    }

    private static void inBackground(SocketWork work) {
        Thread.ofPlatform().daemon().name("sidecar").start(() -> {
            try {
                work.run();
            } catch (IOException closed) {
                // One side has closed its socket, which ends the work.
            }
        });
    }

    private void closeConnections() throws IOException {
        for (Socket socket : open) {
            socket.close();
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        closeConnections();
    }
}
