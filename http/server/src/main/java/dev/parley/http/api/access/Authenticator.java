package dev.parley.http.api.access;

import dev.parley.http.api.cluster.peer.InternalAnswers;
import dev.parley.http.api.settings.Environment;
import dev.parley.http.message.ClientCertificate;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.oidc.InvalidJwt;
import dev.parley.http.oidc.Jwt;
import dev.parley.store.command.Submission;
import dev.parley.store.view.Access;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** Says who somebody is, by the token or the password that they show. Any thread. */
final class Authenticator {
    /** How long a token lasts that a program creates with the token of its process. */
    private static final Duration MADE_BY_PROCESS_FOR = Duration.ofMinutes(5);

    /**
     * @param counts whether it still does, for an answer that lasts
     * @param endsAtMillis Unix; 0: never
     * @param credential names what was shown, for {@link #again}; no secret
     * @param passwordId see {@link dev.parley.http.api.caller.Caller#passwordId}
     */
    record Proof(String user, BooleanSupplier counts, long endsAtMillis, String credential, String passwordId) {
        Proof(String user, BooleanSupplier counts, long endsAtMillis, String credential) {
            this(user, counts, endsAtMillis, credential, "");
        }

        /** Of whoever knows the secret of the cluster. */
        static final Proof OPERATOR = new Proof(Submission.OPERATOR, () -> true, 0, "operator");

        /**
         * When the requests that began with this proof must end; 0 for never. As in etcd, a stream outlives its login. The token of a
         * process lasts as long as its instance, and its end only limits the tokens that are created with it.
         */
        long expiresAtMillis() {
            return endsAtMillis == 0 || credential.startsWith(PASSWORD) || credential.startsWith(PROCESS)
                    ? 0
                    : endsAtMillis;
        }

        /** Identifies the instance of a process with which this proof ends; empty for other credentials. */
        String instance() {
            return credential.startsWith(PROCESS) ? credential : "";
        }
    }

    private static final String TOKEN = "token ";
    private static final String PASSWORD = "password ";
    private static final String PROCESS = "process ";
    private static final String CERTIFICATE = "certificate ";

    private final AgreedRights rights;
    private final LongSupplier epochMillis;
    private final String cluster;
    private final InternalAnswers secrets;
    private final Passwords passwords;
    private final FailedLogins failures;
    private final JwtAuthenticator jwts;
    private final LoginRenewals logins;

    Authenticator(
            AgreedRights rights,
            Issuers issuers,
            LoginRenewals logins,
            Environment environment,
            String cluster,
            InternalAnswers secrets) {
        this.logins = logins;
        this.rights = rights;
        this.jwts = new JwtAuthenticator(rights, issuers, environment.epochMillis());
        this.epochMillis = environment.epochMillis();
        this.cluster = cluster;
        this.secrets = secrets;
        this.passwords = new Passwords(environment.secrets());
        this.failures = new FailedLogins(environment.nanos());
    }

    /**
     * Empty when it proves nothing. Only wrong passwords are throttled: nobody can guess a token, and many tokens may end at once.
     *
     * @param authorization a token, perhaps after the word {@code Bearer}, which clients of etcd leave out; or {@code Basic} and a password,
     *     which may be a token with any user name
     * @param address of the client
     * @throws Problem when too many wrong passwords came from this address, or when the key of a JWT cannot be looked up
     * @throws InvalidJwt if it is a JWT that is refused
     */
    Optional<Proof> check(String authorization, String address) throws InvalidJwt {
        Optional<Proof> verified = cached(authorization);
        if (verified.isPresent()) {
            return verified;
        }
        Optional<String> jwt = jwtIn(authorization);
        if (jwt.isPresent()) {
            return Optional.of(jwts.authenticate(authorization, jwt.get()));
        }
        // Another node may have just issued the token, and a client that gets 401 gives up and deletes its cache.
        if (isUnknownToken(authorization) && !rights.catchUp() && isUnknownToken(authorization)) {
            throw Problem.of(
                    ProblemType.NOT_READY,
                    "This node does not know the token, and cannot ask the cluster whether it is new. Try another node.");
        }
        if (isBasic(authorization)) {
            return nameAndPassword(authorization.substring(6).strip())
                    .flatMap(both -> ofBasic(both[0], both[1], address));
        }
        return ofToken(authorization);
    }

    /** Whether {@link #check} would wait for the cluster, because this node has no token with this one's id. */
    private boolean isUnknownToken(String authorization) {
        if (cached(authorization).isPresent() || !rights.are(Access.Mode.ENFORCE)) {
            return false;
        }
        Optional<String> token = isBasic(authorization)
                ? nameAndPassword(authorization.substring(6).strip()).map(both -> both[1])
                : Optional.of(tokenIn(authorization));
        return token.flatMap(TokenSecret::parse)
                .filter(secret -> rights.token(secret.id()).isEmpty())
                .isPresent();
    }

