package dev.parley.http.cli.bench.load;

import java.net.InetSocketAddress;
import java.net.http.HttpRequest;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import java.util.function.BiConsumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

/**
 * How the load gets in.
 *
 * @param header that proves who asks, with its line end; empty when nothing does
 * @param tls whom the load trusts; empty for plain text
 */
public record BenchAccess(String header, Optional<SSLContext> tls) {
    public static final BenchAccess OPEN = new BenchAccess("", Optional.empty());

    void addTo(HttpRequest.Builder request) {
        forEachHeader(request::header);
    }

    public void forEachHeader(BiConsumer<String, String> nameAndValue) {
        header.lines().map(line -> line.split(": ", 2)).forEach(field -> nameAndValue.accept(field[0], field[1]));
    }

    Wire over(SocketChannel channel, InetSocketAddress target) {
        return tls.<Wire>map(trusted -> new TlsWire(channel, engine(trusted, target)))
                .orElseGet(() -> Wire.plain(channel));
    }

    private static SSLEngine engine(SSLContext trusted, InetSocketAddress target) {
        SSLEngine engine = trusted.createSSLEngine(target.getHostString(), target.getPort());
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        engine.setSSLParameters(parameters);
        return engine;
    }
}
