package dev.parley.client;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * A client of a cluster. A program needs one.
 *
 * <p>It asks any of the nodes that it was given, and another one when that does not serve. A write is repeated in such a way that the cluster
 * does it once. All threads of the client are daemon threads.
 */
public final class ParleyClient implements AutoCloseable {
    private static final Duration CLOCK_CHECK_INTERVAL = Duration.ofMinutes(1);

    private final Nodes nodes;
    private final KeyClient keys;
    private final BindingContext bindings;
    private final JobCalendar calendar;
    private final Duration clockCheckInterval;

    /** @param clockCheckInterval the longest time for which a scheduled job does not look at the cluster's clock */
    ParleyClient(Nodes nodes, JobCalendar calendar, Duration clockCheckInterval) {
        this.calendar = calendar;
        this.clockCheckInterval = clockCheckInterval;
        this.nodes = nodes;
        this.keys = new KeyClient(nodes);
        this.bindings = new BindingContext(nodes);
    }

    /**
     * A client with these settings.
     *
     * @throws IllegalArgumentException when a certificate cannot be used
     */
    public static ParleyClient of(ClientSettings settings) {
        var values = (SettingsValues) settings;
        var nodes = new Nodes(values, new HttpClientTransport(values), System.getenv());
        return new ParleyClient(nodes, new NodeCalendar(), CLOCK_CHECK_INTERVAL);
    }

    /** A client of these nodes, such as {@code https://10.0.0.1:7070}. */
    public static ParleyClient of(String... endpoints) {
        return of(ClientSettings.of(endpoints));
    }

    /** A client with the settings of the command line, see {@link ClientSettings#fromEnvironment()}. */
    public static ParleyClient fromEnvironment() {
        return of(ClientSettings.fromEnvironment());
    }

    /** Keys and their values. */
    public KeyClient keys() {
        return keys;
    }

    /**
     * A new lease for keys that shall vanish with this program.
     *
     * @param ttl how long the keys outlive it, 1 s to 24 h
     */
    public HeldLease lease(Duration ttl) {
        return HeldLease.grant(nodes, ttl);
    }

    /** Exclusive and shared locks, semaphores and elections. */
    public LockClient locks() {
        return new LockClient(nodes);
    }

    /** As {@link LockClient#exclusive}, but returns empty if others held the name all the time. */
    public Optional<HeldLock> lock(String name, Duration wait) {
        return LockRequest.exclusive(name).tryAcquire(nodes, wait);
    }

    /** As {@link LockClient#lead}, but returns empty if others held the name all the time. */
    public Optional<HeldLock> lead(String election, String value, Duration wait) {
        return LockRequest.election(election, value).tryAcquire(nodes, wait);
    }

    /** The value of who leads an election; empty when nobody does. */
    public Optional<String> leader(String election) {
        return new LeaderSource(nodes, election).read();
    }

    /**
     * Follows the value of an election's leader, which is empty while nobody leads. For a {@link #singleton}, it is the instance's name.
     *
     * @param listener is called like that of {@link #instances(String, Consumer)}, and may miss a leader that is replaced at once
     */
    public LiveValue<Optional<String>> observe(String election, Consumer<? super Optional<String>> listener) {
        return LiveValue.follow(nodes, "observer of " + election, new LeaderSource(nodes, election), listener);
    }

    /**
     * Runs a task on one of the instances that make this call. The instance campaigns in the election of this name, and runs the task on a
     * thread of its own whenever it wins. If the task returns, the instance keeps its term. If the task throws or {@linkplain
     * HeldLock#close closes the term}, the instance resigns, and campaigns again after a pause.
     *
     * @throws ParleyException if a node refuses the campaign. During an outage, the call returns after 5 s, and the campaign goes on
     */
    public Registration singleton(String name, SingletonTask task) {
        var campaign = new SingletonCampaign(nodes, name, new SingletonWork(nodes, task));
        return new BackgroundLoop(nodes, "singleton " + name, campaign).startDespiteOutage();
    }

    /**
     * Runs a job at most once in each period, on one of the instances that make this call. The schedule is a {@link #singleton} of this name.
     * The current period runs at once unless it has run already. A run that fails is not repeated, and missed periods are not made up.
     * After a failed run, the instance resigns, so that another instance gets the next period.
     *
     * @param period whole seconds, up to 366 days. Periods are aligned to the Unix epoch, and follow the nodes' clocks
     */
    public Registration oncePer(String name, Duration period, Runnable job) {
        return oncePer(name, period, ignoringArguments(job));
    }

    /** As {@link #oncePer(String, Duration, Runnable)}, for a job that needs the start of its period, or the term to fence its writes. */
    public Registration oncePer(String name, Duration period, BiConsumer<Instant, HeldLock> job) {
        return startJob(name, new JobPeriod(period), job);
    }

    /**
     * As {@link #oncePer(String, Duration, Runnable)}, but at the times of a cron schedule. A new or changed schedule first runs at its next
     * time. Of the times that were missed while no instance ran, the latest is made up.
     *
     * @param schedule such as {@code 0 2 * * *} for every day at 02:00
     * @throws ParleyException if a node refuses the schedule, or if the nodes are too old to compute its times
     */
    public Registration onSchedule(String name, String schedule, ZoneId zone, Runnable job) {
        return onSchedule(name, schedule, zone, ignoringArguments(job));
    }

    /** As {@link #onSchedule(String, String, ZoneId, Runnable)}, for a job that needs its due time, or the term to fence its writes. */
    public Registration onSchedule(String name, String schedule, ZoneId zone, BiConsumer<Instant, HeldLock> job) {
        return startJob(name, new CronTimetable(nodes, calendar, new JobCalendar.Schedule(name, schedule, zone)), job);
    }