    /** Whether {@link #check} would verify a signature, and might wait for an issuer. */
    boolean isUnverifiedJwt(String authorization) {
        return cached(authorization).isEmpty() && jwtIn(authorization).isPresent();
    }

    private Optional<String> jwtIn(String authorization) {
        if (rights.issuers().isEmpty()) {
            return Optional.empty();
        }
        // A short password may have the shape of a JWT, but no signed JWT is as short as a password.
        Optional<String> token = isBasic(authorization)
                ? nameAndPassword(authorization.substring(6).strip())
                        .map(both -> both[1])
                        .filter(password -> password.length() > Passwords.BYTES_MAX)
                : Optional.of(tokenIn(authorization));
        return token.filter(Jwt::hasShape);
    }

    static boolean isBasic(String authorization) {
        return authorization.regionMatches(true, 0, "Basic ", 0, 6);
    }

    /** See {@link AccessControl#isForeignLogin}. */
    boolean isForeignLogin(String authorization) {
        return isBasic(authorization)
                && jwtIn(authorization).isEmpty()
                && nameAndPassword(authorization.substring(6).strip())
                        .filter(both -> !rights.passwordHash(both[0]).isEmpty()
                                || ofToken(both[1]).isPresent())
                        .isEmpty();
    }

    private Optional<Proof> ofToken(String authorization) {
        Optional<Proof> ofUser = ofUsersToken(authorization);
        return ofUser.isPresent() ? ofUser : processTokenIn(authorization).flatMap(this::ofProcess);
    }

    Optional<ProcessToken> processTokenIn(String authorization) {
        return secrets.withAnySecret(sign -> ProcessToken.parse(tokenIn(authorization), sign));
    }

    private static String tokenIn(String authorization) {
        return authorization.regionMatches(true, 0, "Bearer ", 0, 7)
                ? authorization.substring(7).strip()
                : authorization.strip();
    }

    /** What such a token proves changes only with the rights, or when its time is over, so it is hashed once. */
    private Optional<Proof> ofUsersToken(String authorization) {
        ProofCache cache = rights.proofs();
        Optional<Proof> proof = cache.get(authorization).filter(this::isReusable);
        if (proof.isEmpty()) {
            proof = ofLogin(authorization).or(() -> ofStored(authorization));
            proof.ifPresent(found -> cache.put(authorization, found));
        }
        return proof.filter(this::isUnexpired);
    }

    /** What {@link #check} would return without reading the tables or waiting for anything else. */
    Optional<Proof> cached(String authorization) {
        return rights.proofs().get(authorization).filter(this::isReusable);
    }

    /** A login that is due for renewal bypasses the cache, so that {@link LoginRenewals} learns that it is in use. */
    private boolean isReusable(Proof proof) {
        return proof.credential().startsWith(PASSWORD) ? !logins.isDue(proof.endsAtMillis()) : isUnexpired(proof);
    }

    private boolean isUnexpired(Proof proof) {
        return proof.endsAtMillis() == 0 || proof.endsAtMillis() > epochMillis.getAsLong();
    }

    private Optional<Proof> ofLogin(String authorization) {
        String text = tokenIn(authorization);
        return secrets.withAnySecret(sign -> LoginToken.parse(text, sign, rights::passwordHash))
                .map(token ->
                        whilePasswordIs(token.user(), token.passwordHash(), logins.use(text, token.expiresAtMillis())));
    }

    private Optional<Proof> ofStored(String authorization) {
        return TokenSecret.parse(tokenIn(authorization))
                .flatMap(secret -> rights.token(secret.id()).filter(token -> secret.matches(token.hash(), cluster)))
                .map(token -> new Proof(
                        token.user(),
                        () -> ofUsersToken(authorization).isPresent(),
                        token.expiresAtMillis(),
                        TOKEN + token.name(),
                        token.passwordId()));
    }

    /** A program acts as the user of its instance. What it makes of its token ends soon after it. */
    private Optional<Proof> ofProcess(ProcessToken token) {
        long ends = epochMillis.getAsLong() + MADE_BY_PROCESS_FOR.toMillis();
        return rights.userOf(token)
                .map(user -> new Proof(
                        user,
                        () -> rights.userOf(token).equals(Optional.of(user)),
                        ends,
                        PROCESS + token.placement() + " " + token.process()));
    }

