package dev.parley.store.view;

import dev.parley.store.access.AccessKind;
import dev.parley.store.access.IssuerSettings;
import dev.parley.store.access.Permission;
import dev.parley.store.access.Permissions;
import dev.parley.store.access.Rights;
import dev.parley.store.access.UserBinding;
import dev.parley.store.access.UserName;
import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.Submission;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Limits;
import dev.parley.store.data.MapView;
import dev.parley.store.data.RecordTail;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.data.Tagged;
import dev.parley.store.data.Version;
import dev.parley.store.merkle.Sha256;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Users, roles, tokens and issuers, read from any view. Each is a version in {@link Keyspace#ACCESS}, so that they have a history; its key is
 * {@code user/}, {@code role/}, {@code token/} or {@code issuer/} and the name.
 */
public final class Access {
    /** The role that may do everything. It is always there. */
    public static final String ROOT = "root";

    private Access() {}

    /** How rights are enforced. The codes are in the log. */
    public enum Mode {
        /** Everybody may do everything. */
        OFF,
        /** As {@link #OFF}, but nodes remember what would have been refused. */
        OBSERVE,
        ENFORCE
    }

    /** @param since the revision that changed a user, a role, a token or the mode last; 0 before the first */
    public record State(Mode mode, long since) {
        static final State START = new State(Mode.OFF, 0);

        /** Whether the cluster has ever had a user, a role, an issuer or another mode. */
        public boolean isConfigured() {
            return since > 0;
        }
    }

    /**
     * What stands under a name.
     *
     * @param revision that changed it last
     */
    public sealed interface Entry {
        String name();

        long revision();
    }

    public record Role(String name, Permissions permissions, long revision) implements Entry {}

    /** @param passwordHash by bcrypt; empty for a user without a password */
    public record User(String name, List<String> roles, String passwordHash, UserBinding binding, long revision)
            implements Entry {}

    /**
     * A trusted OpenID Connect provider.
     *
     * @param fetchesKeys false if an administrator supplied the keys
     * @param keys a JSON Web Key Set; empty until the first fetch
     */
    public record Issuer(String name, IssuerSettings settings, boolean fetchesKeys, Bytes keys, long revision)
            implements Entry {}

    /**
     * One of the secrets of a user.
     *
     * @param hash SHA-256 over the cluster's id and the secret
     * @param expiresAtMillis Unix; 0: never
     * @param passwordId see {@link AccessCommand.PutToken}
     */
    public record Token(
            String name,
            String user,
            Bytes hash,
            long expiresAtMillis,
            long revision,

            @Tagged(tag = 1, level = EntryCodec.LEVEL_OF_SAFE_DEFAULTS)
            String passwordId)
            implements Entry {
        public boolean isOver(long nowMillis) {
            return expiresAtMillis != 0 && expiresAtMillis <= nowMillis;
        }
    }

    /** The kinds of entries, each with its own names. */
    public enum Family {
        USER("user", CountedLimit.USERS, Access::user),
        ROLE("role", CountedLimit.ROLES, Access::role),
        TOKEN("token", CountedLimit.TOKENS, Access::token),
        ISSUER("issuer", CountedLimit.ISSUERS, Access::issuer);

        private final String text;
        private final CountedLimit limit;
        private final BiFunction<String, Version.Live, Entry> decode;

        Family(String text, CountedLimit limit, BiFunction<String, Version.Live, Entry> decode) {
            this.text = text;
            this.limit = limit;
            this.decode = decode;
        }

        public String text() {
            return text;
        }

        public CountedLimit limit() {
            return limit;
        }

        public Key keyOf(String name) {
            return Key.of(text + "/" + name);
        }
    }

    public static State state(MapView view) {
        return view.cell(SystemKeys.ACCESS)
                .map(content -> {
                    BinaryReader in = new BinaryReader(content);
                    return new State(Mode.values()[in.u8()], in.i64());
                })
                .orElse(State.START);
    }

    public static void putState(StateMap map, State state) {
        map.putCell(
                SystemKeys.ACCESS,
                new BinaryWriter(16)
                        .u8(state.mode().ordinal())
                        .i64(state.since())
                        .toBytes());
    }

    public static Optional<User> user(MapView view, String name, long revision) {
        return find(view, Family.USER, name, revision).map(User.class::cast);
    }

    /** Identifies a password by its hash. Without the salt in that hash, the id is of no use for guessing the password. */
    public static String passwordId(String passwordHash) {
        return HexFormat.of()
                .formatHex(Sha256.begin().digest(Bytes.utf8(passwordHash).unsafeArray()), 0, 16);
    }

    /** The revision that created the user who now has this name; 0 if there is no such user. */
    public static long creationOfUser(MapView view, String name) {
        return UserName.isValid(name)
                ? view.liveAt(Keyspace.ACCESS, Family.USER.keyOf(name), Long.MAX_VALUE)
                        .map(Version.Live::createRevision)
                        .orElse(0L)
                : 0;
    }

    public static Optional<Role> role(MapView view, String name, long revision) {
        return find(view, Family.ROLE, name, revision).map(Role.class::cast);
    }

    public static Optional<Token> token(MapView view, String id, long revision) {
        return find(view, Family.TOKEN, id, revision).map(Token.class::cast);
    }

    public static Optional<Issuer> issuer(MapView view, String name, long revision) {
        return find(view, Family.ISSUER, name, revision).map(Issuer.class::cast);
    }

    public static List<Issuer> issuers(MapView view, long revision) {
        return all(view, Family.ISSUER, revision).stream()
                .map(Issuer.class::cast)
                .toList();
    }

    public static List<User> users(MapView view, long revision) {
        return all(view, Family.USER, revision).stream().map(User.class::cast).toList();
    }

    /** The ids of up to {@code countMax} tokens that meet a condition. */
    public static List<String> tokenIds(MapView view, long revision, Predicate<Token> condition, int countMax) {
        List<String> ids = new ArrayList<>();
        visit(view, Family.TOKEN, revision, token -> {
            if (condition.test((Token) token)) {
                ids.add(token.name());
            }
            return ids.size() < countMax;
        });
        return ids;
    }

    public static void visitTokens(MapView view, long revision, Consumer<Token> visitor) {
        visit(view, Family.TOKEN, revision, token -> {
            visitor.accept((Token) token);
            return true;
        });
    }

    public static Optional<Entry> find(MapView view, Family family, String name, long revision) {
        if (Bytes.utf8(family.text + "/" + name).size() > Key.SIZE_BYTES_MAX) {
            return Optional.empty(); // clients may ask for any name
        }
        return view.liveAt(Keyspace.ACCESS, family.keyOf(name), revision).map(live -> family.decode.apply(name, live));
    }

    /** All entries of a family, in the order of their names. */
    public static List<Entry> all(MapView view, Family family, long revision) {
        List<Entry> all = new ArrayList<>();
        visit(view, family, revision, all::add);
        return all;
    }

    private static void visit(MapView view, Family family, long revision, Predicate<Entry> continues) {
        String prefix = family.text() + "/";
        view.scan(
                Keyspace.ACCESS,
                KeyRange.prefix(Bytes.utf8(prefix)),
                revision,
                false,
                (key, live) -> continues.test(family.decode.apply(key.toString().substring(prefix.length()), live)));
    }

    /** What a user may do, whatever the mode; nothing when there is no such user. */
    public static Rights rights(MapView view, String user, long revision) {
        if (user.equals(Submission.OPERATOR)) {
            return Rights.ALL;
        }
        return user.isEmpty()
                ? Rights.NONE
                : user(view, user, revision)
                        .map(known -> rights(view, known.roles(), revision))
                        .orElse(Rights.NONE);
    }

    /** What roles allow together. */
    public static Rights rights(MapView view, List<String> roles, long revision) {
        if (roles.contains(ROOT)) {
            return Rights.ALL;
        }
        List<Permission> permissions = new ArrayList<>();
        for (String name : roles) {
            role(view, name, revision)
                    .ifPresent(role -> permissions.addAll(role.permissions().all()));
        }
        return Rights.of(permissions);
    }

    /** The user who made a lease, while rights are observed or enforced; empty when nobody has said who it was. */
    public static Optional<String> ownerOfLease(MapView view, long lease) {
        return view.cell(SystemKeys.leaseOwner(lease)).map(stored -> Ownership.ofLease(view, lease, stored.utf8()));
    }

    public static boolean ownsLease(MapView view, String user, long lease) {
        return ownerOfLease(view, lease).filter(user::equals).isPresent();
    }

    /**
     * Whether all nodes refuse to end the locks of others with a lease, to tie keys to the leases of others, and to change users, roles and
     * tokens with more rights than the caller's. Before all do, none does, because states would differ.
     */
    public static boolean guardsWhatOthersHave(MapView view) {
        return ClusterState.formatLevel(view) >= EntryCodec.LEVEL_OF_GUARDS;
    }

    /** Whether all nodes write down whose processes, hooks and members of groups are. */
    public static boolean hasOwners(MapView view) {
        return ClusterState.formatLevel(view) >= EntryCodec.LEVEL_OF_OWNERS;
    }

    /** The user who registered a process or made a hook; empty when nobody had said who it was. */
    public static Optional<String> ownerOf(MapView view, AccessKind kind, String name) {
        return view.cell(SystemKeys.owner(kind.text(), name)).map(Bytes::utf8);
    }

    /** The names of the processes or hooks of some owners, in order. */
    public static List<String> ownedBy(MapView view, AccessKind kind, Predicate<String> isOwner) {
        Bytes prefix = SystemKeys.owner(kind.text(), "");
        List<String> names = new ArrayList<>();
        view.cells(
                prefix,
                (cell, owner) ->
                        !isOwner.test(owner.utf8()) || names.add(cell.utf8().substring(prefix.size())));
        return names;
    }

    /** Whether a process or a hook belongs to a user who is there. What belongs to nobody may do nothing while rights are enforced. */
    public static boolean isOwned(MapView view, AccessKind kind, String name, long revision) {
        return ownerOf(view, kind, name)
                .filter(owner -> owner.equals(Submission.OPERATOR)
                        || user(view, owner, revision).isPresent())
                .isPresent();
    }

    // -- how entries are stored -----------------------------------------------------------------------------------

    public static Bytes encode(AccessCommand.PutRole put) {
        BinaryWriter out = new BinaryWriter(256);
        put.permissions().writeTo(out);
        return out.toBytes();
    }

    private static Entry role(String name, Version.Live live) {
        return new Role(name, Permissions.read(new BinaryReader(live.value())), live.modRevision());
    }

    public static Bytes encode(AccessCommand.PutUser put, UserBinding binding) {
        BinaryWriter out =
                new BinaryWriter(256).text(put.passwordHash()).i32(put.roles().size());
        put.roles().forEach(out::text);
        if (!(binding instanceof UserBinding.Local)) { // local users are stored as they were before level 11
            binding.writeTo(out);
        }
        return out.toBytes();
    }

    private static Entry user(String name, Version.Live live) {
        BinaryReader in = new BinaryReader(live.value());
        String hash = in.text();
        List<String> roles = List.copyOf(in.list(Limits.LABELS_MAX, in::text));
        UserBinding binding = in.isAtEnd() ? new UserBinding.Local() : UserBinding.read(in);
        return new User(name, roles, hash, binding, live.modRevision());
    }

    public static Bytes encode(IssuerSettings settings, boolean fetchesKeys, Bytes keys) {
        BinaryWriter out = new BinaryWriter(1 << 10);
        settings.writeTo(out);
        return out.flag(fetchesKeys).longBytes(keys).toBytes();
    }

    private static Entry issuer(String name, Version.Live live) {
        BinaryReader in = new BinaryReader(live.value());
        return new Issuer(
                name,
                IssuerSettings.read(in),
                in.flag(),
                in.longBytes(Limits.ISSUER_KEYS_BYTES_MAX),
                live.modRevision());
    }

    public static Bytes encode(AccessCommand.PutToken put) {
        BinaryWriter out = new BinaryWriter(128)
                .text(put.user())
                .shortBytes(put.hash().unsafeArray())
                .i64(put.expiresAtMillis());
        return RecordTail.write(out, put).toBytes();
    }

    /** @param content as {@link #encode(AccessCommand.PutToken)} returns it */
    public static String userOfToken(Bytes content) {
        return new BinaryReader(content).text();
    }

    private static Entry token(String id, Version.Live live) {
        BinaryReader in = new BinaryReader(live.value());
        return RecordTail.read(in, new Token(id, in.text(), in.shortBytes(), in.i64(), live.modRevision(), ""));
    }
}