    private Registration startJob(String name, RecurringJob.Timetable timetable, BiConsumer<Instant, HeldLock> job) {
        var campaign =
                new SingletonCampaign(nodes, name, new RecurringJob(nodes, name, timetable, job, clockCheckInterval));
        return new BackgroundLoop(nodes, "job " + name, campaign).startDespiteOutage();
    }

    private static BiConsumer<Instant, HeldLock> ignoringArguments(Runnable job) {
        Objects.requireNonNull(job, "the job is null");
        return (_, _) -> job.run();
    }

    /**
     * Does one run of a job on the calling thread, for programs that have a scheduler of their own. The instance leads the election of this
     * name while the job runs. The thread is interrupted if the term is lost or the client is closed. A job that throws counts as failed.
     *
     * @param due the scheduled time, to the second, which must be the same on all instances
     * @return false if this run or a later one has been claimed, or if an earlier run is still under way
     * @throws ParleyException without running the job, also if {@code due} is more than a minute ahead of the node's clock
     */
    public boolean runOnce(String name, Instant due, Runnable job) {
        return runOnce(name, RunTimes.single(now -> due), term -> job.run());
    }

    /** As {@link #runOnce(String, Instant, Runnable)}, for the current period as {@link #oncePer} counts it. */
    public boolean runOnce(String name, Duration period, Runnable job) {
        return runOnce(name, RunTimes.single(new JobPeriod(period)::startAt), term -> job.run());
    }

    /**
     * As {@link #runOnce(String, Instant, Runnable)}, but the cluster also learns when to expect the next run, and reports the job if that
     * run is overdue. The job gets the term to fence its writes.
     */
    public boolean runOnce(String name, RunSchedule schedule, Consumer<HeldLock> job) {
        return new SingleRun(nodes, name, (RunTimes) schedule).attempt(job);
    }

    /**
     * Lists an address among the {@link #instances} of a service until the result is closed. An entry that expires is written again.
     *
     * @throws ParleyException if a node refuses the entry. During an outage, the call returns after 5 s, and the attempts go on
     */
    public Registration register(String service, String address) {
        var entry = new ServiceEntry(nodes, service, address);
        return new BackgroundLoop(nodes, "registration of " + service, entry).startDespiteOutage();
    }

    /**
     * Follows the sorted addresses of a service's instances, through failovers and compactions.
     *
     * @param listener gets the first list before this method returns, and each different one on a thread of the client. If it throws for a
     *     later list, it gets the current list again after a pause
     * @throws ParleyException if the first list cannot be read
     */
    public LiveValue<List<String>> instances(String service, Consumer<? super List<String>> listener) {
        return LiveValue.follow(nodes, "list of " + service, new AddressSource(nodes, service), listener);
    }

    /** As {@link #instances(String, Consumer)}, for a program that calls {@link LiveValue#get()} whenever it needs the list. */
    public LiveValue<List<String>> instances(String service) {
        return instances(service, addresses -> {});
    }

    /** The group of this name, which exists while it has members. */
    public GroupClient group(String name) {
        return new GroupClient(nodes, name);
    }

    /** The singletons that the cluster runs on its own nodes. */
    public ProcessClient processes() {
        return new ProcessClient(nodes);
    }

    /** The entries of the cluster-wide configuration. */
    public ClusterConfig config() {
        return new ClusterConfig(nodes);
    }

    /**
     * The configuration of an application, merged from its layers.
     *
     * @param profiles up to eight, of which later ones win; {@code default} if there is none
     */
    public AppClient app(String application, String... profiles) {
        return new AppClient(bindings, application, List.of(profiles));
    }

    /**
     * Binds a part of the configuration to a record, and follows its changes.
     *
     * <p>Each value is made into a {@code type} and given to {@code apply}. If one of them throws, the value that was there before stays. The
     * cluster is told in both cases, with the reason, so that a gradual roll-out of a bad value stops.
     *
     * @param path of an entry or, if there is no such entry or the path ends with a slash, of a folder, whose entries become the fields of
     *     one object. If nothing is stored there, the call throws, unless the path ends with a slash and the type has a default for everything
     * @param type a record, whose constructor may refuse values; fields that it does not have are ignored. A component
     *     without a value is null or an empty {@code Optional}; a primitive one is refused
     * @param apply takes a value over, for example by resizing a pool; the first one before this method returns, later ones on a thread of
     *     the binding
     * @throws RuntimeException what {@code type} or {@code apply} threw at the first value, unless a {@linkplain
     *     ClientSettings#withCache cached} value could take its place
     */
    public <T> ConfigBinding<T> bind(String path, Class<T> type, Consumer<? super T> apply) {
        return ConfigBinding.open(new PathSource(nodes, path), bindings, type, apply);
    }

    /** As {@link #bind(String, Class, Consumer)}, for a program that looks at {@link ConfigBinding#get()} whenever it needs the value. */
    public <T> ConfigBinding<T> bind(String path, Class<T> type) {
        return bind(path, type, value -> {});
    }

    /**
     * {@linkplain Registration#close Closes} all registrations, group memberships, singletons and periodic jobs, as the first step of a
     * shutdown. Everything else keeps working, including bindings and lists of instances, so the program can finish its requests.
     *
     * @return whether there were any
     */
    public boolean stopTasks() {
        return nodes.resources().stopTasks();
    }

    /**
     * Stops the singletons and jobs, ends the registrations, locks, leases, watches and bindings, and releases the client's threads and
     * connections. Later requests fail with a {@link ParleyException}.
     */
    @Override
    public void close() {
        nodes.resources().close();
    }
}
