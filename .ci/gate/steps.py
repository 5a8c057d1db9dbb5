"""The table of the gate's steps. docs/contributing.md and .ci/README.md say what each step checks."""

from plan import Step, When

ALWAYS, IN_SHIFTS, WITH_ALL, ON_DEMAND = When.ALWAYS, When.IN_SHIFTS, When.WITH_ALL, When.ON_DEMAND

# A JVM that runs for a short time under little load spends more on its optimizing compiler than it gains.
SHORT_LIVED = "export PARLEY_JAVA_OPTIONS='-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-AOTReplayTraining';"
# Trials use the images' program, because a new jar's launcher would train the JVM in the background, on both cores.
PROGRAM = "PARLEY=target/program/parley"
# For a step that needs the checkout's own launcher, which then believes that it has already tried the training.
NO_TRAINING = "touch http/target/parley-25.aot.tried &&"
LIBRARIES = f"{SHORT_LIVED} {PROGRAM} .ci/trials/libraries/try"
IMAGES_LOCK = "flock -o target/ci/images.lock"
BASE_IMAGE = f"{IMAGES_LOCK} sh -c 'docker/engine && docker/base-image'"
# Maven tests every module even after a failure, so that one run shows all failures. It then exits with 0.
KEEP_GOING = r"-Dmaven.test.failure.ignore | awk '{ print; fflush() } /^\[ERROR\]/ { errors = 1 } END { exit errors }'"
QUICK_SUITE = f"{SHORT_LIVED} ./parley consistency suite --quick"
# The quick suite skips the runs that a machine cannot support, but the gate must not.
NO_SKIPS = "2>&1 | awk '{ print; fflush() } /^Skipping / { skipped = 1 } END { exit skipped }'"
PROCEDURES = f'{SHORT_LIVED} ./parley soak --only procedures --upgrade-from "$(.ci/build-release c8ef7c8a)"'
LARGE_EFFECTS = "./parley soak --only large-effects"

# The trial laptop includes ./mvnw verify, so it takes the place of the step tests.
SHIFTS = {
    1: ("tests", "testcontainers", "crowd"),
    2: ("tests", "browser", "chart"),
    3: ("tests", "clients", "company", "kubernetes"),
    4: ("tests", "apps"),
    5: ("tests", "compose", "large-effects"),
    6: ("tests", "kubelet"),
    7: ("laptop",),
    8: ("tests", "manual"),
    9: ("tests", "libraries"),
    10: ("tests", "packages"),
}
# The suite takes two thirds of a core for each cluster. It runs two at a time, unless one of these trials runs beside it.
BESIDE_THE_SUITE = {"packages", "company", "testcontainers", "compose", "clients", "kubernetes"}


