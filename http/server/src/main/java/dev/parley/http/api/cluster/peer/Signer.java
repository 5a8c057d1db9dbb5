package dev.parley.http.api.cluster.peer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Signs with the cluster's secret. While that is exchanged, other nodes may sign with another one that this node admits. Any thread. */
public interface Signer {
    /** A signature that only nodes of the cluster can make, in printable ASCII. */
    String sign(String text);

    /**
     * Tries one admitted secret after the other.
     *
     * @param check gets what signs with a secret, and answers empty when the signature is not of that one
     */
    default <T> Optional<T> withAnySecret(Function<UnaryOperator<String>, Optional<T>> check) {
        return check.apply(this::sign);
    }

    /** Whether a node of the cluster made this signature of the text; takes the same time for every wrong one. */
    default boolean hasSigned(String text, String signature) {
        return withAnySecret(sign -> Optional.of(sign.apply(text))
                        .filter(right -> MessageDigest.isEqual(right.getBytes(UTF_8), signature.getBytes(UTF_8))))
                .isPresent();
    }
}
