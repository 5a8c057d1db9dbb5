package dev.parley.http.cli.run;

import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/** The most recent configurations and roll-outs that this instance has rejected, so that it does not try them again. */
final class RejectionMemory {
    private static final int CAPACITY = 100;

    /** @param rollouts the roll-outs that delivered the configuration */
    private record FailedInput(String reason, Set<Long> rollouts) {}

    private final SequencedMap<String, FailedInput> inputsByDigest = new LinkedHashMap<>();
    private final SequencedMap<Long, String> reasonsByRollout = new LinkedHashMap<>();

    void addConfig(ProgramConfig config, String reason) {
        putBounded(inputsByDigest, config.input().digest(), new FailedInput(reason, config.rollouts()));
    }

    void forgetConfig(ProgramConfig config) {
        inputsByDigest.remove(config.input().digest());
    }

    /** Why the same input failed before. A new roll-out gets a new attempt, because the cause may have been fixed since. */
    Optional<String> reasonForConfig(ProgramConfig config) {
        return Optional.ofNullable(inputsByDigest.get(config.input().digest()))
                .filter(failed -> failed.rollouts().containsAll(config.rollouts()))
                .map(FailedInput::reason);
    }

    void addRollout(long rollout, String reason) {
        putBounded(reasonsByRollout, rollout, reason);
    }

    /** Why one of the configuration's roll-outs was rejected. */
    Optional<String> reasonForRollouts(ProgramConfig config) {
        return config.rollouts().stream()
                .map(reasonsByRollout::get)
                .filter(Objects::nonNull)
                .findFirst();
    }

    boolean hasAllRollouts(ProgramConfig config) {
        return reasonsByRollout.keySet().containsAll(config.rollouts());
    }

    private static <K, V> void putBounded(SequencedMap<K, V> map, K key, V value) {
        map.putLast(key, value);
        if (map.size() > CAPACITY) {
            map.pollFirstEntry();
        }
    }
}
