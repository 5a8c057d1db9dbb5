package dev.parley.consistency.checker.linearizability;

import dev.parley.consistency.history.Operation;
import dev.parley.consistency.json.Json;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** A string, at first empty, with {@code get}, {@code put} and {@code append}, which concatenates. */
public final class StringModel implements Model {

    @Override
    public String name() {
        return "kv";
    }

    @Override
    public SequentialSpec compile(List<Operation> operations, long memoryBytes) {
        return new StringSpec(operations.stream().filter(this::isRelevant).toList(), memoryBytes);
    }

    private boolean isRelevant(Operation operation) {
        return switch (operation.f()) {
            case "get" -> operation.ok();
            case "put", "append" -> !operation.failed();
            default -> throw operation.unknownTo(name());
        };
    }

    @Override
    public String describe(Operation operation) {
        Json value = isGet(operation) ? Json.of(found(operation)) : operation.argument();
        return operation.f() + " " + Model.text(value);
    }

    private static boolean isGet(Operation operation) {
        return operation.f().equals("get");
    }

    private static String found(Operation get) {
        return string(get, get.output());
    }

    private static String written(Operation operation) {
        return string(operation, operation.argument());
    }

    private static String string(Operation operation, Json value) {
        return switch (value) {
            case Json.Text(String text) -> text;
            case Json.Null() -> "";
            case Json.Int number -> number.text();
            case Json.Decimal number -> number.text();
            case Json.Bool wrong -> throw notAString(operation, wrong);
            case Json.Array wrong -> throw notAString(operation, wrong);
            case Json.Obj wrong -> throw notAString(operation, wrong);
        };
    }

    private static RuntimeException notAString(Operation operation, Json value) {
        return operation.malformed("the value of a " + operation.f() + " must be a string, not " + value.text());
    }

    /**
     * The specification for one key. A string that is no prefix of any string that was read is the state
     * {@link #UNREAD}, because appending to it leads to no string that was read either. So there are only as many
     * states as prefixes. Only a put leaves that state, and then operations of unknown outcome need not have happened
     * before.
     */
    private static final class StringSpec extends InternedSpec<String> {
        private static final String UNREAD = "\u0000unread";

        private final TreeSet<String> results = new TreeSet<>();

        StringSpec(List<Operation> operations, long memoryBytes) {
            super(
                    operations,
                    "",
                    operation -> List.of(operation.f(), isGet(operation) ? operation.output() : operation.argument()),
                    memoryBytes);
            operations.stream().filter(StringModel::isGet).forEach(get -> results.add(found(get)));
        }

        @Override
        Optional<String> next(String state, int index) {
            Operation operation = operations().get(index);
            if (isGet(operation)) {
                return Optional.of(state).filter(found(operation)::equals);
            }
            String next = isPut(index)
                    ? prefixOrUnread(written(operation))
                    : state.equals(UNREAD) ? UNREAD : prefixOrUnread(state + written(operation));
            return Optional.of(next).filter(string -> operation.ok() || !string.equals(UNREAD));
        }

        private String prefixOrUnread(String string) {
            String result = results.ceiling(string);
            return result != null && result.startsWith(string) ? string : UNREAD;
        }

        @Override
        long bytes(String state) {
            return 2L * state.length();
        }

        @Override
        public boolean isRead(int operation) {
            return isGet(operations().get(operation));
        }

        private boolean isPut(int operation) {
            return operations().get(operation).f().equals("put");
        }

        @Override
        public boolean matters(int unknown, int next) {
            return !isPut(next);
        }

        @Override
        public Lookahead lookahead() {
            return new PrefixLookahead();
        }

        @Override
        public String describe(int state) {
            return state(state).equals(UNREAD) ? "a string that nobody read" : Model.text(Json.of(state(state)));
        }

        /**
         * Recognizes a string that is no prefix of a result that must still be read, when no remaining put can begin
         * that result anew.
         */
        private final class PrefixLookahead implements Lookahead {
            private final List<String> sorted = List.copyOf(results);
            private final int[] readers = new int[sorted.size()];
            private final int[] puts = new int[sorted.size()];
            /** Indexes of results that must still be read and that no remaining put begins. */
            private final TreeSet<Integer> bound = new TreeSet<>();

            PrefixLookahead() {
                for (int operation = 0; operation < operations().size(); operation++) {
                    add(operation, 1);
                }
            }

            private void add(int index, int change) {
                Operation operation = operations().get(index);
                if (isGet(operation)) {
                    int result = Collections.binarySearch(sorted, found(operation));
                    readers[result] += change;
                    update(result);
                } else if (isPut(index)) {
                    String prefix = written(operation);
                    int first = Collections.binarySearch(sorted, prefix);
                    for (int result = first < 0 ? -first - 1 : first;
                            result < sorted.size() && sorted.get(result).startsWith(prefix);
                            result++) {
                        puts[result] += change;
                        update(result);
                    }
                }
            }

            private void update(int result) {
                if (readers[result] > 0 && puts[result] == 0) {
                    bound.add(result);
                } else {
                    bound.remove(result);
                }
            }

            @Override
            public void linearized(int operation) {
                add(operation, -1);
            }

            @Override
            public void undone(int operation) {
                add(operation, 1);
            }

            @Override
            public boolean isDeadEnd(int before, int operation, int after) {
                // A prefix of the first and of the last result in sorted order is a prefix of all between them.
                return !bound.isEmpty()
                        && !(sorted.get(bound.first()).startsWith(state(after))
                                && sorted.get(bound.last()).startsWith(state(after)));
            }
        }
    }
}