def table(repetitions: bool, shift: int) -> list[Step]:
    """Returns the steps in their order. The option --all asks for the repetitions."""
    exhaustive = " -Pexhaustive" if repetitions else ""
    other_shifts = ",".join(f"shift-{number}" for number in SHIFTS if number != shift)
    extended_tests = exhaustive or f" -Dtest.excluded.repetitions=exhaustive,{other_shifts}"
    suite_jobs = 1 if BESIDE_THE_SUITE.intersection(SHIFTS[shift]) else 2

    def system_tests(package: str, when: When, need: str = "maven", classes: str = "*Test") -> Step:
        options = f"-Dtest='dev/parley/{package}/{classes}'{exhaustive or ' -Dtest.excluded.tags=exhaustive'}"
        command = f"./mvnw -B verify -Pextended -pl http/system-tests -am {options}"
        return Step(package, when, "build", "maven", 30, command, (need,), has_surefire_reports=True)

    # ProcedurePlannerTest checks which procedures these seeds perform.
    all_seeds = f"status=0; for seed in $(seq 20); do {PROCEDURES} --seed $seed || status=1; done; exit $status"
    procedures = all_seeds if repetitions else f"{PROCEDURES} --seed 15 --rounds 5"
    during_upgrade = f'{LARGE_EFFECTS} --rounds 4 --upgrade-from "$(.ci/build-release c8ef7c8a)"'
    large_effects = f"{LARGE_EFFECTS} && {during_upgrade}" if repetitions else f"{LARGE_EFFECTS} --rounds 1"

    # fmt: off
    suite_and_stalls = [
        # These repetitions keep both cores busy or limit the duration of a failover.
        Step("suite", ALWAYS, "alone", "a", 240, "./parley consistency suite --full --jobs 2", needs=("images", "jars")),
        Step("convict", ALWAYS, "alone", "a", 60, f"{SHORT_LIVED} ./parley consistency convict --jobs 2", needs=("images", "jars")),
        Step("stalls", ALWAYS, "alone", "a", 60, "./parley soak --only disk-stalls,disk-stalls-tls,slow-disks,read-stalls,live-damage",
             needs=("images", "jars")),
    ] if repetitions else [
        # All containers together get the processor share of one session, so the nodes of convict would starve those of the suite.
        Step("convict", ALWAYS, "trials", "b", 15, f"{SHORT_LIVED} ./parley consistency convict --variant stale-reads", needs=("jars",)),
        # VoterChangeTest, InterruptedVoterChangeTest and DisasterTest cover the groups that these two steps leave out.
        Step("suite", ALWAYS, "trials", "b", 40, f"{QUICK_SUITE} --group quick --jobs {suite_jobs} {NO_SKIPS}", needs=("images", "jars")),
        # Ten clients with a JVM each and three nodes with TLS need both cores.
        Step("secure", ALWAYS, "alone", "a", 10, f"{QUICK_SUITE} --group secure {NO_SKIPS}", needs=("images", "jars")),
        # These soaks limit a failover to five seconds. The first two rounds stall the whole disk and the log of ZooKeeper's leader.
        Step("stalls", ALWAYS, "alone", "a", 15,
             "./parley soak --only disk-stalls --rounds 2 && ./parley soak --only slow-disks --rounds 1", needs=("jars",)),
    ]

    return [
        Step("gate", ALWAYS, "start", "a", 5, "python3 -B -m unittest discover -s .ci/gate"),
        # Two steps must not download Maven at the same time.
        Step("maven", ON_DEMAND, "start", "b", 15, "./mvnw -B -q validate"),
        Step("chart", IN_SHIFTS, "start", "b", 15, ".ci/trials/chart/try"),

        # Without --all, this is the README's command, exactly as it stands there. It runs alone, so its duration is what a user sees.
        Step("tests", IN_SHIFTS, "readme", "a", 35, f"./mvnw verify{exhaustive}", needs=("maven",), has_surefire_reports=True),
        Step("laptop", IN_SHIFTS, "readme", "a", 35, ".ci/trials/laptop/try", has_surefire_reports=True),

        # These two lanes use only the processor time that the tests leave, and none of the jars that Maven replaces meanwhile.
        Step("base-image", ON_DEMAND, "build", "tools", 10, BASE_IMAGE),
        Step("kubelet-tools", ON_DEMAND, "build", "tools", 30,
             "nice -n 19 .ci/trials/kubelet/cluster install && nice -n 19 .ci/trials/kubelet/try --prepare", needs=("base-image",)),
        Step("lint", ALWAYS, "build", "lint", 60, "nice -n 19 .ci/lint/run", needs=("maven",), overlaps_next_phase=True),

        Step("released-jar", ON_DEMAND, "build", "maven", 15, ".ci/build-release c8ef7c8a", needs=("maven",)),
        # The step program then finds the images' program, and does not train the JVM again.
        Step("images", ON_DEMAND, "build", "maven", 15,
             f".mvn/build/checkout program && {IMAGES_LOCK} sh -c 'docker/build --jar http/target/parley.jar --load 3s && docker/extract'",
             needs=("maven", "base-image")),
        system_tests("browser", IN_SHIFTS),
        # The step extended includes FirstHourTest, which runs the README and docs/start.
        system_tests("manual", IN_SHIFTS, classes="ManualTest"),
        # The steps tests and extended include these four.
        system_tests("cluster", ON_DEMAND),
        system_tests("disaster", ON_DEMAND),
        system_tests("stories", ON_DEMAND),
        system_tests("released", ON_DEMAND, "released-jar"),
        # The variants are the nodes with planted bugs. The last pattern is Surefire's default, which excludes nested classes.
        Step("extended", ALWAYS, "build", "maven", 180 if repetitions else 80,
             f"./mvnw -B verify -Pextended,variants{extended_tests} "
             f"-Dsurefire.excludes='dev/parley/browser/*,dev/parley/manual/ManualTest*,**/*$*' {KEEP_GOING}",
             needs=("images", "released-jar"), has_surefire_reports=True),
        # The later steps share the jars, so none of those steps may find a jar stale and replace it.
        Step("jars", ON_DEMAND, "build", "maven", 15,
             "./parley consistency convict --list && ./mvnw -B -q -pl http/spring-boot-starter -am -Dmaven.test.skip package",
             needs=("maven",)),
        Step("program", ON_DEMAND, "build", "maven", 15, "docker/program http/target/parley.jar 3s", needs=("jars",)),

        Step("packages", IN_SHIFTS, "trials", "a", 30, "nice -n 5 .ci/trials/packages/try", needs=("images", "program", "released-jar")),
        Step("company", IN_SHIFTS, "trials", "a", 15, f"{SHORT_LIVED} {PROGRAM} .ci/trials/company/try", needs=("program",)),
        Step("testcontainers", IN_SHIFTS, "trials", "a", 20, ".ci/trials/testcontainers/try", needs=("images", "jars")),
        Step("compose", IN_SHIFTS, "trials", "a", 25, f"{SHORT_LIVED} .ci/trials/compose/try{' --all' if repetitions else ''}",
             needs=("base-image",)),
        Step("clients", IN_SHIFTS, "trials", "a", 20, f"{SHORT_LIVED} {PROGRAM} .ci/trials/clients/try", needs=("program",)),
        Step("kubernetes", IN_SHIFTS, "trials", "a", 15, f"{PROGRAM} .ci/trials/kubernetes/try", needs=("program",)),
        # The libraries' unit tests use timeouts of a few seconds, so they must not run beside Maven's tests, which fill both cores.
        Step("library-checks", ALWAYS, "trials", "a", 15,
             "status=0; for check in http/client-*/check; do $check || status=1; done; exit $status"),

        *suite_and_stalls,
        # Up to five nodes start at once, which would starve the nodes of another step.
        Step("procedures", ALWAYS, "alone", "a", 90 if repetitions else 10, procedures, needs=("jars", "released-jar")),
        # Its 500 clients and three nodes fill both cores. LargeEntryTest and CostlyCommandsTest check its rules in every gate.
        Step("large-effects", IN_SHIFTS, "alone", "a", 60 if repetitions else 10, large_effects, needs=("jars", "released-jar")),

        # The tour's nodes have the default timeouts.
        Step("first-hour", ALWAYS, "alone", "a", 15, f"{NO_TRAINING} .ci/trials/first-hour/try", needs=("jars",)),
        # This trial limits the delay of probes and jobs.
        Step("crowd", IN_SHIFTS, "alone", "a", 10, f"{PROGRAM} .ci/trials/crowd/try", needs=("program",)),
        # These twenty programs would starve the suite too.
        Step("apps", IN_SHIFTS, "alone", "a", 30, f"{SHORT_LIVED} {PROGRAM} .ci/trials/apps/try{' --all' if repetitions else ''}",
             needs=("program",)),
        # These two limit the duration of a failover too. Pods have priority, so their start would starve the libraries' nodes.
        Step("kubelet", IN_SHIFTS, "alone", "a", 60, f"{PROGRAM} .ci/trials/kubelet/try{' --all' if repetitions else ''}",
             needs=("kubelet-tools", "images", "program")),
        Step("libraries", IN_SHIFTS, "alone", "a", 30 if repetitions else 15, f"{LIBRARIES}{' --all' if repetitions else ''}",
             needs=("library-checks", "program")),

        Step("patroni", WITH_ALL, "alone", "a", 25, f"{SHORT_LIVED} {PROGRAM} .ci/trials/clients/try login", needs=("program",)),
        Step("etcd-tests", WITH_ALL, "alone", "a", 90, f"{PROGRAM} .ci/trials/etcd-tests/try", needs=("program",)),
        Step("restarts", WITH_ALL, "alone", "a", 30, f"{SHORT_LIVED} {PROGRAM} .ci/trials/restarts/try", needs=("program",)),
        Step("leaks", WITH_ALL, "alone", "a", 45, f"{PROGRAM} .ci/trials/leaks/try", needs=("program",)),
        Step("teams", WITH_ALL, "alone", "a", 20, f"{SHORT_LIVED} {PROGRAM} .ci/trials/teams/try", needs=("program",)),
        Step("teams-upgrade", WITH_ALL, "alone", "a", 20, f"{SHORT_LIVED} {PROGRAM} .ci/trials/teams/try --upgrade-from c8ef7c8a",
             needs=("program", "released-jar")),
        Step("aging", WITH_ALL, "alone", "a", 30, "./parley soak --only aging", needs=("jars",)),
        Step("release", WITH_ALL, "alone", "a", 30, ".ci/trials/release/try"),
    ]
    # fmt: on
