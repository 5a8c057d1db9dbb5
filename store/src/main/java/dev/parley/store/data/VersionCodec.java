package dev.parley.store.data;

/**
 * A {@link Version} as the tables keep it. The mod revision is not in the bytes: it is part of the table's own key.
 *
 * <pre>
 *   bytes  field
 *       1  kind: 1 live, 2 tombstone (then nothing follows)
 *       8  create revision
 *       8  version
 *       8  lease, 0 for none
 *       n  content type: a code, and when that is 0 a 2-byte length and UTF-8
 *    rest  value
 * </pre>
 */
public final class VersionCodec {
    private static final int LIVE = 1;
    private static final int TOMBSTONE = 2;

    private static final Bytes ENCODED_TOMBSTONE = Bytes.wrap(new byte[] {TOMBSTONE});

    /** What precedes the value if the content type has a code, as most have. */
    public static final int HEAD_BYTES = 26;

    private VersionCodec() {}

    public static Bytes encode(Version version) {
        return switch (version) {
            case Version.Live live ->
                writeHead(new BinaryWriter(HEAD_BYTES + live.value().size()), live)
                        .raw(live.value().unsafeArray())
                        .toBytes();
            case Version.Tombstone gone -> ENCODED_TOMBSTONE;
        };
    }

    /** The encoded version without its value, for a caller that copies the value to its place itself. */
    public static Bytes encodeHead(Version version) {
        return version instanceof Version.Live live
                ? writeHead(new BinaryWriter(HEAD_BYTES), live).toBytes()
                : ENCODED_TOMBSTONE;
    }

    private static BinaryWriter writeHead(BinaryWriter out, Version.Live live) {
        return out.u8(LIVE)
                .i64(live.createRevision())
                .i64(live.version())
                .i64(live.lease())
                .contentType(live.contentType());
    }

    /**
     * Decodes a version from two parts. Usually {@code rest} is the value, and then it is not copied.
     *
     * @param head the first {@link #HEAD_BYTES} bytes
     * @throws Malformed when the parts are not an encoded version
     */
    public static Version decode(long modRevision, Bytes head, Bytes rest) {
        if (head.at(HEAD_BYTES - 1) != ContentTypes.SPELLED_OUT
                && decode(modRevision, head) instanceof Version.Live live) {
            return new Version.Live(
                    live.createRevision(), modRevision, live.version(), live.lease(), live.contentType(), rest);
        }
        BinaryWriter whole = new BinaryWriter(head.size() + rest.size());
        return decode(
                modRevision,
                whole.raw(head.unsafeArray()).raw(rest.unsafeArray()).toBytes());
    }

    /** @throws Malformed when these bytes are not an encoded version */
    public static Version decode(long modRevision, Bytes encoded) {
        return decode(modRevision, new BinaryReader(encoded));
    }

    /** Reads all that is left of {@code in}. @throws Malformed when it is not an encoded version */
    public static Version decode(long modRevision, BinaryReader in) {
        return switch (in.u8()) {
            case LIVE -> {
                long createRevision = in.i64();
                long version = in.i64();
                long lease = in.i64();
                String contentType = in.contentType();
                yield new Version.Live(createRevision, modRevision, version, lease, contentType, in.rest());
            }
            case TOMBSTONE -> {
                in.expectEnd();
                yield new Version.Tombstone(modRevision);
            }
            default ->
                throw new Malformed("the stored data is damaged: a version of a key is neither a value nor a deletion");
        };
    }

    /** Whether an encoded version that begins with {@code first} is a tombstone. */
    public static boolean isTombstone(byte first) {
        return first == TOMBSTONE;
    }
}
