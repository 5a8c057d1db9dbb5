package dev.parley.store.command;

import dev.parley.store.access.IssuerSettings;
import dev.parley.store.access.UserName;
import dev.parley.store.data.Bounds;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Limits;
import java.util.List;

/** Changes an issuer of OpenID Connect tokens, or records what a node has verified with one. Requires the role root. */
public sealed interface IssuerCommand extends AccessCommand {
    /** The name of the issuer. */
    String issuer();

    @Override
    default int sinceLevel() {
        return EntryCodec.LEVEL_OF_TEAMS;
    }

    /**
     * Creates or replaces an issuer.
     *
     * @param keepsClientSecret whether the stored secret remains, provided that the URL does
     * @param keys a fixed JSON Web Key Set; empty if nodes fetch the keys from the issuer
     */
    @StoredAs(146)
    record PutIssuer(String issuer, IssuerSettings settings, boolean keepsClientSecret, Bytes keys)
            implements IssuerCommand {
        public PutIssuer {
            Bounds.name(issuer);
            Bounds.size("keys", keys, Limits.ISSUER_KEYS_BYTES_MAX);
        }
    }

    /** Deletes an issuer that no workload uses, together with the people who signed in through it. */
    @StoredAs(147)
    record DeleteIssuer(String issuer) implements IssuerCommand {
        public DeleteIssuer {
            Bounds.name(issuer);
        }

        @Override
        public Space space() {
            return Space.FOR_A_WHILE;
        }
    }

    /**
     * Stores the keys that a node has fetched.
     *
     * @param revision the issuer's revision before the fetch, so that a slow node cannot bring back a withdrawn key
     */
    @StoredAs(148)
    record StoreKeys(String issuer, long revision, Bytes keys) implements IssuerCommand {
        public StoreKeys {
            Bounds.name(issuer);
            Bounds.notNegative("revision", revision);
            Bounds.size("keys", keys, Limits.ISSUER_KEYS_BYTES_MAX);
        }
    }

    /**
     * Creates or updates the user of a person whom the issuer has authenticated, and stores the token of the session.
     *
     * @param user the name for a new user; a known subject keeps its name
     */
    @StoredAs(149)
    record SignIn(
            String issuer,
            String subject,
            String user,
            List<String> roles,
            String tokenId,
            Bytes hash,
            long expiresAtMillis)
            implements IssuerCommand {
        /** The limit of OpenID Connect Core, section 2. */
        public static final int SUBJECT_CHARS_MAX = 255;

        public SignIn {
            Bounds.name(issuer);
            Bounds.within("the length of the subject", subject.length(), 1, SUBJECT_CHARS_MAX);
            UserName.check(user);
            roles = Bounds.list("roles", roles, Limits.LABELS_MAX);
            roles.forEach(Bounds::name);
            Bounds.name(tokenId);
            Bounds.size("hash", hash, Limits.FINGERPRINT_BYTES_MAX);
            Bounds.within("expires", expiresAtMillis, 1, Long.MAX_VALUE);
        }
    }
}
