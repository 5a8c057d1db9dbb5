package dev.parley.http.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.parley.coordination.hook.HookTarget;
import dev.parley.coordination.outgoing.AddressRule;
import dev.parley.coordination.outgoing.Egress;
import dev.parley.coordination.outgoing.OutgoingAnswer;
import dev.parley.coordination.outgoing.OutgoingPost;
import dev.parley.coordination.outgoing.TrustedCas;
import dev.parley.store.access.IssuerSettings;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.text.ParseException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/** Sends requests to identity providers, under the same destination rules as hooks. Methods block. Thread-safe. */
public final class ProviderClient implements AutoCloseable {
    static final int BODY_BYTES_MAX = 256 << 10;

    private static final OutgoingPost.Patience LIMITS =
            new OutgoingPost.Patience(BODY_BYTES_MAX + 1, Duration.ofSeconds(5));
    private static final Duration DISCOVERY_TTL = Duration.ofMinutes(5);
    private static final Duration FAILURE_TTL = Duration.ofSeconds(5);
    private static final int DISCOVERY_BYTES_MAX = 64 << 10;
    private static final String SENDER = "issuer";

    /** @param json empty if the body is not a JSON object */
    public record Reply(int status, Map<String, Object> json) {}

    private interface Call {
        OutgoingAnswer send(OutgoingPost client) throws IOException, TimeoutException, InterruptedException;
    }

    private final Egress egress;
    private final List<String> allowedHosts;
    private final LongSupplier nanos;
    private final Map<String, OutgoingPost> clientsByCa = new ConcurrentHashMap<>();
    private final Map<IssuerSettings, CachedDiscovery> discoveries = new ConcurrentHashMap<>();
    private boolean closed; // guarded by this

    /** @param allowedHosts the setting {@code hooks.hosts} */
    public ProviderClient(Egress egress, List<String> allowedHosts, LongSupplier nanos) {
        this.egress = egress;
        this.allowedHosts = allowedHosts;
        this.nanos = nanos;
    }

    /** Failures are cached too, so callers cannot make this node flood the provider. */
    public Discovery discover(IssuerSettings issuer) throws ProviderFailure {
        return discoveries
                .computeIfAbsent(issuer, unseen -> new CachedDiscovery())
                .get(issuer);
    }

    private final class CachedDiscovery {
        private final ReentrantLock lock = new ReentrantLock();
        private long expiresNanos = nanos.getAsLong();
        private Optional<Discovery> document = Optional.empty();
        private String failure = "";

        Discovery get(IssuerSettings issuer) throws ProviderFailure {
            lock.lock();
            try {
                if (nanos.getAsLong() - expiresNanos >= 0) {
                    reload(issuer);
                }
                return document.orElseThrow(() -> new ProviderFailure(failure));
            } finally {
                lock.unlock();
            }
        }

        private void reload(IssuerSettings issuer) {
            try {
                document = Optional.of(fetchDiscovery(issuer));
            } catch (ProviderFailure failed) {
                document = Optional.empty();
                failure = failed.getMessage();
            }
            expiresNanos = nanos.getAsLong() + (document.isPresent() ? DISCOVERY_TTL : FAILURE_TTL).toNanos();
        }
    }

    private Discovery fetchDiscovery(IssuerSettings issuer) throws ProviderFailure {
        URI url = URI.create(issuer.url().replaceFirst("/$", "") + "/.well-known/openid-configuration");
        byte[] body = get(issuer, url);
        Map<String, Object> fields = body.length <= DISCOVERY_BYTES_MAX ? objectOrEmpty(body) : Map.of();
        if (fields.get("issuer") instanceof String template && template.contains("{tenantid}")) {
            throw new ProviderFailure(
                    issuer.url() + " stands for many tenants of Microsoft Entra ID, and no token names it as"
                            + " its issuer. Use your tenant's URL, such as https://login.microsoftonline.com/<tenant id>/v2.0.");
        }
        if (!(fields.get("issuer") instanceof String named)
                || HookTarget.of(named).isEmpty()) {
            throw new ProviderFailure(url + " did not return a discovery document.");
        }
        if (!named.equals(issuer.url())) {
            throw new ProviderFailure("The provider's discovery document names the issuer " + named + ", not "
                    + issuer.url() + ". The issuer's URL must match exactly, including a final slash.");
        }
        return new Discovery(fields);
    }

    /** Bypasses the cache of discovery documents. The caller limits the rate. */
    public KeySet fetchKeys(IssuerSettings issuer) throws ProviderFailure {
        return KeySet.ofPublished(get(issuer, fetchDiscovery(issuer).endpoint("jwks_uri")));
    }

