package dev.parley.store.command;

import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Permission;
import dev.parley.store.access.Permissions;
import dev.parley.store.access.UserBinding;
import dev.parley.store.access.UserName;
import dev.parley.store.data.Bounds;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Limits;
import dev.parley.store.data.RecordTail;
import dev.parley.store.data.Tagged;
import java.util.List;

/** Changes who may do what. */
public sealed interface AccessCommand extends Command.Conditional
        permits AccessCommand.PutRole,
                AccessCommand.DeleteRole,
                AccessCommand.PutUser,
                AccessCommand.PutBoundUser,
                AccessCommand.DeleteUser,
                AccessCommand.PutToken,
                AccessCommand.DeleteToken,
                AccessCommand.DeleteTokens,
                AccessCommand.SetMode,
                AccessCommand.Initialize,
                IssuerCommand {

    @Override
    default int sinceLevel() {
        return EntryCodec.LEVEL_OF_USERS;
    }

    @Override
    default List<KeyRange> writes(Found found) {
        return List.of();
    }

    /** Nodes below level 8 cannot decode a user's name that is not an ordinary name. */
    private static int levelOfUser(String name) {
        return Bounds.isName(name) ? EntryCodec.LEVEL_OF_USERS : EntryCodec.LEVEL_OF_USER_IDENTITIES;
    }

    /** Makes a role, or changes it. */
    @StoredAs(120)
    record PutRole(String name, Permissions permissions) implements AccessCommand {
        public PutRole {
            Bounds.name(name);
        }

        @Override
        public int sinceLevel() {
            if (permissions.all().stream()
                    .map(Permission::kind)
                    .anyMatch(kind -> kind == AccessKind.SCHEMA || kind == AccessKind.INCIDENT)) {
                return EntryCodec.LEVEL_OF_PLANS;
            }
            if (permissions.all().stream().anyMatch(granted -> granted.profile().isPresent())) {
                return EntryCodec.LEVEL_OF_TEAMS;
            }
            boolean grantsSecrets = permissions.all().stream().anyMatch(granted -> granted.kind() == AccessKind.SECRET);
            return grantsSecrets ? EntryCodec.LEVEL_OF_APP_CONFIG : EntryCodec.LEVEL_OF_USERS;
        }
    }

    /** Deletes a role that no user has. */
    @StoredAs(121)
    record DeleteRole(String name) implements AccessCommand {
        public DeleteRole {
            Bounds.name(name);
        }

        @Override
        public Space space() {
            return Space.FOR_A_WHILE;
        }
    }

    /**
     * Makes a user, or changes it.
     *
     * @param roles {@link #SAME_ROLES} for those that the user has
     * @param passwordHash by bcrypt; empty for a user without a password; {@link #SAME_PASSWORD} for the one that the user has
     */
    @StoredAs(122)
    record PutUser(String name, List<String> roles, String passwordHash) implements AccessCommand {
        /** No hash looks like this. */
        public static final String SAME_PASSWORD = "same";

        /** No role has this name. */
        public static final List<String> SAME_ROLES = List.of("@same");

        public PutUser {
            UserName.check(name);
            roles = Bounds.list("roles", roles, Limits.LABELS_MAX);
            if (!roles.equals(SAME_ROLES)) {
                roles.forEach(Bounds::name);
            }
            Bounds.text("password", passwordHash);
        }

        public boolean keepsRoles() {
            return roles.equals(SAME_ROLES);
        }

        @Override
        public int sinceLevel() {
            return keepsRoles() ? EntryCodec.LEVEL_OF_USER_IDENTITIES : levelOfUser(name);
        }
    }

    /** As {@link PutUser}, and also sets or removes the claims by which JWTs match the user. */
    @StoredAs(150)
    record PutBoundUser(String name, List<String> roles, String passwordHash, UserBinding binding)
            implements AccessCommand {
        public PutBoundUser {
            roles = new PutUser(name, roles, passwordHash).roles();
            if (binding instanceof UserBinding.Person) {
                throw new IllegalArgumentException("only a sign-in binds a user to a person");
            }
        }

        public PutUser user() {
            return new PutUser(name, roles, passwordHash);
        }

        @Override
        public int sinceLevel() {
            return EntryCodec.LEVEL_OF_TEAMS;
        }
    }

    /** Deletes a user and its tokens. */
    @StoredAs(123)
    record DeleteUser(String name) implements AccessCommand {
        public DeleteUser {
            UserName.check(name);
        }

        @Override
        public int sinceLevel() {
            return levelOfUser(name);
        }

        @Override
        public Space space() {
            return Space.FOR_A_WHILE;
        }
    }

    /**
     * Gives a user a token.
     *
     * @param hash SHA-256 over the cluster's id and the secret that the user keeps
     * @param expiresAtMillis Unix; 0: never
     * @param passwordId of the password with which the user obtained the token, and with which it ends; empty if there is none
     */
    @StoredAs(124)
    record PutToken(
            String id,
            String user,
            Bytes hash,
            long expiresAtMillis,

            @Tagged(tag = 1, level = EntryCodec.LEVEL_OF_SAFE_DEFAULTS)
            String passwordId)
            implements AccessCommand {
        public PutToken(String id, String user, Bytes hash, long expiresAtMillis) {
            this(id, user, hash, expiresAtMillis, "");
        }

        public PutToken {
            Bounds.name(id);
            UserName.check(user);
            Bounds.size("hash", hash, Limits.FINGERPRINT_BYTES_MAX);
            Bounds.notNegative("expires", expiresAtMillis);
            Bounds.text("password", passwordId);
        }

        @Override
        public int sinceLevel() {
            return Math.max(levelOfUser(user), RecordTail.level(this));
        }
    }

    @StoredAs(125)
    record DeleteToken(String id) implements AccessCommand {
        public DeleteToken {
            Bounds.name(id);
        }

        @Override
        public Space space() {
            return Space.FOR_A_WHILE;
        }
    }

    /**
     * Revokes all tokens of a user.
     *
     * @param except the id of a token that stays, or empty
     */
    @StoredAs(190)
    record DeleteTokens(String user, String except) implements AccessCommand {
        public DeleteTokens {
            UserName.check(user);
            if (!except.isEmpty()) {
                Bounds.name(except);
            }
        }

        @Override
        public int sinceLevel() {
            return EntryCodec.LEVEL_OF_INTEGRATIONS;
        }

        @Override
        public Space space() {
            return Space.FOR_A_WHILE;
        }
    }

    /** @param mode its code, see {@link dev.parley.store.view.Access.Mode} */
    @StoredAs(126)
    record SetMode(int mode) implements AccessCommand {
        public SetMode {
            Bounds.within("mode", mode, 0, 2);
        }
    }

    /**
     * Creates the first administrator with a token and enforces access control, in one revision. The command has no effect once access
     * control has been configured in any way, so a node that sends it late cannot bring back a revoked token.
     *
     * @param hash see {@link PutToken}
     */
    @StoredAs(127)
    record Initialize(String user, String tokenId, Bytes hash) implements AccessCommand {
        public Initialize {
            Bounds.name(user);
            Bounds.name(tokenId);
            Bounds.size("hash", hash, Limits.FINGERPRINT_BYTES_MAX);
        }

        @Override
        public int sinceLevel() {
            return EntryCodec.LEVEL_OF_INTEGRATIONS;
        }
    }
}
