package dev.parley.http.cli.shared.output;

import java.util.Locale;

/** Says in a few words how far something is. */
final class ProgressText {
    private static final int BAR = 12;

    private ProgressText() {}

    /** What is counted. */
    enum Unit {
        BYTES,
        KEYS,
        SECONDS
    }

    /**
     * Amount, share, rate and the time that is left, as far as they are known.
     *
     * @param done -1 when it is not known
     * @param total 0 when it is not known
     */
    static String of(String doing, Unit unit, long done, long total, long tookNanos) {
        double seconds = tookNanos / 1e9;
        if (done < 0 || unit == Unit.SECONDS && total <= 0) {
            return doing + ", " + time(Math.round(seconds));
        }
        long rate = Math.round(done / seconds);
        String noun = unit == Unit.KEYS ? " keys" : "";
        String speed = unit == Unit.SECONDS ? "" : ", " + amount(unit, rate) + "/s";
        if (total <= 0) {
            return doing + " " + amount(unit, done) + noun + speed;
        }
        double share = Math.min(1, (double) done / total);
        int filled = (int) (share * BAR);
        String left = rate == 0 ? "" : ", " + time(Math.max(0, total - done) / rate) + " left";
        return doing + " [" + "#".repeat(filled) + "-".repeat(BAR - filled) + "] " + (int) (share * 100) + " %, "
                + amount(unit, Math.min(done, total)) + " of " + amount(unit, total) + noun + speed + left;
    }

    private static String amount(Unit unit, long amount) {
        return switch (unit) {
            case KEYS -> Long.toString(amount);
            case SECONDS -> time(amount);
            case BYTES -> bytes(amount);
        };
    }

    private static String bytes(long bytes) {
        double amount = bytes;
        String[] units = {"B", "KiB", "MiB", "GiB", "TiB"};
        int unit = 0;
        while (amount >= 1000 && unit < units.length - 1) {
            amount /= 1024;
            unit++;
        }
        return String.format(Locale.ROOT, unit == 0 || amount >= 100 ? "%.0f %s" : "%.1f %s", amount, units[unit]);
    }

    private static String time(long seconds) {
        return seconds < 120 ? seconds + " s" : seconds < 7200 ? seconds / 60 + " min" : seconds / 3600 + " h";
    }
}
