package dev.parley.client;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/**
 * One value of ASN.1 DER. This is just enough to hand keys to the JDK in the form that it takes; the JDK does all other parsing.
 * Malformed input causes an {@link IllegalArgumentException} or an {@link IndexOutOfBoundsException}.
 */
record DerValue(int tag, byte[] content) {
    static final int INTEGER = 0x02;
    static final int OCTETS = 0x04;
    static final int IDENTIFIER = 0x06;
    static final int SEQUENCE = 0x30;

    /** Reads the values that follow each other, without descending into them. */
    static List<DerValue> all(byte[] der) {
        List<DerValue> values = new ArrayList<>();
        for (int at = 0; at < der.length; ) {
            int tag = der[at++] & 0xff;
            long length = der[at++] & 0xff;
            if (length >= 0x80) {
                int bytes = (int) length - 0x80;
                if (bytes == 0 || bytes > 4) {
                    throw new IllegalArgumentException("the data is not valid DER");
                }
                length = new BigInteger(1, der, at, bytes).longValue();
                at += bytes;
            }
            if (length > der.length - at) {
                throw new IllegalArgumentException("the DER data is truncated");
            }
            values.add(new DerValue(tag, Arrays.copyOfRange(der, at, at + (int) length)));
            at += (int) length;
        }
        return values;
    }

    static DerValue first(byte[] der) {
        return all(der).get(0);
    }

    static DerValue sequence(DerValue... parts) {
        var content = new ByteArrayOutputStream();
        for (DerValue part : parts) {
            content.writeBytes(part.encode());
        }
        return new DerValue(SEQUENCE, content.toByteArray());
    }

    static DerValue identifier(String hex) {
        return new DerValue(IDENTIFIER, HexFormat.of().parseHex(hex));
    }

    List<DerValue> parts() {
        return all(content);
    }

    DerValue part(int index) {
        return parts().get(index);
    }

    String hex() {
        return HexFormat.of().formatHex(content);
    }

    byte[] encode() {
        var out = new ByteArrayOutputStream();
        out.write(tag);
        if (content.length < 0x80) {
            out.write(content.length);
        } else {
            int bytes = Integer.BYTES - Integer.numberOfLeadingZeros(content.length) / Byte.SIZE;
            out.write(0x80 + bytes);
            for (int i = bytes - 1; i >= 0; i--) {
                out.write(content.length >> i * Byte.SIZE);
            }
        }
        out.writeBytes(content);
        return out.toByteArray();
    }
}
