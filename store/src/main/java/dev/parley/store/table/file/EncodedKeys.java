package dev.parley.store.table.file;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * The keys of tables, in unsigned byte order. One table holds three families, told apart by the first byte.
 *
 * <pre>
 *   version   01  keyspace  key bytes, 00 as 00 FF  00  (2^63 - 1 - revision), 8 bytes, so that the newest comes first
 *   revision  02  revision, 8 bytes
 *   cell      03  name
 * </pre>
 *
 * The first byte of the revision is below 80, so what follows a 00 tells whether the key ends there, and keys keep their order.
 */
public final class EncodedKeys {
    public static final byte VERSION = 1;
    public static final byte REVISION = 2;
    static final byte CELL = 3;

    /** Longest name of a system cell; with it every key fits a node of a table. */
    static final int CELL_NAME_BYTES_MAX = 2048;

    private static final int REVISION_BYTES = Long.BYTES;

    /** Behind a 00 that belongs to a key. */
    private static final byte IN_KEY = (byte) 0xFF;

    /** Behind a 00 that ends a key: above all revisions, and below {@link #IN_KEY}. */
    private static final byte BEHIND_REVISIONS = (byte) 0x80;

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private EncodedKeys() {}

    /** Of a version; also where to look for the newest version at or below {@code revision}. */
    public static byte[] version(Keyspace keyspace, Key key, long revision) {
        byte[] encoded = bound(keyspace, key.bytes().unsafeArray(), 1 + REVISION_BYTES);
        LONG.set(encoded, encoded.length - REVISION_BYTES, Long.MAX_VALUE - revision);
        return encoded;
    }

    /** Family, keyspace and key, with room behind it. */
    private static byte[] bound(Keyspace keyspace, byte[] key, int room) {
        int zeros = zeros(key, 0, key.length);
        byte[] encoded = new byte[2 + key.length + zeros + room];
        encoded[0] = VERSION;
        encoded[1] = keyspace.code();
        if (zeros == 0) {
            System.arraycopy(key, 0, encoded, 2, key.length);
            return encoded;
        }
        int size = 2;
        for (byte unit : key) {
            encoded[size++] = unit;
            if (unit == 0) {
                encoded[size++] = IN_KEY;
            }
        }
        return encoded;
    }

    private static int zeros(byte[] bytes, int from, int to) {
        int zeros = 0;
        for (int i = from; i < to; i++) {
            if (bytes[i] == 0) {
                zeros++;
            }
        }
        return zeros;
    }

    /** Whether a version key, or a bound of some, is in {@link Keyspace#KV}, which comes before all others. */
    public static boolean isOfUser(byte[] version) {
        return version[1] == Keyspace.KV.code();
    }

    public static long revisionOf(byte[] version) {
        return Long.MAX_VALUE - (long) LONG.get(version, version.length - REVISION_BYTES);
    }

    /** The same version key, but at another revision. */
    public static byte[] atRevision(byte[] version, long revision) {
        byte[] other = version.clone();
        LONG.set(other, other.length - REVISION_BYTES, Long.MAX_VALUE - revision);
        return other;
    }

    public static Key keyOf(byte[] version) {
        int end = version.length - REVISION_BYTES - 1;
        int zeros = zeros(version, 2, end);
        if (zeros == 0) {
            return new Key(Bytes.wrap(Arrays.copyOfRange(version, 2, end)));
        }
        byte[] key = new byte[end - 2 - zeros];
        int from = 2;
        for (int i = 0; i < key.length; i++) {
            key[i] = version[from];
            from += key[i] == 0 ? 2 : 1;
        }
        return new Key(Bytes.wrap(key));
    }

    /** Whether two version keys name the same user key. */
    public static boolean sameKey(byte[] one, byte[] other) {
        return one.length == other.length
                && Arrays.equals(one, 0, one.length - REVISION_BYTES, other, 0, one.length - REVISION_BYTES);
    }

    /** Whether two encoded keys are about the same; versions of one key are. */
    public static boolean sameSubject(byte[] one, byte[] other) {
        int length = subjectLength(one);
        return length == subjectLength(other) && Arrays.equals(one, 0, length, other, 0, length);
    }

    /** How many bytes of an encoded key name what it is about: of a version all but the revision. */
    public static int subjectLength(byte[] encoded) {
        return encoded[0] == VERSION ? encoded.length - REVISION_BYTES : encoded.length;
    }

    /** Where keys at or above {@code bound} begin. */
    public static byte[] versionBound(Keyspace keyspace, Bytes bound) {
        return bound(keyspace, bound.unsafeArray(), 0);
    }

    public static byte[] endOfKeyspace(Keyspace keyspace) {
        return new byte[] {VERSION, (byte) (keyspace.code() + 1)};
    }

    /** The end of the keyspace in which an encoded version key or bound lies. */
    public static byte[] endOfKeyspace(byte[] version) {
        return new byte[] {VERSION, (byte) (version[1] + 1)};
    }

    /** Behind every version of the key of {@code version}, and before any other key. */
    public static byte[] behindKey(byte[] version) {
        byte[] end = Arrays.copyOf(version, version.length - REVISION_BYTES + 1);
        end[end.length - 1] = BEHIND_REVISIONS;
        return end;
    }

    /** Before every version of the key of {@code version}, and behind any other key. */
    public static byte[] beforeKey(byte[] version) {
        return Arrays.copyOf(version, version.length - REVISION_BYTES);
    }

    public static byte[] revision(long revision) {
        byte[] encoded = new byte[1 + REVISION_BYTES];
        encoded[0] = REVISION;
        LONG.set(encoded, 1, revision);
        return encoded;
    }

    public static long recordedRevision(byte[] encoded) {
        return (long) LONG.get(encoded, 1);
    }

    public static byte[] cell(Bytes name) {
        if (name.size() > CELL_NAME_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "a cell's name must be at most " + CELL_NAME_BYTES_MAX + " bytes, was " + name.size());
        }
        byte[] encoded = new byte[1 + name.size()];
        encoded[0] = CELL;
        System.arraycopy(name.unsafeArray(), 0, encoded, 1, name.size());
        return encoded;
    }

    public static Bytes cellName(byte[] encoded) {
        return Bytes.wrap(Arrays.copyOfRange(encoded, 1, encoded.length));
    }

    /** The first encoded key that does not start with {@code prefix}, which starts with a family's byte. */
    public static byte[] endOfPrefix(byte[] prefix) {
        int last = prefix.length - 1;
        while (prefix[last] == (byte) 0xFF) {
            last--;
        }
        byte[] end = Arrays.copyOf(prefix, last + 1);
        end[last]++;
        return end;
    }
}