    /** A certificate identifies the user with its common name until it expires. */
    Optional<Proof> ofCertificate(ClientCertificate certificate) {
        String user = certificate.commonName();
        long ends = certificate.expiresAtMillis();
        BooleanSupplier counts = () -> ends > epochMillis.getAsLong() && rights.mayUseCertificate(user);
        return counts.getAsBoolean()
                ? Optional.of(new Proof(user, counts, ends, CERTIFICATE + ends + " " + user))
                : Optional.empty();
    }

    /** What somebody proves who has shown a credential to some node of the cluster. @param credential that of a {@link Proof} */
    Optional<Proof> again(String credential) {
        String named = credential.substring(credential.indexOf(' ') + 1);
        if (credential.startsWith(TOKEN)) {
            return live(named)
                    .map(token -> new Proof(
                            token.user(),
                            () -> live(named).isPresent(),
                            token.expiresAtMillis(),
                            credential,
                            token.passwordId()));
        }
        if (credential.startsWith(PASSWORD)) {
            String user = named.substring(named.indexOf(' ') + 1);
            String hash = rights.passwordHash(user);
            return Optional.of(whilePasswordIs(user, hash, 0))
                    .filter(proof -> secrets.hasSigned("password." + hash, named.substring(0, named.indexOf(' '))));
        }
        if (credential.startsWith(JwtAuthenticator.CREDENTIAL)) {
            return jwts.ofCredential(credential);
        }
        if (credential.startsWith(CERTIFICATE)) {
            String[] parts = named.split(" ", 2);
            return ofCertificate(new ClientCertificate(parts[1], Long.parseLong(parts[0])));
        }
        if (credential.startsWith(PROCESS)) {
            String[] parts = named.split(" ");
            return ofProcess(new ProcessToken(parts[1], Long.parseLong(parts[0])));
        }
        return Optional.of(Proof.OPERATOR)
                .filter(operator -> operator.credential().equals(credential));
    }

    private Optional<Access.Token> live(String tokenId) {
        return rights.token(tokenId).filter(token -> !token.isOver(epochMillis.getAsLong()));
    }

    /** Whose password or token something claims to be. Only users that exist are named: somebody may have typed a password for a name. */
    String claimed(String authorization) {
        if (isBasic(authorization)) {
            return nameAndPassword(authorization.substring(6).strip())
                    .map(both -> TokenSecret.parse(both[1]).isPresent() ? claimed(both[1]) : known(both[0]))
                    .orElse("");
        }
        return TokenSecret.parse(
                        authorization.replaceFirst("(?i)^Bearer\\s+", "").strip())
                .flatMap(secret -> rights.token(secret.id()))
                .map(Access.Token::user)
                .orElse("");
    }

    /** The name, if there is such a user; else empty. */
    String known(String user) {
        return rights.isUser(user) ? user : "";
    }

    /** @param hash against which the credential was verified; the password may have changed since */
    private Proof whilePasswordIs(String user, String hash, long endsAtMillis) {
        String credential = PASSWORD + secrets.sign("password." + hash) + " " + user;
        return new Proof(
                user, () -> rights.passwordHash(user).equals(hash), endsAtMillis, credential, Access.passwordId(hash));
    }

    private Optional<Proof> ofBasic(String user, String password, String address) {
        Optional<Proof> proof = ofToken(password);
        return proof.isPresent() || TokenSecret.parse(password).isPresent()
                ? proof
                : matchingHash(user, password, address).map(hash -> whilePasswordIs(user, hash, 0));
    }

    private static Optional<String[]> nameAndPassword(String encoded) {
        String both;
        try {
            both = new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
        int colon = both.indexOf(':');
        return colon < 0
                ? Optional.empty()
                : Optional.of(new String[] {both.substring(0, colon), both.substring(colon + 1)});
    }

    /** The hash of the user's password, if that is the password. */
    private Optional<String> matchingHash(String user, String password, String address) {
        String hash = rights.passwordHash(user);
        return passwords.isKnown(password, hash)
                ? Optional.of(hash)
                : failures.check(
                        address, () -> Optional.of(hash).filter(stored -> passwords.matches(password, stored)));
    }

    /** A {@link LoginToken} for whoever knows the password; empty when that is wrong. @throws Problem as {@link #check} */
    Optional<String> logIn(String user, String password, String address) {
        return matchingHash(user, password, address)
                .map(hash -> new LoginToken(user, hash, logins.nextExpiry()).text(secrets::sign));
    }

    /** What the cluster keeps of a password. @throws Problem when it is too long */
    String hash(String user, String password) {
        return passwords.hash(password, rights.passwordHash(user));
    }
}
