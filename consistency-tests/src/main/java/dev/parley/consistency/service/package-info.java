/**
 * The service that processes of the kinds {@code callback} and {@code cron} call: worker processes behind one address, which record what they
 * do. Start reading at {@link dev.parley.consistency.service.WorkerPool}.
 */
@org.jspecify.annotations.NullMarked
package dev.parley.consistency.service;
