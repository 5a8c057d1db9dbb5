package dev.parley.store.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.parley.store.chat.Coverage;
import dev.parley.store.chat.PostKeys;
import dev.parley.store.chat.RoomState;
import dev.parley.store.command.Command;
import dev.parley.store.command.CommandCodec;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LogEntry;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.OutcomeCodec;
import dev.parley.store.command.Submission;
import dev.parley.store.config.ConfigArchive;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.data.TreeStateMap;
import dev.parley.store.data.Version;
import dev.parley.store.data.VersionCodec;
import dev.parley.store.state.RecordSamples.Encoding;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

/**
 * Compares the bytes of every kind of stored record with stored-records.txt. That file has the bytes of each kind's
 * {@linkplain RecordSamples main sample}, and a checksum for each variant.
 *
 * <p>{@code -Drecords.pin=true} appends the lines of new kinds, fields and options. Do not change a released line, unless you have only
 * renamed a field, from whose name the sample's value follows.
 */
final class StoredRecordsTest {
    private static final Path PINNED = Path.of("src/test/resources/stored-records.txt");
    private static final Path SOURCES = Path.of("src/main/java/dev/parley/store");
    private static final int FIRST_PINNED_LEVEL = 21;

    /** The methods that make the keys and the values of the state and of the chat. A name stands for all of its overloads. */
    private static final List<String> WRITERS = List.of("""
            canary.PauseCause.excuse canary.PauseCause.store canary.QueryCoverage.store canary.TargetMarks.store
            chat.ChatHistory.cellOf chat.ChatJournal.frame chat.ChatMessage.encode chat.Erasure.encode chat.MessageKeys.of
            chat.RoomState.encode chat.KeyIndex.entryOf chat.KeyIndex.versionOf backup.continuous.ChatSegmentPage.encode
            config.ArchiveSeries.store config.ChangeReservation.replaceAll config.ConfigArchive.store config.ConfigArchive$Surplus.encode
            config.ConfigHistoryItem$RolloutStep.encode config.ConfigHistoryItem$Write.encode config.RecentNames.appended
            data.LedgerEntry.content data.LockName.grantKey data.RevisionRecord.encode data.SystemKeys.putNumber data.VersionCodec.encode
            proof.HashingStateMap$ProofState.encode proof.HistoryChain.encode proof.RevisionGap.put
            rollout.PathTrail.encode rollout.Pick.store rollout.QueryVerdict.encode
            state.CanaryHandler.forgetDepartures state.ConfigAckHandler.keyOf data.LockName.guardKey state.TokenSweep.tick
            view.Access.encode view.Access.putState view.Access$Family.keyOf view.ClusterEvents.encode view.ClusterEvents$Ring.writeTo
            view.ConfigAck.encode view.ConfigEntry.encode view.ConfigProposal.encode view.ConfigProposal.keyOf
            view.ConfigProposals.putPending view.ConfigProposals.putVotes view.Hooks.encode view.Hooks$LastResult.encode
            view.HookBacklog.store view.Hooks$Missed.store
            view.JobStatus.encode view.Leadership.put view.Leases.grant view.Leases.put view.Ledgers$Head.append view.Ledgers$Head.writeTo
            view.LimitCheck.creatorCell view.LiveMembers.put view.Locks.addClaim view.Locks.put view.Locks.putGrant view.LogWriters.put
            view.Members.put view.Processes.encode view.Processes.keyOf view.Processes.recordKey
            view.Protections.freezeKey view.Protections.protectionKey view.Protections$Freeze.encode view.Protections$Protection.encode
            view.Quotas.encode view.Quotas.keyOf view.Quotas.putProgress view.Quotas.putUsed
            view.RememberedAnswers.cellOf view.RememberedAnswers$Answer.encode view.FormerAnswers$Order.writeTo
            view.FormerAnswers$Place.encode view.RestartHistory.add view.Review.encode
            view.Reviews.changeKeyOf view.Reviews.encode view.Reviews.keyOf view.RevisionAges.write view.Rollout.encode view.RolloutPart.write
            view.RolloutOutline.writeTo view.RolloutPaths.encode view.Rollouts.keyOf view.Rollouts.putUnderWay view.Rollouts$Reader.encode view.Rollouts$Tally.encode
            view.ShareAccounts$Account.encode view.ShareQueue$Link.encode view.Workers.put
            """.split("\\s+"));

