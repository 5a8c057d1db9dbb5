package dev.parley.coordination.tls;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/** Creates sockets that offer {@link NodeTls#PEER_PROTOCOL} in their handshakes, as a {@link PeerEngine} does. */
final class PeerSocketFactory extends SSLSocketFactory {
    private final SSLSocketFactory factory;

    PeerSocketFactory(SSLSocketFactory factory) {
        this.factory = factory;
    }

    private static Socket asPeer(Socket created) {
        var socket = (SSLSocket) created;
        SSLParameters parameters = socket.getSSLParameters();
        PeerEngine.offerPeerProtocol(parameters);
        socket.setSSLParameters(parameters);
        return socket;
    }

    @Override
    public Socket createSocket() throws IOException {
        return asPeer(factory.createSocket());
    }

    @Override
    public Socket createSocket(Socket plain, String host, int port, boolean autoClose) throws IOException {
        return asPeer(factory.createSocket(plain, host, port, autoClose));
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return asPeer(factory.createSocket(host, port));
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        return asPeer(factory.createSocket(host, port));
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress localHost, int localPort) throws IOException {
        return asPeer(factory.createSocket(host, port, localHost, localPort));
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort) throws IOException {
        return asPeer(factory.createSocket(host, port, localHost, localPort));
    }

    @Override
    public String[] getDefaultCipherSuites() {
        return factory.getDefaultCipherSuites();
    }

    @Override
    public String[] getSupportedCipherSuites() {
        return factory.getSupportedCipherSuites();
    }
}
