package dev.parley.http.api.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.parley.coordination.secret.SealingFailure;
import dev.parley.coordination.secret.SealingKeys;
import dev.parley.coordination.secret.StoredCredential;
import dev.parley.http.api.settings.Environment;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.oidc.InvalidJwt;
import dev.parley.http.oidc.Jwt;
import dev.parley.http.oidc.KeyFetches;
import dev.parley.http.oidc.KeySet;
import dev.parley.http.oidc.ProviderClient;
import dev.parley.http.oidc.ProviderFailure;
import dev.parley.store.access.IssuerSettings;
import dev.parley.store.command.IssuerCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.view.Access;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies JWTs against the cluster's issuers, and keeps the issuers' keys current. Fetched keys take effect through the log, so all nodes
 * trust the same keys, and the keys survive a restart during an outage of the provider. Thread-safe.
 */
public final class Issuers implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Issuers.class);

    /** How long a request waits for a fetch, which continues afterwards. */
    private static final Duration WAIT_MAX = Duration.ofSeconds(3);

    private static final Duration STORE_TIMEOUT = Duration.ofSeconds(5);

    /** A valid signature, made by the key with this thumbprint. */
    record Signer(TrustedIssuer issuer, String thumbprint) {}

    /** Changed settings start a new schedule, while changed keys do not. */
    private record Source(String name, IssuerSettings settings) {
        Source(Access.Issuer issuer) {
            this(issuer.name(), issuer.settings());
        }
    }

    private final AgreedRights rights;
    private final Replica replica;
    private final ProviderClient provider;
    private final Environment environment;
    private final String node;
    private final SealingKeys sealingKeys;
    private final Map<Source, KeyFetches> fetches = new ConcurrentHashMap<>();

    Issuers(
            AgreedRights rights,
            Replica replica,
            ProviderClient provider,
            Environment environment,
            String node,
            SealingKeys sealingKeys) {
        this.sealingKeys = sealingKeys;
        this.rights = rights;
        this.replica = replica;
        this.provider = provider;
        this.environment = environment;
        this.node = node;
    }

    public List<Access.Issuer> all() {
        return rights.issuers().stream().map(TrustedIssuer::entry).toList();
    }

    public Optional<Access.Issuer> find(String name) {
        return all().stream().filter(issuer -> issuer.name().equals(name)).findFirst();
    }

    /**
     * Returns the issuer's settings with the client secret in plain text.
     *
     * @throws SealingFailure when this node cannot open the secret
     */
    public IssuerSettings openSettings(Access.Issuer issuer) {
        return issuer.settings().withClientSecret(StoredCredential.of(issuer).open(sealingKeys));
    }

    public ProviderClient provider() {
        return provider;
    }

    /**
     * Checks the signature, the issuer, the audience and the lifetime of a token. May wait for the issuer's keys.
     *
     * @throws Problem with status 503 if the token's key is unknown and could not be looked up
     */
    public void verify(String issuerName, Jwt jwt) throws InvalidJwt {
        verify(jwt, issuer -> issuer.name().equals(issuerName));
    }

    /** As {@link #verify(String, Jwt)}, for several issuers: Kubernetes clusters often share a URL and differ only in their keys. */
    List<Signer> verify(Jwt jwt, Predicate<TrustedIssuer> eligible) throws InvalidJwt {
        jwt.checkLifetime(environment.epochMillis().getAsLong());
        List<TrustedIssuer> candidates = candidates(jwt, eligible);
        List<Signer> signers = signers(jwt, candidates);
        if (!signers.isEmpty()) {
            return signers;
        }
        List<KeyFetches.Fetch> lookups = candidates.stream()
                .filter(issuer -> issuer.mayHaveNewKeyFor(jwt))
                .map(issuer -> fetchesOf(new Source(issuer.entry())).lookUp(jwt.keyId(), nanos()))
                .toList();
        if (!lookups.isEmpty()) {
            waitFor(lookups);
            // This is decided before the keys are read again, because a fetch may finish in between.
            boolean conclusive = lookups.stream().allMatch(fetch -> fetch.isConclusiveFor(jwt.keyId()));
            signers = signers(jwt, candidates(jwt, eligible));
            if (signers.isEmpty() && !conclusive) {
                throw Problem.of(
                        ProblemType.ISSUER_UNAVAILABLE,
                        "The JWT's key is unknown and cannot be looked up right now. If the problem"
                                + " persists, run parley issuer list to see the cause.");
            }
        }
        if (signers.isEmpty()) {
            throw new InvalidJwt("The JWT's signature does not match a key of its issuer.");
        }
        return signers;
    }

    private List<TrustedIssuer> candidates(Jwt jwt, Predicate<TrustedIssuer> eligible) throws InvalidJwt {
        List<TrustedIssuer> candidates = new ArrayList<>();
        var refusal = new InvalidJwt("The JWT's issuer (iss) is not one of the issuers that this cluster trusts.");
        for (TrustedIssuer issuer : rights.issuers().stream().filter(eligible).toList()) {
            try {
                jwt.checkIssuedFor(issuer.settings());
                candidates.add(issuer);
            } catch (InvalidJwt mismatch) {
                refusal = mismatch;
            }
        }
        if (candidates.isEmpty()) {
            throw refusal;
        }
        return candidates;
    }

    private static List<Signer> signers(Jwt jwt, List<TrustedIssuer> candidates) {
        return candidates.stream()
                .flatMap(issuer -> issuer.keys().signerOf(jwt).map(key -> new Signer(issuer, key)).stream())
                .toList();
    }

    /** Only a request's own virtual thread waits. The platform threads are shared by all clients. */
    private static void waitFor(List<KeyFetches.Fetch> running) {
        if (Thread.currentThread().isVirtual()) {
            CompletableFuture.allOf(
                            running.stream().map(KeyFetches.Fetch::failure).toArray(CompletableFuture<?>[]::new))
                    .completeOnTimeout(null, WAIT_MAX.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        }
    }

    /** Why this node's latest fetches failed or found no key, by the name of the issuer. Waits briefly for running fetches. */
    Map<String, String> fetchFailures(Predicate<String> names) {
        Map<String, KeyFetches.Fetch> latest = sources().stream()
                .filter(source -> names.test(source.name()))
                .collect(Collectors.toMap(
                        Source::name, source -> fetchesOf(source).latest()));
        waitFor(List.copyOf(latest.values()));
        Map<String, String> failures = new HashMap<>();
        latest.forEach((name, fetch) -> fetch.failure()
                .getNow(Optional.of("The issuer has not responded yet."))
                .or(() -> Optional.of(KeySet.NO_USABLE_KEY).filter(reason -> hasNoKeys(name)))
                .ifPresent(reason -> failures.put(name, reason)));
        return failures;
    }

    private boolean hasNoKeys(String name) {
        return rights.issuers().stream()
                .anyMatch(issuer ->
                        issuer.name().equals(name) && issuer.keys().ids().isEmpty());
    }

    /** Discards an issuer's schedule, so that saving an unchanged issuer fetches its keys at once. */
    void refetch(String name) {
        fetches.keySet().removeIf(source -> source.name().equals(name));
        refreshDueKeys();
    }

    /** Starts the fetches that are due, and returns at once. */
    void refreshDueKeys() {
        if (!replica.status().ready()) {
            return; // a node that replays the log would call issuers that were deleted long ago
        }
        List<Source> sources = sources();
        fetches.keySet().retainAll(sources);
        sources.forEach(source -> fetchesOf(source).refreshIfDue(nanos()));
    }

    private List<Source> sources() {
        return all().stream()
                .filter(Access.Issuer::fetchesKeys)
                .map(Source::new)
                .toList();
    }

    private KeyFetches fetchesOf(Source source) {
        return fetches.computeIfAbsent(source, unseen -> new KeyFetches(() -> startFetch(source.name()), nanos()));
    }

    private CompletableFuture<Optional<String>> startFetch(String name) {
        Executor ownThread =
                task -> Thread.ofVirtual().name("parley-issuer-keys").start(task);
        return CompletableFuture.supplyAsync(() -> find(name).flatMap(this::fetchAndStore), ownThread)
                .exceptionally(bug -> Optional.of(bug.toString()))
                .whenComplete((failure, none) -> failure.ifPresent(reason -> LOG.atWarn()
                        .addKeyValue("issuer", name)
                        .addKeyValue("why", reason)
                        .log("Could not refresh the signing keys of an issuer.")));
    }

    /** Returns the reason for a failure. */
    private Optional<String> fetchAndStore(Access.Issuer issuer) {
        provider.retain(all().stream().map(Access.Issuer::settings).toList());
        try {
            KeySet published = provider.fetchKeys(issuer.settings());
            if (!published.isTooLarge()) {
                return store(issuer, published.toBytes());
            }
            // Such a set brings no new keys, but still shows which of the stored ones were withdrawn.
            return store(
                            issuer,
                            KeySet.ofStored(issuer.keys()).retaining(published).toBytes())
                    .or(() -> Optional.of(KeySet.TOO_LARGE));
        } catch (ProviderFailure failure) {
            return Optional.of(failure.getMessage());
        }
    }

    private Optional<String> store(Access.Issuer issuer, Bytes keys) {
        if (keys.equals(issuer.keys())) {
            return Optional.empty();
        }
        var command = new IssuerCommand.StoreKeys(issuer.name(), issuer.revision(), keys);
        byte[] origin =
                new JsonWriter(64).object().name("node").text(node).end().toBytes();
        Result result = replica.submit(
                Submission.of(command).by(Submission.OPERATOR).from(new String(origin, UTF_8)), STORE_TIMEOUT);
        rights.refresh();
        return result instanceof Result.Decided decided && decided.outcome() instanceof Outcome.AccessStored
                ? Optional.empty()
                : Optional.of(
                        "The fetched keys were not stored: the issuer has changed, or the cluster accepts no writes.");
    }

    private long nanos() {
        return environment.nanos().getAsLong();
    }

    @Override
    public void close() {
        provider.close();
    }
}
