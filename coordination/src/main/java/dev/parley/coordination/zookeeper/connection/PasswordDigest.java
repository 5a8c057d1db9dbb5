package dev.parley.coordination.zookeeper.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.Security;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;

/** How the servers hash a password. An ACL holds the hash, so an ACL made with another algorithm admits nobody. */
record PasswordDigest(String algorithm) {
    static final String USER_PREFIX = "parley:";

    /** The algorithm of a server in this process. */
    static PasswordDigest ofThisProcess() {
        return new PasswordDigest(System.getProperty(DigestAuthenticationProvider.DIGEST_ALGORITHM_KEY, "SHA1"));
    }

    /** The algorithm with which the ACL names one of the secrets; empty if it names none. */
    static Optional<PasswordDigest> usedIn(List<ACL> acl, List<String> secrets) {
        List<Id> named = acl.stream().map(ACL::getId).toList();
        return Security.getAlgorithms("MessageDigest").stream()
                .map(PasswordDigest::new)
                .filter(digest -> secrets.stream().map(digest::id).anyMatch(named::contains))
                .findAny();
    }

    Id id(String secret) {
        try {
            byte[] hash = MessageDigest.getInstance(algorithm)
                    .digest(EnsembleConnection.credentials(secret).getBytes(UTF_8));
            return new Id("digest", USER_PREFIX + Base64.getEncoder().encodeToString(hash));
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("this Java runtime does not support " + algorithm, missing);
        }
    }
}
