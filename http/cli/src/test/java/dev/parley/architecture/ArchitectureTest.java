package dev.parley.architecture;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.targetOwner;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import dev.parley.coordination.config.ConfigChecker;
import dev.parley.coordination.config.ConfigProposer;
import dev.parley.coordination.config.change.ChangeContext;
import dev.parley.coordination.config.change.Doubts;
import dev.parley.coordination.config.edit.EffectCheck;
import dev.parley.coordination.config.edit.LayerEditor;
import dev.parley.coordination.config.queue.ChangeQueue;
import dev.parley.coordination.config.service.ConfigService;
import dev.parley.http.cli.Main;
import dev.parley.http.message.Request;
import dev.parley.store.replica.Replica;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Holds the arrows between modules and packages that docs/ARCHITECTURE.md draws. */
class ArchitectureTest {
    private static final String STORE = "dev.parley.store..";
    private static final String COORDINATION = "dev.parley.coordination..";
    private static final String HTTP = "dev.parley.http..";
    private static final String CLI = "dev.parley.http.cli";
    private static final String CLIENT = "dev.parley.client..";
    private static final String[] PURE = {
        "dev.parley.store.data..",
        "dev.parley.store.access..",
        "dev.parley.store.rollout..",
        "dev.parley.store.canary..",
        "dev.parley.store.config..",
        "dev.parley.store.command..",
        "dev.parley.store.view..",
        "dev.parley.store.state..",
        "dev.parley.store.proof..",
        "dev.parley.store.merkle.."
    };
    private static final String[] WEB = {"io.javalin..", "org.eclipse.jetty..", "jakarta.servlet.."};
    private static final String[] ZOOKEEPER = {"org.apache.zookeeper..", "org.apache.curator.."};
    private static final String JACKSON = "..jackson..";

    private static JavaClasses production;

    @BeforeAll
    static void importProductionCode() {
        production = new ClassFileImporter()
                .withImportOption(ArchitectureTest::isProduction)
                .importPackages("dev.parley");
    }

    /** The other quick tests share this JVM, and need the heap that the imported classes occupy. */
    @AfterAll
    static void releaseProductionCode() {
        production = null;
    }

    /** ArchUnit's own option does not recognize the tests below {@code target/quick}. */
    static boolean isProduction(Location location) {
        return !location.contains("/test-classes/") && !location.contains("-tests.jar");
    }

    @Test
    void theImporterSeesEveryModuleAndNoTest() {
        Set<String> seen = production.stream()
                .filter(type -> !type.getSimpleName().equals("package-info"))
                .map(JavaClass::getPackageName)
                .map(name -> Arrays.stream(name.split("\\.")).limit(4).collect(Collectors.joining(".")))
                .collect(Collectors.toCollection(TreeSet::new));
        List<String> expected = List.of(
                "dev.parley.store.data",
                "dev.parley.store.command",
                "dev.parley.store.state",
                "dev.parley.store.log",
                "dev.parley.store.merkle",
                "dev.parley.store.replica",
                "dev.parley.store.table",
                "dev.parley.coordination.zookeeper",
                "dev.parley.coordination.gossip",
                "dev.parley.http.api",
                "dev.parley.http.message",
                "dev.parley.http.node",
                "dev.parley.http.cli");
        assertEquals(
                List.of(),
                expected.stream().filter(name -> !seen.contains(name)).toList(),
                () -> "these packages were not imported; seen: " + seen);
        assertTrue(production.stream().noneMatch(type -> type.getSimpleName().endsWith("Test")));
    }

    @Test
    void theStoreKnowsNeitherZooKeeperNorHttpNorJson() {
        holds(classes()
                .that()
                .resideInAPackage(STORE)
                .should(new NoDependencyOn(resideInAnyPackage(
                        together(ZOOKEEPER, WEB, new String[] {JACKSON, "picocli..", COORDINATION, HTTP})))));
    }

    @Test
    void coordinationDoesNotKnowHttp() {
        holds(classes()
                .that()
                .resideInAPackage(COORDINATION)
                .should(new NoDependencyOn(resideInAnyPackage(
                        "io.javalin..", "org.eclipse.jetty.server..", "jakarta.servlet..", "picocli..", HTTP))));
    }

    /** Every rule of a change takes its context, so the server can reach one only through the service. */
    @Test
    void theServerPassesAChangeOnlyToTheService() {
        holds(callsNoRuleOfChange(HTTP));
        assertTrue(callsNoRuleOfChange(ConfigService.class.getPackageName())
                .evaluate(production)
                .hasViolation());
    }

