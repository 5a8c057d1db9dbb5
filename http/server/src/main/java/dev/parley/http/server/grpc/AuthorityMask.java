package dev.parley.http.server.grpc;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.eclipse.jetty.http2.Flags;
import org.eclipse.jetty.http2.frames.FrameType;

/**
 * Overwrites the {@code :authority} of every HTTP/2 request on one connection before Jetty parses it.
 *
 * <p>etcd ignores the authority, so its clients send values such as {@code http://host:2379} or {@code #initially=[host:2379]}. Jetty
 * closes the connection when it decodes one, and has no setting or hook to prevent that. This class follows the frames and the HPACK
 * encoding (RFC 7541) byte by byte, wherever the input is split, and replaces the value with a valid host name of the same encoded length.
 * The replacement decodes to fewer characters than the original, or to as many, so Jetty's header table keeps every entry that the client
 * may still refer to. Malformed input is left for Jetty to refuse.
 */
public final class AuthorityMask {
    private static final byte[] PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final int FRAME_HEADER_BYTES = 9;
    private static final int PRIORITY_BYTES = 5;

    private static final int AUTHORITY_INDEX = 1;
    private static final byte[] NAME = ":authority".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] HUFFMAN_NAME = {(byte) 0xB8, 0x3B, 0x53, 0x39, (byte) 0xEC, 0x32, 0x7D, 0x7F};

    /** The Huffman code of {@code $+}: at 12 bits a character, it is less dense than any real authority. */
    private static final byte[] HUFFMAN_FILLER = {(byte) 0xFF, (byte) 0xCF, (byte) 0xFB};

    /** The Huffman code of {@code X}. */
    private static final byte HUFFMAN_LETTER = (byte) 0xFC;

    /** The part of a header field that the next byte belongs to. */
    private enum Part {
        START,
        INDEX,
        NAME_INDEX,
        NAME_LENGTH,
        NAME,
        VALUE_LENGTH,
        VALUE
    }

    private int prefaceRead;
    private boolean isOtherProtocol;

    private final byte[] frameHeader = new byte[FRAME_HEADER_BYTES];
    private int frameHeaderRead;
    private int payloadLeft;
    private boolean awaitsPadLength;
    private int skipBefore;
    private int skipAfter;

    private Part part = Part.START;
    private boolean isInteger;
    private int shift;
    private long number;
    private boolean isHuffman;
    private long stringRead;
    private final byte[] name = new byte[NAME.length];
    private boolean isAuthority;

    /** @param filled how many bytes at the end of the buffer have just arrived from the client */
    public void apply(ByteBuffer buffer, int filled) {
        int end = buffer.limit();
        int at = end - Math.max(0, filled);
        while (at < end && !isOtherProtocol) {
            if (prefaceRead < PREFACE.length) {
                isOtherProtocol = buffer.get(at++) != PREFACE[prefaceRead++];
            } else if (payloadLeft == 0) {
                readFrameHeader(buffer.get(at++));
            } else if (awaitsPadLength) {
                awaitsPadLength = false;
                skipAfter = Byte.toUnsignedInt(buffer.get(at++));
                payloadLeft--;
            } else if (payloadLeft <= skipAfter) {
                int skipped = Math.min(payloadLeft, end - at);
                at += skipped;
                payloadLeft -= skipped;
            } else {
                if (skipBefore > 0) {
                    skipBefore--;
                } else {
                    buffer.put(at, readHeaderBlock(buffer.get(at)));
                }
                at++;
                payloadLeft--;
            }
        }
    }

    private void readFrameHeader(byte next) {
        frameHeader[frameHeaderRead++] = next;
        if (frameHeaderRead < FRAME_HEADER_BYTES) {
            return;
        }
        frameHeaderRead = 0;
        payloadLeft = ByteBuffer.wrap(frameHeader).getInt() >>> 8;
        boolean isHeaders = frameHeader[3] == FrameType.HEADERS.getType();
        awaitsPadLength = isHeaders && (frameHeader[4] & Flags.PADDING) != 0;
        skipBefore = isHeaders && (frameHeader[4] & Flags.PRIORITY) != 0 ? PRIORITY_BYTES : 0;
        skipAfter = isHeaders || frameHeader[3] == FrameType.CONTINUATION.getType() ? 0 : payloadLeft;
    }

    /** Returns the byte that Jetty should see in place of this one. */
    private byte readHeaderBlock(byte next) {
        switch (part) {
            case START -> startField(next);
            case INDEX, NAME_INDEX -> continueInteger(next);
            case NAME_LENGTH, VALUE_LENGTH -> {
                if (isInteger) {
                    continueInteger(next);
                } else {
                    isHuffman = next < 0;
                    startInteger(next, 7);
                }
            }
            case NAME -> {
                if (stringRead < name.length) {
                    name[(int) stringRead] = next;
                }
                if (++stringRead == number) {
                    byte[] wanted = isHuffman ? HUFFMAN_NAME : NAME;
                    isAuthority =
                            number == wanted.length && Arrays.equals(name, 0, wanted.length, wanted, 0, wanted.length);
                    part = Part.VALUE_LENGTH;
                }
            }
            case VALUE -> {
                byte shown = isAuthority ? filler() : next;
                if (++stringRead == number) {
                    part = Part.START;
                }
                return shown;
            }
        }
        return next;
    }

    private void startField(byte first) {
        boolean isIndexed = (first & 0x80) != 0;
        boolean isAddedToTable = (first & 0x40) != 0;
        boolean isTableSize = !isAddedToTable && (first & 0x20) != 0;
        part = isIndexed || isTableSize ? Part.INDEX : Part.NAME_INDEX;
        startInteger(first, isIndexed ? 7 : isAddedToTable ? 6 : isTableSize ? 5 : 4);
    }

    private void startInteger(byte first, int prefixBits) {
        int mask = (1 << prefixBits) - 1;
        number = first & mask;
        shift = 0;
        isInteger = number == mask;
        if (!isInteger) {
            endInteger();
        }
    }

    private void continueInteger(byte next) {
        number += (long) (next & 0x7F) << shift;
        shift = Math.min(shift + 7, Integer.SIZE);
        isInteger = next < 0;
        if (!isInteger) {
            endInteger();
        }
    }

    private void endInteger() {
        stringRead = 0;
        if (part == Part.NAME_INDEX) {
            isAuthority = number == AUTHORITY_INDEX;
        }
        part = switch (part) {
            case NAME_INDEX -> number == 0 ? Part.NAME_LENGTH : Part.VALUE_LENGTH;
            case NAME_LENGTH -> number == 0 ? Part.VALUE_LENGTH : Part.NAME;
            case VALUE_LENGTH -> number == 0 ? Part.START : Part.VALUE;
            default -> Part.START;
        };
    }

    private byte filler() {
        if (!isHuffman) {
            return 'x';
        }
        boolean isInWholeFiller = stringRead < number - number % HUFFMAN_FILLER.length;
        return isInWholeFiller ? HUFFMAN_FILLER[(int) (stringRead % HUFFMAN_FILLER.length)] : HUFFMAN_LETTER;
    }
}
