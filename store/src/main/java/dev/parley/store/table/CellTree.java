package dev.parley.store.table;

import dev.parley.store.table.file.Layer.CellEntry;
import dev.parley.store.table.file.Layer.CellState;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The cells of a memtable, sorted by their encoded names. Immutable.
 *
 * <p>Cells have no revisions, so a view cannot filter out later writes as it does for keys. Instead it keeps the tree of the moment
 * at which its state was published. This is a persistent AVL tree: a write copies the path to one node and shares the rest, so a
 * snapshot costs nothing, and replaced contents are garbage as soon as the last view that sees them is gone. Nodes are never
 * deleted, because a memtable records a removal as {@link CellState.Removed}.
 */
final class CellTree {
    static final CellTree EMPTY = new CellTree(null);

    private final @Nullable Node root;

    private CellTree(@Nullable Node root) {
        this.root = root;
    }

    Optional<CellState> get(byte[] key) {
        Node node = root;
        while (node != null) {
            int order = Arrays.compareUnsigned(key, node.key);
            if (order == 0) {
                return Optional.of(node.state);
            }
            node = order < 0 ? node.left : node.right;
        }
        return Optional.empty();
    }

    /** Returns a tree in which the cell has this state. */
    CellTree with(byte[] key, CellState state) {
        return with(key, state, replaced -> {});
    }

    /** As {@link #with(byte[], CellState)}, and saves a second search for the state that the cell had, if it had one. */
    CellTree with(byte[] key, CellState state, Consumer<CellState> replaced) {
        return new CellTree(insert(root, key, state, replaced));
    }

    /** Iterates from {@code from} (inclusive) to {@code to} (exclusive). */
    Iterator<CellEntry> range(byte[] from, byte[] to) {
        return new InOrder(root, from, to);
    }

    Iterable<CellEntry> all() {
        return () -> new InOrder(root, new byte[0], null);
    }

    private static Node insert(@Nullable Node node, byte[] key, CellState state, Consumer<CellState> replaced) {
        if (node == null) {
            return new Node(key, state, null, null);
        }
        int order = Arrays.compareUnsigned(key, node.key);
        if (order == 0) {
            replaced.accept(node.state);
            return new Node(node.key, state, node.left, node.right);
        }
        return order < 0
                ? balance(node, insert(node.left, key, state, replaced), node.right)
                : balance(node, node.left, insert(node.right, key, state, replaced));
    }

    /** Copies {@code node} with new children, and rotates if their heights differ by two. */
    private static Node balance(Node node, @Nullable Node left, @Nullable Node right) {
        if (left != null && left.height > height(right) + 1) {
            Node inner = left.right;
            return inner != null && inner.height > height(left.left)
                    ? inner.withChildren(
                            left.withChildren(left.left, inner.left), node.withChildren(inner.right, right))
                    : left.withChildren(left.left, node.withChildren(inner, right));
        }
        if (right != null && right.height > height(left) + 1) {
            Node inner = right.left;
            return inner != null && inner.height > height(right.right)
                    ? inner.withChildren(
                            node.withChildren(left, inner.left), right.withChildren(inner.right, right.right))
                    : right.withChildren(node.withChildren(left, inner), right.right);
        }
        return node.withChildren(left, right);
    }

    private static int height(@Nullable Node node) {
        return node == null ? 0 : node.height;
    }

    private static final class Node implements CellEntry {
        private final byte[] key;
        private final CellState state;
        private final @Nullable Node left;
        private final @Nullable Node right;
        private final int height;

        Node(byte[] key, CellState state, @Nullable Node left, @Nullable Node right) {
            this.key = key;
            this.state = state;
            this.left = left;
            this.right = right;
            this.height = 1 + Math.max(height(left), height(right));
        }

        Node withChildren(@Nullable Node newLeft, @Nullable Node newRight) {
            return new Node(key, state, newLeft, newRight);
        }

        @Override
        public byte[] key() {
            return key;
        }

        @Override
        public CellState state() {
            return state;
        }
    }

    private static final class InOrder implements Iterator<CellEntry> {
        /** The nodes that are still to be visited before their right subtrees, the next one on top. */
        private final Deque<Node> pending = new ArrayDeque<>();

        private final byte @Nullable [] to;

        InOrder(@Nullable Node root, byte[] from, byte @Nullable [] to) {
            this.to = to;
            Node node = root;
            while (node != null) {
                if (Arrays.compareUnsigned(node.key, from) < 0) {
                    node = node.right;
                } else {
                    pending.push(node);
                    node = node.left;
                }
            }
        }

        @Override
        public boolean hasNext() {
            return !pending.isEmpty() && (to == null || Arrays.compareUnsigned(pending.element().key, to) < 0);
        }

        @Override
        public CellEntry next() {
            Node next = pending.pop();
            for (Node node = next.right; node != null; node = node.left) {
                pending.push(node);
            }
            return next;
        }
    }
}