    private static ArchRule callsNoRuleOfChange(String callers) {
        return noClasses()
                .that()
                .resideInAPackage(callers)
                .should()
                .accessTargetWhere(DescribedPredicate.describe(
                        "is a rule of a change",
                        access -> access instanceof JavaCodeUnitAccess<?> call && isRuleOfChange(call)));
    }

    private static boolean isRuleOfChange(JavaCodeUnitAccess<?> call) {
        JavaClass owner = call.getTargetOwner();
        if (owner.isEquivalentTo(ChangeContext.class)) {
            return !call.getName().equals("<init>");
        }
        return resideInAPackage(COORDINATION).test(owner)
                && !owner.isEquivalentTo(ConfigService.class)
                && call.getTarget().getRawParameterTypes().stream().anyMatch(type(ChangeContext.class));
    }

    /** A proposal that the server built itself would pass no check. Only {@code Routes} may assemble the service from its parts. */
    @Test
    void noResourceChecksOrProposesAChangeItself() {
        holds(noClasses()
                .that()
                .resideInAnyPackage("dev.parley.http.api.*..", "dev.parley.http.etcd..")
                .should()
                .accessTargetWhere(targetOwner(JavaClass.Predicates.belongToAnyOf(
                                ConfigChecker.class,
                                ChangeQueue.class,
                                EffectCheck.class,
                                LayerEditor.class,
                                Doubts.class)
                        .or(type(ConfigProposer.class))
                        .and(JavaClass.Predicates.TOP_LEVEL_CLASSES))));
        holds(noClasses()
                .that()
                .resideInAPackage(HTTP)
                .should()
                .callConstructorWhere(targetOwner(
                        nameMatching(".*Command[$](Propose[A-Za-z]*|PutSchema|OpenReview[A-Za-z]*|ApproveReview)"))));
    }

    /** Spring's protocol has forms of its own, and may build them from these. */
    private static final String PARTS_OF_FORMS = "coordination.config.layer.(LineForms|KeyOrder)..*";

    /**
     * What the rules of reads, protections, reviews, roll-outs and secrets are built from: a class below {@code dev.parley} and its members.
     * A resource that needs one of them is about to decide a rule, which belongs in {@code coordination}.
     */
    private static final List<String> PARTS_OF_RULES = List.of(
            "coordination.config.read.HistoryRedactor.toOpen",
            "coordination.config.layer.ConfigForms..*",
            PARTS_OF_FORMS,
            "coordination.config.layer.ConfigTree.of",
            "coordination.config.change.Staging.planOf",
            "coordination.config.change.TargetList.unknownAmong",
            "coordination.config.review.ReviewAccess.canAdvance",
            "coordination.config.rollout.(OwnLayers..*|ReasonMask.apply)",
            "coordination.config.fleet.RolloutExposure.(ids|withheld|notes)",
            "coordination.config.fleet.InstancePoll.(report|standing|mayHaveNews)",
            "coordination.secret.SealingKeys.(seal|reseal)",
            "store.access.AccessKind.INCIDENT",
            "store.command.ProtectionPolicy.(<init>|accepts)",
            "store.command.RolloutCommand[$](ReportTrial|AcceptUntried).<init>",
            "store.config.ReviewCheck.(approvers|missingApprovals|awaitedRoles|approvalRefusal)",
            "store.data.ProfilePaths.feeds",
            "store.rollout.ClientMap.<init>",
            "store.rollout.PathTrail(?![$]Passage.steps)..*", // ExposureCache weighs a passage by its steps
            "store.view.Rollouts.passages",
            "store.view.Review.(awaitsDecision|isSubmitted)",
            "store.view.Rollout.isDue");

    @Test
    void theResourcesOfTheConfigurationBuildNoRuleOfTheirOwn() {
        String[] resources = Stream.of("config", "plan", "review", "rollout", "instance", "overview", "watch", "poll")
                .map(name -> "dev.parley.http.api." + name)
                .toArray(String[]::new);
        JavaClasses server = production.that(resideInAnyPackage(resources));
        JavaClasses spring = production.that(resideInAPackage("dev.parley.http.api.spring"));
        JavaClasses rules = production.that(resideInAPackage("dev.parley.coordination.config.."));
        for (String part : PARTS_OF_RULES) {
            Pattern members = Pattern.compile("dev.parley." + part);
            ArchRule unused = noClasses()
                    .should()
                    .accessTargetWhere(DescribedPredicate.describe("is " + part, access -> members.matcher(
                                    access.getTargetOwner().getName() + "." + access.getName())
                            .matches()));
            unused.check(server);
            if (!part.equals(PARTS_OF_FORMS)) {
                unused.check(spring);
            }
            assertTrue(unused.evaluate(rules).hasViolation(), () -> "no rule uses " + part + " any more");
        }
    }

