package dev.parley.store.backup;

import java.util.regex.Pattern;

/**
 * An archive: lines of text, each of which may have the bytes of a file behind it. Everything is covered by a hash: a
 * file by the one in its line, everything by the one in the last line, and that line must be the last thing there is.
 *
 * <pre>
 *   parley-backup 1
 *   cluster parley                            the cluster it was taken of
 *   taken 1790000000000                       when, Unix ms, by the clock of the node that was asked
 *   file MANIFEST 391 sha256 ab…              as many bytes follow, and then at once the next line
 *   file 12.table 131140 sha256 cd…           each file that the manifest names, in its order
 *   end sha256 ef…                            of every byte before this line
 * </pre>
 *
 * <p>From format level 21 on, the chat follows as {@link dev.parley.store.table.Attachments}: the text of its
 * {@link dev.parley.store.chat.ChatExtent}, the manifest of its tables, and each file that this manifest names.
 */
final class ArchiveFormat {
    static final String NAME = "parley-backup ";
    static final String FIRST_LINE = NAME + "1";
    static final String MANIFEST = "MANIFEST";

    /** Precedes the names of the chat's files in findings, and when the files are extracted. */
    static final String CHAT = "chat/";

    static final String CHAT_EXTENT = CHAT + "EXTENT";
    static final String CHAT_MANIFEST = CHAT + MANIFEST;

    static final Pattern CLUSTER = Pattern.compile("cluster ([A-Za-z0-9][A-Za-z0-9._-]{0,127})");
    static final Pattern TAKEN = Pattern.compile("taken (\\d{1,15})");
    static final Pattern FILE =
            Pattern.compile("file (MANIFEST|\\d{1,18}\\.(?:table|values)) (\\d{1,18}) sha256 ([0-9a-f]{64})");
    static final Pattern END = Pattern.compile("end sha256 ([0-9a-f]{64})");

    /** No line is longer. */
    static final int LINE_BYTES_MAX = 256;

    /** A manifest is read as a whole; one of so many bytes names more tables than there ever are. */
    static final int MANIFEST_BYTES_MAX = 16 << 20;

    static final int CHUNK_BYTES = 1 << 18;

    private ArchiveFormat() {}

    static String file(String name, long sizeBytes, String sha256) {
        return "file " + name + " " + sizeBytes + " sha256 " + sha256;
    }
}
