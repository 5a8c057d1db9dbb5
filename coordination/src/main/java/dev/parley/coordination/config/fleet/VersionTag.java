package dev.parley.coordination.config.fleet;

import com.google.common.base.Splitter;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The {@code ETag} for an instance that reports in its polls. The tag carries all that a node must remember between two polls, so an instance
 * can move to any node, and a repeated poll causes no write.
 *
 * @param digest of the layers as the instance sees them
 * @param rollouts the unfinished roll-outs whose values they contain
 * @param layerHashes one for each layer that the instance reads; 0 for a layer without entries
 * @param unreported bit n is set if layer n has changed since the instance was last recorded as healthy
 * @param isRejectionRecorded whether the layers have been recorded as rejected
 */
public record VersionTag(
        String digest,
        List<Long> rollouts,
        long revision,
        List<Integer> layerHashes,
        int unreported,
        boolean isRejectionRecorded) {
    private static final Pattern FORM = Pattern.compile(
            "(?:W/)?\"?v\\.([0-9a-f]{1,64})\\.([0-9-]{0,2000})\\.([0-9]{1,18})\\.([0-9a-f]{0,248})\\.([0-9a-f]{1,8})\\.([01])\"?");
    private static final int HASH_DIGITS = 8;

    /** The tag of a response with new values, after the version that the instance had before. */
    public static VersionTag after(
            Optional<VersionTag> former, String digest, List<Long> rollouts, long revision, List<Integer> layerHashes) {
        var tag = new VersionTag(digest, rollouts, revision, layerHashes, 0, false);
        int unreported = tag.layersChangedSince(former)
                | former.map(VersionTag::unreported).orElse(0);
        return new VersionTag(digest, rollouts, revision, layerHashes, unreported, false);
    }

    /** Empty for any other text, such as the tag of a node of version 1.0. */
    public static Optional<VersionTag> parse(String text) {
        Matcher parts = FORM.matcher(text.strip());
        if (!parts.matches() || parts.group(4).length() % HASH_DIGITS != 0) {
            return Optional.empty();
        }
        List<Long> rollouts = Splitter.on('-')
                .omitEmptyStrings()
                .splitToStream(parts.group(2))
                .filter(id -> id.length() <= 18)
                .map(Long::valueOf)
                .toList();
        List<Integer> hashes = IntStream.range(0, parts.group(4).length() / HASH_DIGITS)
                .mapToObj(i -> HexFormat.fromHexDigits(parts.group(4), i * HASH_DIGITS, (i + 1) * HASH_DIGITS))
                .toList();
        return Optional.of(new VersionTag(
                parts.group(1),
                rollouts,
                Long.parseLong(parts.group(3)),
                hashes,
                HexFormat.fromHexDigits(parts.group(5)),
                parts.group(6).equals("1")));
    }

    public String text() {
        StringBuilder text = new StringBuilder(128).append("v.").append(digest).append('.');
        for (int i = 0; i < rollouts.size(); i++) {
            text.append(i == 0 ? "" : "-").append(rollouts.get(i));
        }
        text.append('.').append(revision).append('.');
        layerHashes.forEach(hash -> text.append(HexFormat.of().toHexDigits((int) hash)));
        return text.append('.')
                .append(Integer.toHexString(unreported))
                .append(isRejectionRecorded ? ".1" : ".0")
                .toString();
    }

    public boolean names(String otherDigest, List<Long> otherRollouts) {
        return digest.equals(otherDigest) && rollouts.equals(otherRollouts);
    }

    /** As a bit mask. Without a former version, every layer that has entries is new. */
    int layersChangedSince(Optional<VersionTag> former) {
        List<Integer> before = former.map(VersionTag::layerHashes).orElse(List.of());
        int changed = 0;
        for (int i = 0; i < layerHashes.size(); i++) {
            changed |= layerHashes.get(i) == (i < before.size() ? before.get(i).intValue() : 0) ? 0 : 1 << i;
        }
        return changed;
    }

    VersionTag asApplied() {
        return new VersionTag(digest, rollouts, revision, layerHashes, 0, false);
    }

    VersionTag asRejected(int layers) {
        return new VersionTag(digest, rollouts, revision, layerHashes, unreported | layers, true);
    }
}