    /** The pure functions stay free of requests and of the log, because the command line runs them too. */
    @Test
    void theFunctionsOfLayersKnowNoChangeUnderWay() {
        String config = "dev.parley.coordination.config.";
        holds(classes()
                .that()
                .resideInAnyPackage(config + "layer", config + "edit", config + "fleet", config + "read")
                .should(new NoDependencyOn(
                        resideInAnyPackage(config + "change", config + "queue").or(type(Replica.class)))));
    }

    @Test
    void onlyOnePackageImportsZooKeeperAndCurator() {
        holds(onlyIn("dev.parley.coordination.zookeeper..", ZOOKEEPER));
    }

    @Test
    void onlyTheServerAndOutgoingPostsImportJettyAndServlets() {
        holds(classes()
                .that()
                .resideOutsideOfPackages("dev.parley.http.server..", "dev.parley.coordination.outgoing..")
                .should(new NoDependencyOn(resideInAnyPackage("org.eclipse.jetty..", "jakarta.servlet.."))));
    }

    @Test
    void onlyTheServerAndTheApiImportJavalin() {
        holds(classes()
                .that()
                .resideOutsideOfPackages("dev.parley.http.server..", "dev.parley.http.api..")
                .should(new NoDependencyOn(resideInAPackage("io.javalin.."))));
    }

    @Test
    void parleysApiDoesNotKnowEtcds() {
        holds(classes()
                .that()
                .resideInAPackage("dev.parley.http.api..")
                .should(new NoDependencyOn(resideInAPackage("dev.parley.http.etcd.."))));
    }

    /** What a request and an answer are does not depend on what they are about. */
    @Test
    void messagesKnowNoResourceAndNoReplica() {
        holds(classes()
                .that()
                .resideInAPackage("dev.parley.http.message..")
                .should(new NoDependencyOn(resideInAPackage("dev.parley..")
                        .and(resideOutsideOfPackages(
                                "dev.parley.http.message..",
                                "dev.parley.http",
                                "dev.parley.coordination.json..",
                                "dev.parley.coordination.text..",
                                "dev.parley.store.memory..",
                                "dev.parley.store.turns..",
                                "dev.parley.store.data..",
                                "dev.parley.store.command..")))));
    }

    /** How an outcome looks does not depend on who asked. */
    @Test
    void answersKnowNoRequestAndNoResource() {
        holds(classes()
                .that()
                .resideInAPackage("dev.parley.http.api.answer..")
                .should(new NoDependencyOn(resideInAPackage("dev.parley.http.api..")
                        .and(resideOutsideOfPackage("dev.parley.http.api.answer.."))
                        .or(type(Request.class)))));
    }

    @Test
    void onlyTheTablesImportMapDb() {
        holds(onlyIn("dev.parley.store.table.file..", "org.mapdb.."));
    }

    @Test
    void onlyCronImportsCronUtils() {
        holds(onlyIn("dev.parley.coordination.process.cron..", "com.cronutils.."));
    }

    /** It starts with 16 MB and must not miss anything else. */
    @Test
    void theGuardOfProgramsNeedsNothingButTheJdk() {
        holds(classes()
                .that()
                .resideInAPackage("dev.parley.coordination.process.guard..")
                .should(new NoDependencyOn(resideOutsideOfPackages(
                        "java..", "dev.parley.coordination.process.guard..", "org.jspecify.."))));
    }

    @Test
    void onlyTheApiImportsMicrometer() {
        holds(onlyIn("dev.parley.http.api..", "io.micrometer.."));
    }

    @Test
    void onlyTheCommandLineImportsPicocli() {
        holds(onlyIn("dev.parley.http.cli..", "picocli.."));
    }

    @Test
    void onlyTheEntryPointOfTheCommandLineIsOutsideASubject() {
        holds(classes()
                .that()
                .resideInAPackage(CLI)
                .and()
                .areTopLevelClasses()
                .should()
                .haveNameMatching(".*[.](Main|CommandTree|CommandExit|package-info)"));
    }

    @Test
    void theSharedCodeOfTheCommandLineDependsOnNoSubject() {
        holds(classes()
                .that()
                .resideInAPackage(CLI + ".shared..")
                .should(new NoDependencyOn(
                        resideInAPackage(CLI + "..").and(resideOutsideOfPackage(CLI + ".shared..")))));
    }

    @Test
    void aCommandAndItsSubcommandsBelongToOneSubject() {
        Main.commandLine().getSubcommands().forEach((name, command) -> {
            List<String> subjects = subjectsOf(command).distinct().toList();
            assertEquals(1, subjects.size(), () -> "parley " + name + " is implemented in " + subjects);
        });
    }

