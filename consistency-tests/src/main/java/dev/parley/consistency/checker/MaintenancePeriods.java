package dev.parley.consistency.checker;

import dev.parley.consistency.history.History;
import dev.parley.consistency.history.HistoryEvent;
import dev.parley.consistency.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the operator and the neighbours did at each time of a history, and when the suite itself was paused. Periods may overlap. */
final class MaintenancePeriods {
    record Period(String name, String node, long fromNanos, long toNanos) {
        long overlapNanos(Operation call) {
            return Math.max(0, Math.min(toNanos, call.completedNanos()) - Math.max(fromNanos, call.invokedNanos()));
        }

        boolean overlaps(Operation call) {
            return overlapNanos(call) > 0;
        }

        @Override
        public String toString() {
            return node.isEmpty() ? name : name + " (" + node + ")";
        }
    }

    private final List<Period> periods = new ArrayList<>();
    private final List<Period> pauses = new ArrayList<>();

    MaintenancePeriods(History history) {
        Map<String, HistoryEvent> open = new HashMap<>();
        for (HistoryEvent event : history.faults()) {
            String phase = event.fields().get("phase").asText();
            if (event.f().equals(BystanderChecker.SUITE_PAUSE)) {
                pauses.add(new Period(
                        event.f(), "", event.timeNanos() - event.value().asLong(0), event.timeNanos()));
            } else if (phase.equals("begin")) {
                open.put(event.f(), event);
            } else if (phase.equals("end") && open.remove(event.f()) instanceof HistoryEvent begin) {
                periods.add(new Period(event.f(), begin.value().asText(), begin.timeNanos(), event.timeNanos()));
            }
        }
        periods.sort(Comparator.comparingLong(Period::fromNanos));
    }

    Stream<Period> all() {
        return periods.stream();
    }

    Stream<Period> named(String name) {
        return all().filter(period -> period.name().equals(name));
    }

    /** Returns the duration of a call without the suite's own pauses, which are not the cluster's fault. */
    long latencyMillis(Operation call) {
        long paused =
                pauses.stream().mapToLong(pause -> pause.overlapNanos(call)).sum();
        return TimeUnit.NANOSECONDS.toMillis(call.completedNanos() - call.invokedNanos() - paused);
    }

    /** Returns the beginning of a sentence about the call. */
    String when(Operation call) {
        String during = all().filter(period -> period.overlaps(call))
                .map(Period::toString)
                .collect(Collectors.joining(" and "));
        return during.isEmpty() ? after(call.invokedNanos()) : "During " + during;
    }

    String after(long nanos) {
        return all().filter(period -> period.toNanos() <= nanos)
                .max(Comparator.comparingLong(Period::toNanos))
                .map(period -> "After " + period)
                .orElse("Before the first action");
    }
}
