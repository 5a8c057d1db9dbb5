package dev.parley.http.node.config;

import dev.parley.http.message.RequestLimits;

/** Reads what a request may hold at most; a node may allow less than what is agreed, never more. */
final class LimitSettings {
    private LimitSettings() {}

    static RequestLimits from(ConfigSources sources) {
        RequestLimits most = RequestLimits.AGREED;
        int operations = sources.number(Setting.LIMITS_OPERATIONS);
        if (operations > most.operations()) {
            throw sources.broken(Setting.LIMITS_OPERATIONS, "from 1 to " + most.operations());
        }
        RequestLimits limits = new RequestLimits(
                (int) sources.bytes(Setting.LIMITS_KEY_BYTES, 1, most.keyBytes()),
                (int) sources.bytes(Setting.LIMITS_VALUE_BYTES, 1, most.valueBytes()),
                operations,
                (int) sources.bytes(Setting.LIMITS_REQUEST_BYTES, 1 << 10, most.requestBytes()));
        return limits.equals(most) ? most : limits;
    }
}
