/**
 * The client of Parley. Everything begins with {@link dev.parley.client.ParleyClient}.
 *
 * <p>Calls block, and every class may be used by several threads at once unless it says otherwise.
 *
 * <p><b>A singleton</b> is an election, in which {@code SingletonCampaign} keeps campaigning. {@code PeriodicJob} is a
 * singleton that records each period through {@code RunClaims} before it runs the job. {@code SingleRun} does the same
 * for one run, and {@code TermRunner} runs the work of all three. {@code ServiceEntry} keeps an address registered, and
 * {@code AddressSource} follows the addresses of a service.
 */
@org.jspecify.annotations.NullMarked
package dev.parley.client;