    private static Stream<String> subjectsOf(CommandLine command) {
        String subject = command.getCommand()
                .getClass()
                .getName()
                .substring(CLI.length() + 1)
                .replaceFirst("[.].*", "");
        return Stream.concat(
                Stream.of(subject).filter(name -> !name.equals("shared")),
                command.getSubcommands().values().stream().flatMap(ArchitectureTest::subjectsOf));
    }

    /** Every node must reach the same state from the same entries, and the simulator runs this very code. */
    @Test
    void thePureCoreDoesNoInputOrOutputAndHasNoThreads() {
        holds(classes()
                .that()
                .resideInAnyPackage(PURE)
                .should(new NoDependencyOn(resideInAnyPackage(
                        "java.io..",
                        "java.net..",
                        "java.nio.file..",
                        "java.nio.channels..",
                        "java.util.concurrent..",
                        "org.slf4j.."))));
        holds(classes().that().resideInAnyPackage(PURE).should(new NoDependencyOn(assignableTo(Thread.class))));
    }

    @Test
    void thePureCoreImportsNothingFromTheRest() {
        for (String pure : PURE) {
            holds(classes()
                    .that()
                    .resideInAPackage(pure)
                    .should(new NoDependencyOn(resideInAPackage("dev.parley..").and(resideOutsideOfPackages(PURE))))
                    .allowEmptyShould(true));
        }
    }

    /** Clients that check proofs in Java copy this package. */
    @Test
    void theTreeImportsNothingElseOfOurs() {
        holds(classes()
                .that()
                .resideInAPackage("dev.parley.store.merkle..")
                .should(new NoDependencyOn(
                        resideInAPackage("dev.parley..").and(resideOutsideOfPackage("dev.parley.store.merkle..")))));
    }

    @Test
    void timeAndChanceComeInFromTheShell() {
        holds(noClassOutside("dev.parley.http.node..", "dev.parley.http.cli..", CLIENT));
    }

    /** Programs of users contain it. */
    @Test
    void theClientNeedsNothingButTheJdkAndJackson() {
        holds(classes()
                .that()
                .resideInAPackage(CLIENT)
                .should(new NoDependencyOn(
                        resideOutsideOfPackages("java..", "javax..", CLIENT, JACKSON, "org.jspecify.."))));
    }

    @Test
    void theCommandLineSharesOnlyTwoPackagesWithTheClient() {
        holds(classes()
                .that()
                .resideInAPackage(CLI + "..")
                .should(new NoDependencyOn(resideInAPackage(CLIENT)
                        .and(resideOutsideOfPackages("dev.parley.client.failover", "dev.parley.client.instance")))));
    }

    @Test
    void packagesAreFreeOfCycles() {
        holds(slices().assignedFrom(new OurPackages()).should().beFreeOfCycles());
    }

    /** ArchUnit's {@code matching} would compile its pattern again for every dependency. */
    private static final class OurPackages implements SliceAssignment {
        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
            String name = type.getPackageName();
            return name.startsWith("dev.parley.") ? SliceIdentifier.of(name) : SliceIdentifier.ignore();
        }

        @Override
        public String getDescription() {
            return "Parley's packages";
        }
    }

    @Test
    void namesSayWhatAThingIs() {
        holds(noClasses().should().haveNameMatching(".*(Impl|Manager|Util|Utils|Helper)"));
    }

    /** The rules below have nothing to find in good code; here they must find something. */
    @Test
    void anAmbientCallIsFoundWhateverItsShape() {
        JavaClasses shapes = new ClassFileImporter().importClasses(AmbientShapes.class);
        String report =
                noClassOutside("nowhere").evaluate(shapes).getFailureReport().toString();
        for (String shape : List.of(
                "called()",
                "referenced()",
                "fromALambda()",
                "constructed()",
                "constructorReferenced()",
                "theClock()",
                "chance()",
                "identity()",
                "generator()",
                "secret()")) {
            assertTrue(report.contains(shape), () -> shape + " was not found in " + report);
        }
        assertTrue(!report.contains("seeded()"), report);
        assertTrue(!report.contains("handedIn("), report);
    }

    @Test
    void aForbiddenDependencyIsFound() {
        assertTrue(onlyIn("dev.parley.store.data..", "org.mapdb..")
                .evaluate(production)
                .hasViolation());
    }

    private static ArchRule noClassOutside(String... shell) {
        return classes().that().resideOutsideOfPackages(shell).should(new NoAmbientCalls());
    }

    private static ArchRule onlyIn(String home, String... libraries) {
        return classes().that().resideOutsideOfPackage(home).should(new NoDependencyOn(resideInAnyPackage(libraries)));
    }

    private static void holds(ArchRule rule) {
        rule.check(production);
    }

    private static String[] together(String[]... groups) {
        return Stream.of(groups).flatMap(Arrays::stream).toArray(String[]::new);
    }
}
