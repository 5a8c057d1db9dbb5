package dev.parley.store.access;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bounds;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** How a user is tied to the identities of an issuer. */
public sealed interface UserBinding {
    /** The name of the issuer; empty for a local user. */
    String issuer();

    /** A user that no issuer can authenticate. */
    record Local() implements UserBinding {
        @Override
        public String issuer() {
            return "";
        }
    }

    /** The user of every JWT from the issuer that has all of these claims. */
    record Workload(String issuer, Map<String, String> claims) implements UserBinding {
        public static final int CLAIMS_MAX = 16;

        /** The limit on all names and values together. Nodes keep the claims of all users in memory. */
        public static final int CLAIM_CHARS_MAX = 1_024;

        public Workload {
            Bounds.name(issuer);
            Bounds.within("the number of claims", claims.size(), 1, CLAIMS_MAX);
            int length = claims.entrySet().stream()
                    .mapToInt(
                            claim -> claim.getKey().length() + claim.getValue().length())
                    .sum();
            Bounds.within("the total length of the claims", length, 0, CLAIM_CHARS_MAX);
            claims = Collections.unmodifiableMap(new TreeMap<>(claims)); // sorted, so all nodes store the same bytes
        }

        /** Whether every token that matches the other binding also matches this one. */
        public boolean covers(Workload other) {
            return issuer.equals(other.issuer) && other.claims.entrySet().containsAll(claims.entrySet());
        }
    }

    /** A user that was created by signing in. The issuer's JWTs are not bearer tokens for this user. */
    record Person(String issuer, String subject) implements UserBinding {}

    default void writeTo(BinaryWriter out) {
        switch (this) {
            case Local local -> out.u8(0);
            case Workload workload -> {
                out.u8(1).text(issuer()).i32(workload.claims().size());
                workload.claims().forEach((name, value) -> out.text(name).text(value));
            }
            case Person person -> out.u8(2).text(issuer()).text(person.subject());
        }
    }

    static UserBinding read(BinaryReader in) {
        int kind = in.u8();
        return switch (kind) {
            case 0 -> new Local();
            case 1 -> new Workload(in.text(), readClaims(in));
            case 2 -> new Person(in.text(), in.text());
            default -> throw new IllegalArgumentException("unknown kind of user binding " + kind);
        };
    }

    private static Map<String, String> readClaims(BinaryReader in) {
        Map<String, String> claims = new TreeMap<>();
        for (int left = in.count(Workload.CLAIMS_MAX); left > 0; left--) {
            claims.put(in.text(), in.text());
        }
        return claims;
    }
}
