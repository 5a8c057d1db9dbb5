"""The table of the gate's steps. docs/contributing.md says what each step checks."""

from plan import Step, When

ALWAYS, TRIAL, WITH_ALL, ON_DEMAND = When.ALWAYS, When.TRIAL, When.WITH_ALL, When.ON_DEMAND

# A JVM that runs for a short time under little load spends more on its optimizing compiler than it gains.
SHORT_LIVED = "export PARLEY_JAVA_OPTIONS='-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-AOTReplayTraining';"
# Trials use the images' program, because a new jar's launcher would train the JVM in the background, on both cores.
PROGRAM = "PARLEY=target/program/parley"
LIBRARIES = f"{SHORT_LIVED} {PROGRAM} .ci/trials/libraries/try"
IMAGES_LOCK = "flock -o target/ci/images.lock"
BASE_IMAGE = f"{IMAGES_LOCK} sh -c 'docker/engine && docker/base-image'"
# Maven tests every module even after a failure, so that one run shows all failures. It then exits with 0.
KEEP_GOING = r"-Dmaven.test.failure.ignore | awk '{ print; fflush() } /^\[ERROR\]/ { errors = 1 } END { exit errors }'"


def packages(*names: str) -> tuple[str, ...]:
    """Returns the patterns of the product's Java packages below dev.parley."""
    return tuple(f"*/src/main/java/dev/parley/{name.replace('.', '/')}/*" for name in names)


ETCD_API = (*packages("http.etcd", "http.server"), "*/src/main/*/Etcd*.java", "http/server/src/main/proto/*")
CANARIES = packages("store.canary", "store.rollout", "http.api.instance", "http.appconfig", "http.fleet")
SIGN_IN = packages("http.oidc", "http.api.signin")
PROGRAM_FILES = ("parley", "docker/program", "docker/runtime", "docker/client", "docker/base-image")
IMAGE_FILES = (*PROGRAM_FILES, "docker/build", "docker/Dockerfile*", "docker/bin/*", "docker/README.md")
MANIFESTS = ("docker/chart/*", "docker/kubernetes*", ".ci/trials/kubernetes/install-tools")
SYSTEM_TESTS = "http/system-tests/src/test/java/dev/parley"


