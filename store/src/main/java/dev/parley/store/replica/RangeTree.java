package dev.parley.store.replica;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An interval tree: a set of items with key ranges, which finds the items whose range contains a key. Not thread-safe.
 *
 * <p>It is an AVL tree that is ordered by range. Each node also knows the highest end of any range in its subtree, so a search can skip the
 * subtrees that end before the key as well as those that start after it. A search therefore visits O(log n) nodes for each match, and
 * O(log n) in all if there is none.
 */
final class RangeTree<T> {
    private static final class Node<T> {
        T item;
        Optional<Bytes> highestEnd = Optional.empty();
        int height;

        @Nullable
        Node<T> left;

        @Nullable
        Node<T> right;

        Node(T item) {
            this.item = item;
        }
    }

    private final Function<T, KeyRange> rangeOf;
    private final Comparator<T> order;
    private @Nullable Node<T> root;

    /** @param tieBreaker orders items with equal ranges, and must tell all of them apart */
    RangeTree(Function<T, KeyRange> rangeOf, Comparator<T> tieBreaker) {
        this.rangeOf = rangeOf;
        this.order = Comparator.comparing(rangeOf, RangeTree::compareRanges).thenComparing(tieBreaker);
    }

    /** Adds an item that is not in the tree yet. */
    void add(T item) {
        root = insert(root, item);
    }

    void remove(T item) {
        root = delete(root, item);
    }

    /** The first item with exactly this range, in the order of the tie-breaker. */
    Optional<T> firstWith(KeyRange range) {
        Optional<T> first = Optional.empty();
        Node<T> node = root;
        while (node != null) {
            int side = compareRanges(range, rangeOf.apply(node.item));
            if (side == 0) {
                first = Optional.of(node.item);
            }
            node = side <= 0 ? node.left : node.right;
        }
        return first;
    }

    /** @param action must not change the tree */
    void forEachContaining(Key key, Consumer<T> action) {
        search(root, key.bytes(), action);
    }

    private void search(@Nullable Node<T> node, Bytes key, Consumer<T> action) {
        if (node == null || !isBefore(key, node.highestEnd)) {
            return;
        }
        search(node.left, key, action);
        KeyRange range = rangeOf.apply(node.item);
        if (range.start().compareTo(key) <= 0) {
            if (isBefore(key, range.end())) {
                action.accept(node.item);
            }
            search(node.right, key, action);
        }
    }

    private Node<T> insert(@Nullable Node<T> node, T item) {
        if (node == null) {
            return summarize(new Node<>(item));
        }
        if (order.compare(item, node.item) < 0) {
            node.left = insert(node.left, item);
        } else {
            node.right = insert(node.right, item);
        }
        return rebalance(node);
    }

    private @Nullable Node<T> delete(@Nullable Node<T> node, T item) {
        if (node == null) {
            return null;
        }
        int side = order.compare(item, node.item);
        if (side < 0) {
            node.left = delete(node.left, item);
        } else if (side > 0) {
            node.right = delete(node.right, item);
        } else if (node.right == null) {
            return node.left;
        } else {
            node.item = leftmost(node.right);
            node.right = delete(node.right, node.item);
        }
        return rebalance(node);
    }

    private T leftmost(Node<T> node) {
        return node.left == null ? node.item : leftmost(node.left);
    }

    private Node<T> rebalance(Node<T> node) {
        Node<T> left = node.left;
        Node<T> right = node.right;
        if (left != null && left.height > height(right) + 1) {
            Node<T> inner = left.right;
            return rotateRight(
                    node, inner != null && inner.height > height(left.left) ? rotateLeft(left, inner) : left);
        }
        if (right != null && right.height > height(left) + 1) {
            Node<T> inner = right.left;
            return rotateLeft(
                    node, inner != null && inner.height > height(right.right) ? rotateRight(right, inner) : right);
        }
        return summarize(node);
    }

    private Node<T> rotateRight(Node<T> parent, Node<T> child) {
        parent.left = child.right;
        child.right = summarize(parent);
        return summarize(child);
    }

    private Node<T> rotateLeft(Node<T> parent, Node<T> child) {
        parent.right = child.left;
        child.left = summarize(parent);
        return summarize(child);
    }

    /** Recomputes what the node knows about its subtree. */
    private Node<T> summarize(Node<T> node) {
        node.height = 1 + Math.max(height(node.left), height(node.right));
        node.highestEnd = higherEnd(higherEnd(rangeOf.apply(node.item).end(), node.left), node.right);
        return node;
    }

    private int height(@Nullable Node<T> node) {
        return node == null ? 0 : node.height;
    }

    private Optional<Bytes> higherEnd(Optional<Bytes> end, @Nullable Node<T> node) {
        return node == null || compareEnds(end, node.highestEnd) >= 0 ? end : node.highestEnd;
    }

    private static boolean isBefore(Bytes key, Optional<Bytes> end) {
        return end.isEmpty() || key.compareTo(end.get()) < 0;
    }

    private static int compareRanges(KeyRange a, KeyRange b) {
        int byStart = a.start().compareTo(b.start());
        return byStart != 0 ? byStart : compareEnds(a.end(), b.end());
    }

    /** An absent end is higher than any other. */
    private static int compareEnds(Optional<Bytes> a, Optional<Bytes> b) {
        return a.isPresent() && b.isPresent() ? a.get().compareTo(b.get()) : Boolean.compare(a.isEmpty(), b.isEmpty());
    }
}
