/**
 * The program that the Jobs of the Helm chart in {@code docker/chart} run. It is not part of the command line.
 *
 * <p><b>The Helm chart's Jobs</b> run {@code ChartJob}, which creates the Secrets, renews the certificate and removes
 * surplus nodes. The first administrator comes from {@code InitialAccess}, before any node serves a request.
 */
@NullMarked
package dev.parley.http.cli.kubernetes;

import org.jspecify.annotations.NullMarked;