    public Reply postForm(IssuerSettings issuer, URI url, Map<String, String> form, Map<String, String> headers)
            throws ProviderFailure {
        byte[] body = FormEncoding.of(form).getBytes(UTF_8);
        Map<String, String> allHeaders = new TreeMap<>(headers);
        allHeaders.put("Content-Type", "application/x-www-form-urlencoded");
        allHeaders.put("Accept", "application/json");
        OutgoingAnswer answer = send(issuer, url, client -> client.send(url, SENDER, allHeaders, body, LIMITS));
        return new Reply(answer.status(), objectOrEmpty(answer.body()));
    }

    /** Returns the answer whatever its status. */
    public OutgoingAnswer getWithToken(IssuerSettings issuer, URI url, String bearerToken) throws ProviderFailure {
        if (!bearerToken.matches("\\p{Graph}+")) {
            throw new ProviderFailure("The provider's access token cannot be sent in a header.");
        }
        var headers = Map.of("Authorization", "Bearer " + bearerToken, "Accept", "application/json");
        return send(issuer, url, client -> client.get(url, SENDER, headers, LIMITS));
    }

    private static Map<String, Object> objectOrEmpty(byte[] body) {
        try {
            return ProviderJson.parse(body);
        } catch (ParseException malformed) {
            return Map.of();
        }
    }

    private byte[] get(IssuerSettings issuer, URI url) throws ProviderFailure {
        OutgoingAnswer answer = send(issuer, url, client -> client.get(url, SENDER, Map.of(), LIMITS));
        if (answer.status() != 200) {
            throw new ProviderFailure(url + " responded with " + answer.describeStatus() + ".");
        }
        return answer.body();
    }

    /** Applies the rules that need no DNS lookup. The host's addresses are checked for each connection. */
    public void checkDestination(String url) throws ProviderFailure {
        HookTarget target = HookTarget.of(url)
                .filter(valid -> Discovery.isSecure(url))
                .orElseThrow(() -> new ProviderFailure(url + " is not an https URL."));
        if (!target.isAmong(allowedHosts)) {
            throw new ProviderFailure("The setting hooks.hosts does not allow " + target + ".");
        }
        if (AddressRule.isNeverCalled(target.host())) {
            throw new ProviderFailure("Nodes never call " + target.host() + ", a link-local or metadata address.");
        }
    }

    private OutgoingAnswer send(IssuerSettings issuer, URI url, Call call) throws ProviderFailure {
        checkDestination(url.toString());
        try {
            OutgoingAnswer answer = call.send(client(issuer.caPem()));
            if (answer.body().length > BODY_BYTES_MAX) {
                throw new ProviderFailure(url + " responded with more than " + BODY_BYTES_MAX + " bytes.");
            }
            return answer;
        } catch (IOException | TimeoutException | IllegalArgumentException failure) {
            throw new ProviderFailure("The request to " + url + " failed: "
                    + Objects.requireNonNullElse(failure.getMessage(), "the connection was closed") + ".");
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new ProviderFailure("The request to " + url + " was interrupted.");
        }
    }

    private synchronized OutgoingPost client(String caPem) throws ProviderFailure {
        if (closed) {
            throw new ProviderFailure("The node is stopping.");
        }
        OutgoingPost client = clientsByCa.get(caPem);
        if (client == null) {
            client = new OutgoingPost(caPem.isEmpty() ? egress : egress.trusting(trusting(caPem)), Optional.empty());
            clientsByCa.put(caPem, client);
        }
        return client;
    }

    /** Only the certificate authorities in this text. */
    public static TrustedCas trusting(String caPem) throws ProviderFailure {
        try {
            var pem = new ByteArrayInputStream(caPem.getBytes(UTF_8));
            List<X509Certificate> authorities =
                    CertificateFactory.getInstance("X.509").generateCertificates(pem).stream()
                            .map(X509Certificate.class::cast)
                            .toList();
            if (authorities.isEmpty() || caPem.contains("PRIVATE KEY")) {
                throw new CertificateException();
            }
            return TrustedCas.only(authorities, "the issuer's --issuer-ca");
        } catch (CertificateException malformed) {
            throw new ProviderFailure("The issuer's CA must consist of certificates in PEM format, without a key.");
        }
    }

    /** Releases what was kept for issuers that have since been changed or deleted. */
    public void retain(List<IssuerSettings> issuers) {
        discoveries.keySet().retainAll(issuers);
        clientsByCa.forEach((caPem, client) -> {
            if (issuers.stream().noneMatch(issuer -> issuer.caPem().equals(caPem))
                    && clientsByCa.remove(caPem, client)) {
                client.close();
            }
        });
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        retain(List.of());
    }
}
