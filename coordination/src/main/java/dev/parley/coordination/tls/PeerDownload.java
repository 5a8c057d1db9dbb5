package dev.parley.coordination.tls;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import javax.net.ssl.HttpsURLConnection;

/**
 * Requests a large file from another node over a blocking socket. {@link PeerHttp#client} would allocate a buffer for every 16 KiB of the
 * body, and pass it between threads.
 */
public final class PeerDownload {
    private PeerDownload() {}

    /** Prepares a GET request on a connection of its own, which follows no redirect and uses no proxy. The caller disconnects it. */
    public static HttpURLConnection prepare(PeerHttp peers, URI uri, Duration connectTimeout, Duration readTimeout)
            throws IOException {
        var connection = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
        if (connection instanceof HttpsURLConnection secure) {
            peers.tls()
                    .ifPresent(ours ->
                            secure.setSSLSocketFactory(ours.peerContext().getSocketFactory()));
        }
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(Math.toIntExact(connectTimeout.toMillis()));
        connection.setReadTimeout(Math.toIntExact(readTimeout.toMillis()));
        connection.setRequestProperty("Accept", "*/*");
        connection.setRequestProperty("Connection", "close");
        return connection;
    }
}
