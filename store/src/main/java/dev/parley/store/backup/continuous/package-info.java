/**
 * The directory of a continuous backup, and the restore of one moment from it.
 *
 * <p>The directory holds full backups, and segments with the log entries that follow them. The state machine is
 * deterministic, so replaying entries on a full backup gives exactly the state that the cluster had. A catalog names all pieces.
 *
 * <p><b>A continuous backup</b> fetches recent log entries from a node's {@code LogTail}, and {@code BackupWriter}
 * stores them next to the full backups. To restore, {@code LogReplay} applies the entries with the same state machine
 * that the nodes use.
 *
 * <p><b>The chat</b> is not in the log. Each full backup therefore has a piece with the later changes of the chat, which the follower finds
 * by comparing inventories with a node ({@code ChatFeed}), and which {@code ChatReplay} applies.
 */
@NullMarked
package dev.parley.store.backup.continuous;

import org.jspecify.annotations.NullMarked;
