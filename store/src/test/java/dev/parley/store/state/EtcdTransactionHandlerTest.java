package dev.parley.store.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.command.Command;
import dev.parley.store.command.Command.Comparison.Relation;
import dev.parley.store.command.EtcdFirstRevision;
import dev.parley.store.command.EtcdTransaction;
import dev.parley.store.command.EtcdTransaction.Compare;
import dev.parley.store.command.EtcdTransaction.Compare.Number;
import dev.parley.store.command.EtcdTransaction.Request;
import dev.parley.store.command.LeaseCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Outcome.EtcdTransactionDone;
import dev.parley.store.command.Outcome.EtcdTransactionDone.Response;
import dev.parley.store.command.Outcome.Item;
import dev.parley.store.command.RangeRead;
import dev.parley.store.command.RangeRead.Content;
import dev.parley.store.command.RangeRead.Order;
import dev.parley.store.command.RangeRead.Revisions;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Limits;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.data.Version.Live;
import dev.parley.store.view.EtcdEvaluation;
import dev.parley.store.view.RangeReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EtcdTransactionHandlerTest {
    private final StateScript script = new StateScript();

    @Test
    void comparisonsOfAllLevelsLookAtTheStateBefore() {
        EtcdTransaction inner = new EtcdTransaction(
                List.of(new Compare.OfNumber(one("b"), Number.VERSION, Relation.GREATER, 0)),
                List.of(put("c", "then")),
                List.of(put("c", "else")));

        EtcdTransactionDone done = done(put("b", "1"), new Request.Nested(inner));

        Response ofPut = new Response.Put(1, Optional.empty());
        assertEquals(
                new EtcdTransactionDone(true, 1, List.of(ofPut, new Response.Nested(false, List.of(ofPut)))), done);
        assertEquals("else", script.valueOf("c"));
    }

    @ParameterizedTest
    @CsvSource({"23, 17, true", "24, 16, true", "24, 17, false"})
    void theValuesThatPutsKeepAreBoundedTogether(int level, int values, boolean isDone) {
        SystemKeys.putNumber(script.map, SystemKeys.FORMAT_LEVEL, level);
        Request[] keeping = new Request[values];
        for (int i = 0; i < values; i++) {
            script.run(StateScript.put("k" + i, "v".repeat(Limits.VALUE_BYTES_MAX)));
            keeping[i] = new Request.Put(Key.of("k" + i), Optional.empty(), Optional.of(0L), false);
        }

        assertEquals(isDone, script.run(EtcdTransaction.of(keeping)) instanceof EtcdTransactionDone);
        assertEquals(isDone ? values + 1 : values, script.revision());
    }

    @ParameterizedTest
    @CsvSource({"23, 3, true", "24, 2, true", "24, 3, false"})
    void readsOfSingleKeysCountAsExamined(int level, int transactions, boolean isDone) {
        SystemKeys.putNumber(script.map, SystemKeys.FORMAT_LEVEL, level);
        script.run(StateScript.put("large", "v".repeat(Limits.VALUE_BYTES_MAX)));
        var count = new RangeRead(one("large"), 0, 0, Order.KEY, false, Revisions.ANY, Revisions.ANY, Content.COUNT);
        var reads = new EtcdTransaction(List.of(), Collections.nCopies(60, new Request.Range(count)), List.of());
        var all =
                new EtcdTransaction(List.of(), Collections.nCopies(transactions, new Request.Nested(reads)), List.of());

        assertEquals(isDone, script.run(all) instanceof EtcdTransactionDone);
    }

    @Test
    void aResponseHasTheRevisionThatItsRequestMadeOrSaw() {
        script.run(StateScript.put("a", "1"));

        List<Long> revisions =
                done(read("a"), put("b", "1"), read("a"), new Request.DeleteRange(one("zz"), false))
                        .responses()
                        .stream()
                        .map(response -> switch (response) {
                            case Response.Put put -> put.revision();
                            case Response.Deleted deleted -> deleted.revision();
                            case Response.Range range -> range.revision();
                            case Response.Nested nested -> -1L;
                        })
                        .toList();

        assertEquals(List.of(1L, 2L, 2L, 2L), revisions);
        assertEquals(2, done(read("a")).revision());
    }

    @Test
    void aPutKeepsWhatItIsToKeep() {
        Outcome granted = script.run(new LeaseCommand.GrantLease(Duration.ofSeconds(5)));
        long lease = ((Outcome.LeaseGranted) granted).lease();
        script.run(StateScript.put("a", "text", new Command.LeaseChoice.Existing(lease)));

        done(new Request.Put(Key.of("a"), Optional.empty(), Optional.empty(), false));
        assertEquals(new Live(2, 3, 2, lease, "text/plain", Bytes.utf8("text")), live("a"));
        done(new Request.Put(Key.of("a"), Optional.of(Bytes.utf8("new")), Optional.empty(), false));
        assertEquals(new Live(2, 4, 3, lease, EtcdTransaction.CONTENT_TYPE, Bytes.utf8("new")), live("a"));
        done(new Request.Put(Key.of("a"), Optional.empty(), Optional.of(0L), false));
        assertEquals(new Live(2, 5, 4, 0, EtcdTransaction.CONTENT_TYPE, Bytes.utf8("new")), live("a"));
    }

    @Test
    void theFirstRefusalLeavesNothingBehind() {
        script.run(StateScript.put("a", "1"));
        script.run(StateScript.put("a", "2"));
        script.run(new Command.Compact(2));
        Request atOne = new Request.Range(at(1));
        Request atNine = new Request.Range(at(9));
        Key missing = Key.of("missing");

        assertEquals(new Outcome.RevisionGone(2), script.run(EtcdTransaction.of(put("b", "1"), atOne, atNine)));
        assertEquals(new Outcome.RevisionAhead(2), script.run(EtcdTransaction.of(put("b", "1"), atNine, atOne)));
        for (Request keeping : List.of(
                new Request.Put(missing, Optional.empty(), Optional.of(0L), false),
                new Request.Put(missing, Optional.of(Bytes.EMPTY), Optional.empty(), true))) {
            assertEquals(new Outcome.KeyMissing(missing), script.run(EtcdTransaction.of(put("b", "1"), keeping)));
        }
        assertEquals(
                new Outcome.LeaseNotFound(77),
                script.run(EtcdTransaction.of(
                        put("b", "1"), new Request.Put(missing, Optional.of(Bytes.EMPTY), Optional.of(77L), false))));
        assertEquals(2, script.revision());
        assertEquals("(missing)", script.valueOf("b"));
    }

    @Test
    void anAnswerAndADeleteHaveBounds() {
        String large = "x".repeat(Limits.VALUE_BYTES_MAX);
        for (int i = 0; i < 5; i++) {
            script.run(StateScript.put("big" + i, large));
        }
        List<Submission> puts = new ArrayList<>();
        for (int i = 0; i <= Limits.KEYS_PER_COMMAND_MAX; i++) {
            puts.add(Submission.of(StateScript.put("k" + i, "v")));
        }
        script.answers(puts.toArray(Submission[]::new));
        long revision = script.revision();

        Outcome tooLarge = new Outcome.AnswerTooLarge(Limits.TRANSACTION_ANSWER_BYTES_MAX);
        assertEquals(tooLarge, script.run(EtcdTransaction.of(new Request.Range(RangeRead.of(below("big"))))));
        assertEquals(tooLarge, script.run(EtcdTransaction.of(new Request.DeleteRange(below("big"), true))));
        assertEquals(
                new Outcome.RangeTooLarge(Limits.KEYS_PER_COMMAND_MAX),
                script.run(EtcdTransaction.of(new Request.DeleteRange(below("k"), false))));
        assertEquals(revision, script.revision());
    }

    @Test
    void theRequestsOfAllLevelsHaveOneBound() {
        EtcdTransaction half =
                EtcdTransaction.of(Stream.generate(() -> read("a")).limit(64).toArray(Request[]::new));
        List<Request> alsoHalf = new ArrayList<>(half.success());
        alsoHalf.set(5, new Request.Nested(half));
        EtcdTransaction full = new EtcdTransaction(List.of(), List.of(), alsoHalf);

        assertInstanceOf(EtcdTransactionDone.class, script.run(full));
        assertThrows(IllegalArgumentException.class, () -> EtcdTransaction.of(new Request.Nested(full)));
    }

    @Test
    void anEmptyStoreBeginsAtRevisionOneForEtcdAlone() {
        script.run(new EtcdFirstRevision());
        script.run(new EtcdFirstRevision());
        assertEquals(1, script.revision());
        assertEquals(List.of(), script.map.revision(1).orElseThrow().changes());
        assertEquals(2, done(put("a", "1")).revision());

        StateScript other = new StateScript();
        other.run(StateScript.put("a", "1"));
        other.run(new EtcdFirstRevision());
        assertEquals(1, other.revision());
    }

    @Test
    void aValueMayBeAsLargeAsARequestOfEtcd() {
        String large = "x".repeat(3 << 19);
        done(put("a", large));

        assertEquals(large, script.valueOf("a"));
        assertThrows(IllegalArgumentException.class, () -> put("a", large + "x"));
    }

    /** Many small transactions against a map, in which each is done as it is described. */
    @Test
    void itDoesWhatAPlainMapDoes() {
        int refused = 0;
        for (int seed = 0; seed < 40; seed++) {
            StateScript state = new StateScript();
            state.run(new LeaseCommand.GrantLease(Duration.ofSeconds(5)));
            PlainMap model = new PlainMap(new SplittableRandom(seed));
            for (int step = 0; step < 100; step++) {
                EtcdTransaction transaction = model.random.any(2);
                Outcome expected = model.transact(transaction);
                refused += expected instanceof Outcome.Refused ? 1 : 0;
                assertEquals(expected, state.run(transaction), "seed " + seed + ", step " + step);
                assertEquals(model.revision, state.revision());
            }
        }
        assertTrue(refused > 50 && refused < 2_000, refused + " were refused");
    }

    private static final class PlainMap {
        private final RandomTransactions random;
        private long revision = 1;
        private TreeMap<Key, Live> keys = new TreeMap<>();
        private TreeMap<Key, Live> after = new TreeMap<>();
        private boolean wrote;

        /** The first key that was to keep something and does not exist: nothing of the transaction is done then. */
        private Optional<Key> missing = Optional.empty();

        PlainMap(SplittableRandom random) {
            this.random = new RandomTransactions(random);
        }

        Outcome transact(EtcdTransaction transaction) {
            after = new TreeMap<>(keys);
            wrote = false;
            missing = Optional.empty();
            Response.Nested done = perform(transaction);
            if (missing.isPresent()) {
                return new Outcome.KeyMissing(missing.get());
            }
            keys = after;
            revision += wrote ? 1 : 0;
            return new EtcdTransactionDone(done.succeeded(), revision, done.responses());
        }

        private Response.Nested perform(EtcdTransaction transaction) {
            boolean succeeded = transaction.comparisons().stream().allMatch(this::holds);
            List<Response> responses = new ArrayList<>();
            for (Request request : succeeded ? transaction.success() : transaction.failure()) {
                responses.add(perform(request));
            }
            return new Response.Nested(succeeded, responses);
        }

        private boolean holds(Compare compare) {
            List<Live> found = in(compare.range(), keys).map(Item::version).toList();
            return switch (compare) {
                case Compare.OfValue of ->
                    !found.isEmpty()
                            && found.stream()
                                    .allMatch(live ->
                                            holds(of.relation(), live.value().compareTo(of.operand())));
                case Compare.OfNumber of -> {
                    Stream<Long> numbers = found.isEmpty()
                            ? Stream.of(0L)
                            : found.stream().map(live -> switch (of.number()) {
                                case VERSION -> live.version();
                                case CREATE_REVISION -> live.createRevision();
                                case MOD_REVISION -> live.modRevision();
                                case LEASE -> live.lease();
                            });
                    yield numbers.allMatch(number -> holds(of.relation(), number.compareTo(of.operand())));
                }
            };
        }

        private static boolean holds(Relation relation, int order) {
            return switch (relation) {
                case EQUAL -> order == 0;
                case NOT_EQUAL -> order != 0;
                case LESS -> order < 0;
                case GREATER -> order > 0;
            };
        }

        private static Stream<Item> in(KeyRange range, Map<Key, Live> map) {
            return map.entrySet().stream()
                    .filter(entry -> range.contains(entry.getKey()))
                    .map(entry -> new Item(entry.getKey(), entry.getValue()));
        }

        private Response perform(Request request) {
            switch (request) {
                case Request.Put put -> {
                    Optional<Live> former = Optional.ofNullable(after.get(put.key()));
                    if (former.isEmpty()
                            && (put.value().isEmpty() || put.lease().isEmpty())) {
                        missing = missing.or(() -> Optional.of(put.key()));
                        return new Response.Put(0, Optional.empty());
                    }
                    wrote = true;
                    Live live = new Live(
                            former.map(Live::createRevision).orElse(revision + 1),
                            revision + 1,
                            former.map(Live::version).orElse(0L) + 1,
                            put.lease().or(() -> former.map(Live::lease)).orElseThrow(),
                            EtcdTransaction.CONTENT_TYPE,
                            put.value().or(() -> former.map(Live::value)).orElseThrow());
                    after.put(put.key(), live);
                    return new Response.Put(
                            revision + 1, former.filter(any -> put.previous()).map(old -> new Item(put.key(), old)));
                }
                case Request.DeleteRange delete -> {
                    List<Item> found = in(delete.range(), after).toList();
                    found.forEach(item -> after.remove(item.key()));
                    wrote |= !found.isEmpty();
                    return new Response.Deleted(newest(), found.size(), delete.previous() ? found : List.of());
                }
                case Request.Range range -> {
                    return new Response.Range(newest(), read(range.read()));
                }
                case Request.Nested nested -> {
                    return perform(nested.transaction());
                }
            }
        }

        private long newest() {
            return revision + (wrote ? 1 : 0);
        }

        private RangeRead.Found read(RangeRead read) {
            Comparator<Item> order =
                    switch (read.order()) {
                        case KEY -> Comparator.comparing(Item::key);
                        case VERSION ->
                            Comparator.comparing(item -> item.version().version());
                        case CREATE_REVISION ->
                            Comparator.comparing(item -> item.version().createRevision());
                        case MOD_REVISION ->
                            Comparator.comparing(item -> item.version().modRevision());
                        case VALUE ->
                            Comparator.comparing(item -> item.version().value());
                    };
            List<Item> all = in(read.range(), after).toList();
            List<Item> wanted = all.stream()
                    .filter(item -> read.content() != Content.COUNT)
                    .filter(item -> read.created().contains(item.version().createRevision()))
                    .filter(item -> read.modified().contains(item.version().modRevision()))
                    .sorted(read.descending() ? order.reversed() : order)
                    .toList();
            List<Item> shown = wanted.stream()
                    .limit(read.limit() == 0 ? Long.MAX_VALUE : read.limit())
                    .map(item -> read.content() == Content.VALUES ? item : withoutValue(item))
                    .toList();
            return new RangeRead.Found(shown, shown.size() < wanted.size(), all.size());
        }

        private static Item withoutValue(Item item) {
            Live live = item.version();
            return new Item(
                    item.key(),
                    new Live(
                            live.createRevision(),
                            live.modRevision(),
                            live.version(),
                            live.lease(),
                            live.contentType(),
                            Bytes.EMPTY));
        }
    }

    private record RandomTransactions(SplittableRandom random) {
        EtcdTransaction any(int levelsBelow) {
            return new EtcdTransaction(
                    list(2, this::compare), list(4, () -> request(levelsBelow)), list(4, () -> request(levelsBelow)));
        }

        private <T> List<T> list(int sizeMax, java.util.function.Supplier<T> element) {
            return Stream.generate(element).limit(random.nextInt(sizeMax + 1)).toList();
        }

        private Compare compare() {
            Relation relation = Relation.values()[random.nextInt(4)];
            return random.nextBoolean()
                    ? new Compare.OfValue(range(), relation, value())
                    : new Compare.OfNumber(range(), Number.values()[random.nextInt(4)], relation, random.nextInt(4));
        }

        private Request request(int levelsBelow) {
            return switch (random.nextInt(levelsBelow > 0 ? 7 : 6)) {
                case 0, 1, 2 ->
                    new Request.Put(
                            key(),
                            random.nextInt(8) == 0 ? Optional.empty() : Optional.of(value()),
                            random.nextInt(8) == 0 ? Optional.empty() : Optional.of(random.nextLong(2)),
                            random.nextBoolean());
                case 3 -> new Request.DeleteRange(range(), random.nextBoolean());
                case 4, 5 -> new Request.Range(read());
                default -> new Request.Nested(any(levelsBelow - 1));
            };
        }

        private RangeRead read() {
            return new RangeRead(
                    range(),
                    0,
                    random.nextInt(4),
                    Order.values()[random.nextInt(5)],
                    random.nextBoolean(),
                    new Revisions(random.nextInt(3), 0),
                    new Revisions(0, random.nextInt(200)),
                    Content.values()[random.nextInt(3)]);
        }

        private Key key() {
            return Key.of("k" + random.nextInt(6));
        }

        private KeyRange range() {
            return random.nextBoolean()
                    ? KeyRange.single(key())
                    : new KeyRange(key().bytes(), Optional.of(key().bytes()));
        }

        private Bytes value() {
            return Bytes.utf8("v" + random.nextInt(3));
        }
    }

    private static final class TooLarge extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private static LongConsumer room(long bytesMax) {
        return bytes -> {
            if (bytes > bytesMax) {
                throw new TooLarge();
            }
        };
    }

    private RangeReader.Answer read(RangeRead read, long bytesMax) {
        return RangeReader.read(script.map, read, room(bytesMax), OptionalLong.empty());
    }

    /** Of a page no value is read that it does not show, nor is anything counted that is known. */
    @Test
    void aPageCountsWhatIsBehindIt() {
        for (String key : List.of("a", "b", "c", "d", "e")) {
            script.run(StateScript.put(key, "of " + key));
        }
        script.run(new Command.DeleteRange(one("d"), true));
        for (long limit = 1; limit <= 5; limit++) {
            RangeRead page = page(limit);
            RangeRead.Found found =
                    ((Response.Range) done(new Request.Range(page)).responses().getFirst()).found();
            assertEquals(4, found.count());
            assertEquals(new RangeReader.Answer.Read(6, found), read(page, 1_000));
        }
        var known = (RangeReader.Answer.Read) RangeReader.read(script.map, page(1), room(1_000), OptionalLong.of(9));
        assertEquals(9, known.found().count());
    }

    private static RangeRead page(long limit) {
        return new RangeRead(below(""), 0, limit, Order.KEY, false, Revisions.ANY, Revisions.ANY, Content.VALUES);
    }

    /** Outside the log the same read gives the same answer. */
    @Test
    void aReadOfAViewIsThatOfATransaction() {
        for (String key : List.of("a", "b", "c")) {
            script.run(StateScript.put(key, "of " + key));
        }
        RangeRead read = new RangeRead(
                below(""), 2, 1, Order.MOD_REVISION, true, Revisions.ANY, new Revisions(0, 2), Content.VALUES);

        RangeRead.Found found =
                ((Response.Range) done(new Request.Range(read)).responses().getFirst()).found();

        assertEquals(new RangeRead.Found(List.of(new Item(Key.of("b"), live("b"))), true, 2), found);
        assertEquals(new RangeReader.Answer.Read(3, found), read(read, 1_000));
        assertThrows(TooLarge.class, () -> read(read, 20));
        assertEquals(new RangeReader.Answer.Refused(new Outcome.RevisionAhead(3)), read(at(4), 1_000));
    }

    @Test
    void aTransactionThatOnlyReadsNeedsNoLog() {
        script.run(StateScript.put("a", "1"));
        Compare exists = new Compare.OfNumber(one("a"), Number.VERSION, Relation.EQUAL, 1);
        EtcdTransaction inner = new EtcdTransaction(List.of(exists), List.of(), List.of(read("b")));
        EtcdTransaction reads =
                new EtcdTransaction(List.of(exists), List.of(read("a"), new Request.Nested(inner)), List.of());

        assertTrue(reads.onlyReads());
        assertEquals(script.run(reads), EtcdEvaluation.read(script.map, reads, room(1_000)));
        assertThrows(TooLarge.class, () -> EtcdEvaluation.read(script.map, reads, room(50)));
        assertFalse(EtcdTransaction.of(new Request.Nested(EtcdTransaction.of(put("a", "1"))))
                .onlyReads());
    }

    private EtcdTransactionDone done(Request... requests) {
        return assertInstanceOf(EtcdTransactionDone.class, script.run(EtcdTransaction.of(requests)));
    }

    private Live live(String key) {
        return script.map.liveAt(Keyspace.KV, Key.of(key), Long.MAX_VALUE).orElseThrow();
    }

    private static RangeRead at(long revision) {
        return new RangeRead(one("a"), revision, 0, Order.KEY, false, Revisions.ANY, Revisions.ANY, Content.VALUES);
    }

    private static Request put(String key, String value) {
        return new Request.Put(Key.of(key), Optional.of(Bytes.utf8(value)), Optional.of(0L), false);
    }

    private static Request read(String key) {
        return new Request.Range(RangeRead.of(one(key)));
    }

    private static KeyRange one(String key) {
        return KeyRange.single(Key.of(key));
    }

    private static KeyRange below(String prefix) {
        return KeyRange.prefix(Bytes.utf8(prefix));
    }
}