def table(repetitions: bool) -> list[Step]:
    """Returns the steps in their order. The option --all asks for the repetitions."""
    exhaustive = " -Pexhaustive" if repetitions else ""

    def system_tests(package: str, when: When, inputs: tuple[str, ...] = ()) -> Step:
        options = f"-Dtest='dev/parley/{package}/*Test'{exhaustive or ' -Dtest.excluded.tags=exhaustive'}"
        command = f"./mvnw -B verify -Pextended -pl http/system-tests -am {options}"
        return Step(package, when, "build", "maven", 30, command, ("maven",), (f"{SYSTEM_TESTS}/{package}/*", *inputs), True)

    # fmt: off
    suite_and_stalls = [
        # These repetitions keep both cores busy or limit the duration of a failover.
        Step("suite", ALWAYS, "alone", "a", 240, "./parley consistency suite --full --jobs 2", needs=("images", "jars")),
        Step("convict", ALWAYS, "alone", "a", 60, f"{SHORT_LIVED} ./parley consistency convict --jobs 2", needs=("images", "jars")),
        Step("stalls", ALWAYS, "alone", "a", 60, "./parley soak --only disk-stalls,disk-stalls-tls,slow-disks,read-stalls,live-damage",
             needs=("images", "jars")),
    ] if repetitions else [
        # VoterChangeTest, InterruptedVoterChangeTest and DisasterTest cover the groups that this list leaves out.
        Step("suite", ALWAYS, "trials", "b", 40, f"{SHORT_LIVED} ./parley consistency suite --quick --group quick,secure",
             needs=("images", "jars")),
        Step("convict", ALWAYS, "trials", "a", 15, f"{SHORT_LIVED} ./parley consistency convict --variant stale-reads", needs=("jars",)),
        # These soaks limit a failover to five seconds. The first two rounds stall the whole disk and the log of ZooKeeper's leader.
        Step("stalls", ALWAYS, "alone", "a", 15,
             "./parley soak --only disk-stalls --rounds 2 && ./parley soak --only slow-disks --rounds 1", needs=("jars",)),
    ]

    return [
        Step("gate", ALWAYS, "start", "a", 5, "python3 -B -m unittest discover -s .ci/gate"),
        # Two steps must not download Maven at the same time.
        Step("maven", ON_DEMAND, "start", "b", 15, "./mvnw -B -q validate"),
        # The libraries' unit tests use timeouts of a few seconds, so they run before the machine gets busy.
        Step("library-checks", ON_DEMAND, "start", "a", 15,
             "status=0; for check in http/client-*/check; do $check || status=1; done; exit $status"),
        Step("chart", TRIAL, "start", "b", 15, ".ci/trials/chart/try",
             inputs=(*MANIFESTS, "*/released/corrections.txt", "*/released/*/rendered-*", "*/released/Corrections.java")),

        # These two lanes use only the processor time that the tests leave, and none of the jars that Maven replaces meanwhile.
        Step("base-image", ON_DEMAND, "build", "tools", 10, BASE_IMAGE),
        Step("kubelet-tools", ON_DEMAND, "build", "tools", 30,
             "nice -n 19 .ci/trials/kubelet/cluster install && nice -n 19 .ci/trials/kubelet/try --prepare", needs=("base-image",)),
        Step("lint", ALWAYS, "build", "lint", 60, "nice -n 19 .ci/lint/run", needs=("maven",)),

        # Without --all, this is the README's command, exactly as it stands there.
        Step("tests", ALWAYS, "build", "maven", 35, f"./mvnw verify{exhaustive}", needs=("maven",), has_surefire_reports=True),
        Step("images", ON_DEMAND, "build", "maven", 15, f"{IMAGES_LOCK} docker/build --load 3s", needs=("maven", "base-image")),
        system_tests("browser", TRIAL, ("http/server/src/main/resources/*", *SIGN_IN, *packages("http.api.console", "http.api.overview"))),
        system_tests("manual", TRIAL, ("README.md", "docs/*", "http/cli/src/main/*")),
        # The steps tests and extended include these three.
        system_tests("cluster", ON_DEMAND),
        system_tests("disaster", ON_DEMAND),
        system_tests("released", ON_DEMAND),
        # The variants are the nodes with planted bugs. The last pattern is Surefire's default, which excludes nested classes.
        Step("extended", ALWAYS, "build", "maven", 55,
             f"./mvnw -B verify -Pextended,variants{exhaustive} "
             f"-Dsurefire.excludes='dev/parley/browser/*,dev/parley/manual/*,**/*$*' {KEEP_GOING}",
             needs=("images",), has_surefire_reports=True),
        # The later steps share the jars, so none of those steps may find a jar stale and replace it.
        Step("jars", ON_DEMAND, "build", "maven", 15,
             "./parley consistency convict --list && ./mvnw -B -q -pl http/spring-boot-starter -am -Dmaven.test.skip package",
             needs=("maven",)),
        Step("program", ON_DEMAND, "build", "maven", 15, "docker/program http/target/parley.jar 3s", needs=("jars",)),

        # These trials run beside the suite, which takes two thirds of a core.
        Step("packages", TRIAL, "trials", "a", 30, "nice -n 5 .ci/trials/packages/try", needs=("base-image", "program"),
             inputs=(*PROGRAM_FILES, "README.md", "http/cli/src/package/*", "http/cli/src/build/*", "http/client*/build",
                     ".ci/released-jar")),
        Step("company", TRIAL, "trials", "a", 15, f"{SHORT_LIVED} {PROGRAM} .ci/trials/company/try", needs=("program",),
             inputs=(*SIGN_IN, *packages("coordination.outgoing", "coordination.hook", "coordination.tls", "http.node.prometheus"))),
        Step("testcontainers", TRIAL, "trials", "a", 20, ".ci/trials/testcontainers/try", needs=("images", "jars"),
             inputs=("consistency-tests/pom.xml", "docs/guides/testcontainers.md", "http/client/*", *packages("consistency"))),
        Step("compose", TRIAL, "trials", "a", 25, f"{SHORT_LIVED} .ci/trials/compose/try", needs=("images",),
             inputs=(*IMAGE_FILES, "docker/compose*", *packages("http.node.ensemble"))),
        Step("clients", TRIAL, "trials", "a", 20, f"{SHORT_LIVED} {PROGRAM} .ci/trials/clients/try", needs=("program",),
             inputs=(*ETCD_API, "http/server/src/main/resources/openapi/*", *packages("http.api.openapi"))),
        Step("kubernetes", TRIAL, "trials", "a", 15, f"{PROGRAM} .ci/trials/kubernetes/try", needs=("program",),
             inputs=(*ETCD_API, *packages("store.memory", "coordination.tls"))),

        *suite_and_stalls,

        # Linux gives all containers together the processor share of one session, so these twenty programs would starve the suite.
        Step("apps", TRIAL, "alone", "a", 30, f"{SHORT_LIVED} {PROGRAM} .ci/trials/apps/try{' --all' if repetitions else ''}",
             needs=("program",),
             inputs=(*CANARIES, "docs/guides/spring-*.md", "http/spring-boot-starter/*", "http/client/*",
                     *packages("http.api.spring", "http.cli.run", "http.cli.config"))),
        # These two limit the duration of a failover too. Pods have priority, so their start would starve the libraries' nodes.
        Step("kubelet", TRIAL, "alone", "a", 60, f"{PROGRAM} .ci/trials/kubelet/try{' --all' if repetitions else ''}",
             needs=("kubelet-tools", "images", "program"),
             inputs=(*IMAGE_FILES, *MANIFESTS, "docs/examples/orders/*", "docs/guides/containers.md", *packages("http.cli.kubernetes"))),
        Step("libraries", TRIAL, "alone", "a", 30 if repetitions else 15, f"{LIBRARIES}{' --all' if repetitions else ''}",
             needs=("library-checks", "program"),
             inputs=(*CANARIES, "http/client*", "docs/guides/go.md", "docs/guides/nodejs.md", "docs/guides/python.md",
                     "docs/reference/java.md")),

        Step("patroni", WITH_ALL, "alone", "a", 25, f"{SHORT_LIVED} {PROGRAM} .ci/trials/clients/try login", needs=("program",)),
        Step("old-libraries", WITH_ALL, "alone", "a", 20, f"{LIBRARIES} --all --release d8884408", needs=("program",)),
        Step("old-programs", WITH_ALL, "alone", "a", 15, f"{SHORT_LIVED} {PROGRAM} .ci/trials/libraries/try-released-programs d8884408",
             needs=("program",)),
        Step("etcd-tests", WITH_ALL, "alone", "a", 90, f"{PROGRAM} .ci/trials/etcd-tests/try", needs=("program",)),
        Step("leaks", WITH_ALL, "alone", "a", 45, f"{PROGRAM} .ci/trials/leaks/try", needs=("program",)),
        Step("release", WITH_ALL, "alone", "a", 30, ".ci/trials/release/try"),
    ]
    # fmt: on