    /** The other classes that assemble bytes. */
    private static final Set<String> WITHOUT_WRITER = Set.of(
            // Parts of the samples
            "chat.ChatEntry",
            "chat.PostKeys",
            "command.EntryCodec",
            "command.OutcomeCodec",
            "data.RecordTail",
            // Pinned by RevisionTreeTest and ProcessHandlerTest
            "proof.LeafCodec",
            "state.PlacementHandler",
            // A cell with one flag, one name of a constant, or one part of the samples
            "state.ComputedChangeHandler",
            "state.ReviewHandler",
            "state.RolloutReports",
            "state.TrialHandler",
            // A file that users download, and no stored record
            "backup.LedgerSnapshot",
            // Not stored
            "access.PermissionText",
            "chat.ChatFeed",
            "rollout.Audience");

    private static final Set<Class<?>> FILLED_CLASSES = Set.of(Coverage.class, Optional.class, StateMap.class);

    private final Map<String, Encoding> kinds = new TreeMap<>();

    @Test
    void everyKindOfRecordHasItsPinnedBytes() throws IOException, ReflectiveOperationException {
        addLogAndJournal();
        addNames();
        add("PostKeys.of", samples -> Long.toHexString(PostKeys.of("service", "ann", "k-1")));
        for (String writer : WRITERS) {
            addWriter(writer);
        }
        Map<String, String> today = encodeAll();
        if (Boolean.getBoolean("records.pin")) {
            Set<String> known = pinned().keySet();
            List<String> added = today.keySet().stream()
                    .filter(name -> !known.contains(name))
                    .map(name -> name + ": " + today.get(name))
                    .toList();
            Files.write(PINNED, added, StandardOpenOption.APPEND);
        }

        List<String> differences = new ArrayList<>();
        pinned().forEach((name, bytes) -> {
            String now = today.remove(name);
            if (!bytes.equals(now)) {
                differences.add(name + " was " + bytes + ", and is now " + (now == null ? "missing" : now));
            }
        });
        today.keySet().forEach(name -> differences.add(name + " is new; pin it with -Drecords.pin=true"));
        assertEquals("", String.join("\n", differences));
    }

