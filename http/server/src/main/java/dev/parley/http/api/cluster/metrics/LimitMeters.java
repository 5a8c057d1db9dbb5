package dev.parley.http.api.cluster.metrics;

import dev.parley.http.message.JsonWriter;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.HolderAccount;
import dev.parley.store.data.Holding;
import dev.parley.store.replica.LeaseAdmission;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.DamagedTables;
import dev.parley.store.view.LimitCheck;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures how much of each {@link CountedLimit} is used, for the metrics and for {@code parley doctor}. Thread-safe. */
public final class LimitMeters {
    private static final Logger LOG = LoggerFactory.getLogger(LimitMeters.class);

    private record Usage(long used, long max) {}

    private final Replica replica;
    private final Map<CountedLimit, Supplier<Usage>> tracked = new ConcurrentHashMap<>();
    private final Map<CountedLimit, Supplier<List<Holding>>> holders = new ConcurrentHashMap<>();
    private volatile Map<CountedLimit, Usage> scraped = Map.of();

    LimitMeters(MeterRegistry registry, Replica replica) {
        this.replica = replica;
        for (CountedLimit limit : CountedLimit.values()) {
            String name = refuses(limit) ? "parley.limit" : "parley.evicting.limit";
            String kind = refuses(limit) ? "limit" : "limit that drops older items";
            Gauge.builder(name + ".used", () -> scraped(limit, Usage::used))
                    .description("How much of each " + kind + " is in use.")
                    .tag("limit", limit.text())
                    .register(registry);
            Gauge.builder(name + ".max", () -> scraped(limit, Usage::max))
                    .description("The maximum of each " + kind + ", without its reserve.")
                    .tag("limit", limit.text())
                    .register(registry);
        }
    }

    /** A limit that evicts may stay full, so it is reported apart from the limits that alerts and older commands warn of. */
    private static boolean refuses(CountedLimit limit) {
        return limit.whenFull() == CountedLimit.WhenFull.REFUSES;
    }

    /** A limit that has just been added. */
    @FunctionalInterface
    public interface Tracked {
        /** Reports the limit's largest holders in the node's load. The metrics never name users. */
        void heldBy(Supplier<List<Holding>> largest);
    }

    /** Adds a limit whose items are not part of the replicated state. */
    public Tracked track(CountedLimit limit, LongSupplier used) {
        return track(limit, used, limit::max);
    }

    /** Adds a limit whose maximum depends on this node's resources. */
    public Tracked track(CountedLimit limit, LongSupplier used, LongSupplier max) {
        tracked.put(limit, () -> new Usage(used.getAsLong(), max.getAsLong()));
        return largest -> holders.put(limit, largest);
    }

    /** Measures once for all gauges of a scrape. */
    void refresh() {
        scraped = measure();
    }

    private double scraped(CountedLimit limit, ToDoubleFunction<Usage> part) {
        Usage usage = scraped.get(limit);
        return usage == null ? Double.NaN : part.applyAsDouble(usage);
    }

    /** @param isShown whether the reader may learn what a user holds */
    void writeTo(JsonWriter json, Predicate<String> isShown) {
        Map<CountedLimit, Usage> measured = measure();
        for (boolean isRefusing : List.of(true, false)) {
            json.name(isRefusing ? "limits" : "evicting_limits").array();
            measured.forEach((limit, usage) -> {
                if (refuses(limit) == isRefusing) {
                    write(json, limit, usage, usage.used() == 0 ? List.of() : largestHolders(limit), isShown);
                }
            });
            json.endArray();
        }
    }

    private static void write(
            JsonWriter json, CountedLimit limit, Usage usage, List<Holding> largest, Predicate<String> isShown) {
        json.object().name("limit").text(limit.text());
        json.name("scope").text(limit.scope().name().toLowerCase(Locale.ROOT));
        json.name("when_full").text(limit.whenFull().name().toLowerCase(Locale.ROOT));
        json.name("used").number(usage.used()).name("max").number(usage.max());
        json.name("remedy").text(limit.remedy());
        HoldingKind.of(limit).ifPresent(kind -> json.name("release").text(kind.text()));
        json.name("holders").array();
        for (Holding holder : largest) {
            if (isShown.test(holder.user())) {
                json.object().name("user").text(holder.user());
                json.name("used").number(holder.amount()).end();
            }
        }
        json.endArray().end();
    }

    private List<Holding> largestHolders(CountedLimit limit) {
        Supplier<List<Holding>> inMemory = holders.get(limit);
        if (inMemory != null) {
            return inMemory.get();
        }
        return replica.view()
                .map(view -> {
                    try (view) {
                        return new LimitCheck(view, view.position().revision())
                                .largestActiveHolders(limit, HolderAccount.REPORTED_MAX);
                    } catch (DamagedTables reported) {
                        return List.<Holding>of();
                    }
                })
                .orElse(List.of());
    }

    /** Leaves out the limits of the replicated state while this node cannot read that state. */
    private Map<CountedLimit, Usage> measure() {
        Map<CountedLimit, Usage> all = new EnumMap<>(CountedLimit.class);
        tracked.forEach((limit, usage) -> all.put(limit, usage.get()));
        replica.view().ifPresent(view -> {
            try (view) {
                var check = new LimitCheck(view, view.position().revision());
                for (CountedLimit limit : CountedLimit.values()) {
                    long max = limit == CountedLimit.LEASES ? LeaseAdmission.leasesMax() : limit.max();
                    check.used(limit).ifPresent(used -> all.put(limit, new Usage(used, max)));
                }
            } catch (RuntimeException unreadable) {
                LOG.atWarn().setCause(unreadable).log("could not measure the cluster's limits");
            }
        });
        return all;
    }
}
