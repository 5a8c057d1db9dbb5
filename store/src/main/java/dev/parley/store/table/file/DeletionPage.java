package dev.parley.store.table.file;

/**
 * A page of a table that begins with deletion markers.
 *
 * @param firstKey the encoded key of its first entry
 * @param nodes how many groups of eight entries it has; this figure has not been verified
 */
public record DeletionPage(int number, byte[] firstKey, int nodes) {}
