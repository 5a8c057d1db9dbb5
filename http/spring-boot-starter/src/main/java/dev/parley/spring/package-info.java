/**
 * The Spring Boot starter. {@code ParleyBootstrap} puts a service's layers into Spring's environment, and {@code ServiceBinding} follows them
 * with the Java client. For each change, {@code BeanRefresher} first lets every affected {@code PropertyConsumer} check the new values, and then
 * refreshes those consumers. Whatever a consumer cannot replace as a restart would is noted in {@code PendingRestart}, and reported to the
 * cluster.
 */
@NullMarked
package dev.parley.spring;

import org.jspecify.annotations.NullMarked;
