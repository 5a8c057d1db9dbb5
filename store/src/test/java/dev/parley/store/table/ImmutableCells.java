package dev.parley.store.table;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.MapView.CellVisitor;
import dev.parley.store.table.file.EncodedKeys;
import dev.parley.store.table.file.Layer.CellEntry;
import dev.parley.store.table.file.Layer.CellState;
import java.util.Iterator;
import java.util.Optional;

/** The cells of the in-memory store. This class wraps the package-private {@link CellTree}, so that a snapshot needs no copy. */
public final class ImmutableCells {
    public static final ImmutableCells EMPTY = new ImmutableCells(CellTree.EMPTY);

    private final CellTree tree;

    private ImmutableCells(CellTree tree) {
        this.tree = tree;
    }

    public ImmutableCells with(Bytes name, Bytes content) {
        return new ImmutableCells(tree.with(EncodedKeys.cell(name), new CellState.Present(content)));
    }

    public ImmutableCells without(Bytes name) {
        return new ImmutableCells(tree.with(EncodedKeys.cell(name), new CellState.Removed()));
    }

    public Optional<Bytes> get(Bytes name) {
        return tree.get(EncodedKeys.cell(name)).orElse(null) instanceof CellState.Present(Bytes content)
                ? Optional.of(content)
                : Optional.empty();
    }

    public void scan(Bytes prefix, CellVisitor visitor) {
        byte[] from = EncodedKeys.cell(prefix);
        Iterator<CellEntry> entries = tree.range(from, EncodedKeys.endOfPrefix(from));
        while (entries.hasNext()) {
            CellEntry entry = entries.next();
            if (entry.state() instanceof CellState.Present(Bytes content)
                    && !visitor.visit(EncodedKeys.cellName(entry.key()), content)) {
                return;
            }
        }
    }
}