    @Test
    void everyClassThatAssemblesBytesHasAPinnedWriter() throws IOException {
        Pattern assembles = Pattern.compile("new BinaryWriter\\(|RolloutPart\\.\\w+\\.write\\(");
        Set<String> classes = new TreeSet<>();
        try (Stream<Path> files = Files.walk(SOURCES)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (assembles.matcher(Files.readString(file)).find()) {
                    classes.add(SOURCES.relativize(file)
                            .toString()
                            .replace(".java", "")
                            .replace('/', '.'));
                }
            }
        }
        classes.removeAll(WITHOUT_WRITER);
        WRITERS.forEach(writer -> classes.remove(writer.replaceFirst("(\\$\\w+)?\\.\\w+$", "")));
        assertEquals(Set.of(), classes, "add the methods that write to WRITERS");
    }

    private void addLogAndJournal() {
        RandomRecords.kinds(Command.class)
                .forEach(kind -> add(nameOf(kind), samples -> {
                    var command = (Command) samples.of(kind);
                    var out = new BinaryWriter(256);
                    CommandCodec.write(out, command);
                    assertEquals(command, CommandCodec.read(new BinaryReader(out.toBytes())));
                    return hex(out.toBytes()) + " level " + command.sinceLevel();
                }));
        RandomRecords.kinds(Outcome.class)
                .forEach(kind -> add(nameOf(kind), samples -> {
                    var outcome = (Outcome) samples.of(kind);
                    assertEquals(outcome, OutcomeCodec.decode(OutcomeCodec.encode(outcome)));
                    return hex(OutcomeCodec.encode(outcome));
                }));
        RandomRecords.kinds(LogEntry.class)
                .forEach(kind -> add(nameOf(kind), samples -> hex(EntryCodec.encode((LogEntry) samples.of(kind)))));
        // These levels add one flag after the other.
        for (int level : List.of(1, 2, 4, 5, 13)) {
            add(
                    "Submission at level " + level,
                    samples -> hex(
                            EntryCodec.encodeSubmission(StateScript.asWrittenAt(samples.of(Submission.class), level))
                                    .bytes()));
        }
    }

    /** A new keyspace or cell fails the test through its name. */
    private void addNames() throws IllegalAccessException {
        for (Keyspace keyspace : Keyspace.values()) {
            add("Keyspace." + keyspace, samples -> HexFormat.of().toHexDigits(keyspace.code()));
        }
        for (Field field : SystemKeys.class.getFields()) {
            String name = ((Bytes) field.get(null)).utf8();
            add("SystemKeys." + field.getName(), samples -> name);
        }
        Stream.of(SystemKeys.class.getMethods())
                .filter(method -> method.getReturnType() == Bytes.class)
                .forEach(this::add);
    }

    private void addWriter(String writer) throws ClassNotFoundException {
        int dot = writer.lastIndexOf('.');
        List<Method> overloads = Stream.of(Class.forName("dev.parley.store." + writer.substring(0, dot))
                        .getDeclaredMethods())
                .filter(method -> method.getName().equals(writer.substring(dot + 1)))
                .toList();
        assertFalse(overloads.isEmpty(), "there is no method " + writer);
        overloads.forEach(this::add);
    }

    private void add(Method method) {
        String parameters = Stream.of(method.getParameterTypes())
                .map(Class::getSimpleName)
                .collect(Collectors.joining(",", "(", ")"));
        add(nameOf(method.getDeclaringClass()) + "." + method.getName() + parameters, samples -> call(method, samples));
    }

    private void add(String name, Encoding encoding) {
        assertNull(kinds.put(name, encoding), "two kinds are called " + name);
    }

    /** A field of a later level adds lines, and leaves those of the earlier levels as they are. */
    private Map<String, String> encodeAll() {
        Map<String, String> lines = new TreeMap<>();
        List<String> failures = new ArrayList<>();
        kinds.forEach((kind, encoding) -> {
            Map<String, String> former = Map.of();
            for (int level = FIRST_PINNED_LEVEL; level <= EntryCodec.FORMAT_LEVEL; level++) {
                try {
                    Map<String, String> encoded = RecordSamples.encodeAll(level, encoding);
                    String name = former.isEmpty() ? kind : kind + " from level " + level;
                    if (!encoded.equals(former)) {
                        encoded.forEach((variant, bytes) -> lines.put(
                                name + variant,
                                variant.isEmpty() || bytes.equals(RecordSamples.REFUSED) ? bytes : checksum(bytes)));
                    }
                    former = encoded;
                } catch (ReflectiveOperationException | RuntimeException | AssertionError failure) {
                    failures.add(kind + ": " + (failure.getCause() == null ? failure : failure.getCause()));
                }
            }
        });
        assertEquals("", String.join("\n", failures), "a sample is invalid; see the tables in RecordSamples");
        return lines;
    }

    /** Returns the bytes that the method returns or puts into a map. */
    private static String call(Method method, RecordSamples samples) throws ReflectiveOperationException {
        List<String> written = new ArrayList<>();
        StateMap map = recordingMap(written);
        List<Object> arguments = new ArrayList<>();
        for (Parameter parameter : method.getParameters()) {
            if (parameter.getType() == StateMap.class) {
                arguments.add(map);
            } else if (parameter.getType() == BatchContext.class) {
                arguments.add(new BatchContext(map, 11, "n1", 12_000, 13_000, new ApplyCache()));
            } else if (parameter.getType() == BinaryWriter.class) {
                arguments.add(new BinaryWriter(64));
            } else if (parameter.getType() == Consumer.class) {
                arguments.add((Consumer<BinaryWriter>) out -> out.u8(1));
            } else {
                arguments.add(samples.of(parameter.getParameterizedType(), "p" + arguments.size()));
            }
        }
        Object receiver =
                Modifier.isStatic(method.getModifiers()) ? null : receiver(method.getDeclaringClass(), samples, map);
        method.setAccessible(true);
        switch (method.invoke(receiver, arguments.toArray())) {
            case Bytes bytes -> written.add(hex(bytes));
            case byte[] bytes -> written.add(hex(Bytes.wrap(bytes)));
            case Key key -> written.add(hex(key.bytes()));
            case Version version -> written.add(hex(VersionCodec.encode(version)));
            case null, default -> {}
        }
        arguments.stream()
                .filter(BinaryWriter.class::isInstance)
                .forEach(out -> written.add(hex(((BinaryWriter) out).toBytes())));
        return written.isEmpty() ? "nothing" : String.join(" ", written);
    }

    /** A mutable class gets the map, and samples in its data fields. Its helpers stay as they are. */
    private static Object receiver(Class<?> type, RecordSamples samples, StateMap map)
            throws ReflectiveOperationException {
        if (type.isRecord() || type.isEnum()) {
            return samples.of(type, "this");
        }
        Object receiver = type == RoomState.class
                ? new RoomState(null)
                : ConfigArchive.open(new TreeStateMap(), ConfigArchive.Retention.AGREED, 0);
        for (Field field : type.getDeclaredFields()) {
            Class<?> held = field.getType();
            boolean isFilled = held.isPrimitive() || held.isRecord() || FILLED_CLASSES.contains(held);
            if (isFilled && !Modifier.isStatic(field.getModifiers())) {
                field.setAccessible(true);
                field.set(
                        receiver,
                        field.getType() == StateMap.class ? map : samples.of(field.getGenericType(), field.getName()));
            }
        }
        return receiver;
    }

    private static StateMap recordingMap(List<String> written) {
        var cells = new TreeStateMap();
        SystemKeys.putNumber(cells, SystemKeys.FORMAT_LEVEL, FIRST_PINNED_LEVEL);
        SystemKeys.putNumber(cells, SystemKeys.AGE, 14_000);
        SystemKeys.putNumber(cells, SystemKeys.accessCount("token"), 1);
        return (StateMap) Proxy.newProxyInstance(
                StateMap.class.getClassLoader(), new Class<?>[] {StateMap.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("put")) {
                        written.add(arguments[0] + "/" + hex(((Key) arguments[1]).bytes()) + "="
                                + hex(VersionCodec.encode((Version) arguments[2])));
                        return null;
                    }
                    if (method.getName().equals("putCell")) {
                        written.add(hex((Bytes) arguments[0]) + "=" + hex((Bytes) arguments[1]));
                    }
                    return method.invoke(cells, arguments);
                });
    }

    private static Map<String, String> pinned() throws IOException {
        return Files.readAllLines(PINNED).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(": ", 2))
                .collect(Collectors.toMap(line -> line[0], line -> line[1]));
    }

    private static String nameOf(Class<?> type) {
        return type.getName().replaceFirst(".*\\.", "").replace('$', '.');
    }

    private static String checksum(String text) {
        var checksum = new CRC32C();
        checksum.update(text.getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().toHexDigits((int) checksum.getValue());
    }

    private static String hex(Bytes bytes) {
        return HexFormat.of().formatHex(bytes.toArray());
    }
}
