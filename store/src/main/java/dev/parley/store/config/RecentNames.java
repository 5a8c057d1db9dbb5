package dev.parley.store.config;

import dev.parley.store.command.ComputedChange;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.MapView;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps two concurrent changes from introducing names that can be confused, such as {@code prod} and {@code prdo}. No range of paths covers
 * all names that resemble a given one, and a guard on every new name would make unrelated changes overtake each other.
 *
 * <p>The proposing node therefore sends {@linkplain ComputedChange.WithNewNames pairs of hashes}: a <em>group</em> and a name. It chooses the
 * groups so that names which can be confused have one in common. A change is overtaken if a different name has entered one of its groups
 * since its check. The state machine thus knows no rule about names, and a false match costs only another attempt.
 *
 * <p>The latest pairs are stored with their revisions in numbered pages, so a check usually reads one page. Older pairs are forgotten.
 */
public final class RecentNames {
    private static final int RECORD_BYTES = 3 * Long.BYTES;

    /** A page is closed once it has this size. The pairs of one change are never split. */
    private static final int FULL_PAGE_BYTES = 64 * RECORD_BYTES;

    private static final int PAGES_MAX = 256;

    private record Pair(long group, long name) {}

    private RecentNames() {}

    /** Refuses the names if they may be confused with one that was committed after the revision. */
    public static Optional<Outcome> refusal(MapView view, Bytes names, long checkedAt) {
        Map<Long, List<Pair>> own = new HashMap<>();
        pairsIn(names).forEach(pair -> own.computeIfAbsent(pair.group(), absent -> new ArrayList<>(1))
                .add(pair));
        boolean isWholePageNewer = true;
        for (long number = newestPage(view); number >= 0 && isWholePageNewer; number--) {
            var page = new BinaryReader(page(view, number));
            isWholePageNewer = !page.isAtEnd();
            while (!page.isAtEnd()) {
                long revision = page.i64();
                var other = new Pair(page.i64(), page.i64());
                List<Pair> rivals = own.get(other.group());
                if (revision <= checkedAt) {
                    isWholePageNewer = false;
                } else if (rivals != null && !rivals.stream().allMatch(other::equals)) {
                    return Optional.of(CommitGuard.OVERTAKEN);
                }
            }
        }
        return Optional.empty();
    }

    public static void recordCommit(StateMap map, Bytes names, long revision) {
        long number = newestPage(map);
        Bytes page = page(map, number);
        if (page.size() >= FULL_PAGE_BYTES) {
            number++;
            page = Bytes.EMPTY;
            SystemKeys.putNumber(map, SystemKeys.NEWEST_NAME_PAGE, number);
            if (number >= PAGES_MAX) {
                map.removeCell(SystemKeys.namePage(number - PAGES_MAX));
            }
        }
        map.putCell(SystemKeys.namePage(number), appended(page, names, revision));
    }

    private static Bytes appended(Bytes page, Bytes names, long revision) {
        var out = new BinaryWriter(page.size() + 2 * names.size()).raw(page.unsafeArray());
        pairsIn(names).forEach(pair -> out.i64(revision).i64(pair.group()).i64(pair.name()));
        return out.toBytes();
    }

    private static List<Pair> pairsIn(Bytes names) {
        var in = new BinaryReader(names);
        return in.repeat(names.size() / ComputedChange.WithNewNames.PAIR_BYTES, () -> new Pair(in.i64(), in.i64()));
    }

    private static long newestPage(MapView view) {
        return SystemKeys.number(view, SystemKeys.NEWEST_NAME_PAGE, 0);
    }

    private static Bytes page(MapView view, long number) {
        return view.cell(SystemKeys.namePage(number)).orElse(Bytes.EMPTY);
    }
}
