package io.grove.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaModifier.SYNTHETIC;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.lang.ArchRule;
import io.grove.access.Access;
import io.grove.tree.Caller;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Enforces the architecture page: every statement there about allowed dependencies is a rule here.
 *
 * <p>Rules also apply to packages that do not exist yet. {@link #theTestSeesAllModules} keeps them from passing
 * vacuously.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ArchitectureTest {

    /** The minimum number of non-generated classes. Raise it as the code grows; never lower it. */
    private static final int CLASSES_MIN = 700;

    private static final int PARAMETERS_MAX = 8;

    /** One class per module that the import must find. Add a module here when it gets its first class. */
    private static final String[] CLASSES_SEEN = {
        "io.grove.api.internal.health.Diagnosis",
        "io.grove.command.Command",
        "io.grove.server.GroveServer",
        "io.grove.client.GroveClient",
        "io.grove.cli.GroveCli",
        "io.grove.ensemble.LocalEnsemble",
        "io.grove.migration.MoveCommand",
        "io.grove.tools.GroveMain",
        "io.grove.deploy.chaos.ChaosCommand"
    };

    private static final String[] PURE = {
        "io.grove.collection..",
        "io.grove.tree..",
        "io.grove.access..",
        "io.grove.session..",
        "io.grove.command..",
        "io.grove.level2..",
        "io.grove.machine.."
    };

    /** The adapters: the only packages that may use gRPC, its bundled Netty, and the generated protocol classes. */
    private static final String[] PROTOCOL_ADAPTERS = {
        "io.grove.api.internal.health..",
        "io.grove.api.internal.net..",
        "io.grove.server.endpoint..",
        "io.grove.server.admin..",
        "io.grove.server.http..",
        "io.grove.server.console..",
        "io.grove.server.peer..",
        "io.grove.client.internal..",
        "io.grove.client.grpc.."
    };

    /**
     * The tools' classes that may use gRPC and the protocol classes. They are listed by name because they have no
     * package of their own.
     */
    private static final String ADAPTER_CLASSES = "io\\.grove\\.(cli|tools|migration)\\b.*\\b"
            + "(HistoryCalls|AccessValues|TenantCalls|MoveCalls|SnappyStream|RehearsalMember)\\b.*";

    /** The server's subpackages, from the highest layer to the lowest. */
    private static final List<String[]> SERVER_LAYERS = List.of(
            server("console"),
            server("endpoint", "peer", "admin"),
            server("http"),
            server("members", "audit", "tracing", "backup", "history.replay", "longpoll"),
            new String[] {"io.grove.server.pipeline"},
            server("pipeline.stream", "pipeline.unary"),
            server("pipeline.sessions"),
            server("pipeline.checks"),
            server("tenant"),
            server("read"),
            server("write", "leader", "digest"),
            server("state"),
            server("session", "metrics", "check"),
            server("request"),
            server("watch", "token", "sasl", "heap"),
            concat(
                    server("collection", "config", "time", "security", "shares", "text", "kubernetes"),
                    "io.grove.server.history"));

    /** The packages below {@code io.grove.client.internal}, from the highest layer to the lowest. */
    private static final List<String[]> CLIENT_LAYERS = List.of(
            below("io.grove.client.internal", "session"),
            below("io.grove.client.internal", "transport"),
            below("io.grove.client.internal", "request"));

    /** The packages of the command-line tool, from the highest layer to the lowest. */
    private static final List<String[]> CLI_LAYERS = List.of(
            cli("access"),
            cli("history"),
            cli("lock", "admin", "tenant"),
            cli("znode"),
            new String[] {"io.grove.cli"},
            cli("past"),
            cli("state"),
            cli("file", "time", "document", "context", "certs", "program", "subtree", "policy", "bench"),
            cli("thread"));

    private static final String INSIDE_RATIS = "io.grove.ratis.inside";

    private static final String[] TALKS_TO_PEOPLE = {
        "io.grove.cli..", "io.grove.ensemble..", "io.grove.migration..", "io.grove.tools..", "io.grove.deploy.."
    };

    private final JavaClasses classes = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            // DoNotIncludeTests excludes only directories, but the test fixtures of other modules are jars.
            .withImportOption(location -> !location.matches(Pattern.compile(".*-tests\\.jar!.*")))
            .withImportOption(location -> Stream.of("api", "history", "log", "move", "peer")
                    .noneMatch(generated -> isGenerated(location, generated)))
            .importPackages("io.grove");

    private static boolean isGenerated(Location location, String topic) {
        return location.contains("/io/grove/" + topic + "/v1/");
    }

    // ---- All modules ----

    @Test
    void theTestSeesAllModules() {
        assertThat(classes).hasSizeGreaterThanOrEqualTo(CLASSES_MIN);
        for (String name : CLASSES_SEEN) {
            assertThat(classes.contain(name)).as(name).isTrue();
        }
    }

    @Test
    void packagesHaveNoCycles() {
        check(slices().matching("io.grove.(**)").should().beFreeOfCycles());
    }

    @Test
    void everyPackageIsNullMarked() {
        Map<String, Boolean> marked = new TreeMap<>();
        for (JavaClass type : classes) {
            marked.put(
                    type.getPackageName(),
                    type.getPackage()
                            .tryGetPackageInfo()
                            .map(info -> info.isAnnotatedWith(NullMarked.class))
                            .orElse(false));
        }
        marked.values().removeIf(isMarked -> isMarked);
        assertThat(marked.keySet())
                .as("packages without @NullMarked in package-info.java")
                .isEmpty();
    }

    /** Record constructors are exempt from the parameter limit, because they must list all components. */
    @Test
    void methodsHaveFewParameters() {
        List<String> tooLong = classes.stream()
                .flatMap(type -> type.getCodeUnits().stream())
                .filter(unit -> !unit.getModifiers().contains(SYNTHETIC))
                .filter(unit -> !(unit.isConstructor() && unit.getOwner().isRecord()))
                .filter(unit -> unit.getRawParameterTypes().size() > PARAMETERS_MAX)
                .map(JavaCodeUnit::getFullName)
                .toList();
        assertThat(tooLong)
                .as("more than %d parameters: split the job", PARAMETERS_MAX)
                .isEmpty();
    }

    // ---- Allowed dependencies ----

    @Test
    void onlyOnePackageKnowsRatis() {
        check(noClasses()
                .that()
                .resideOutsideOfPackage("io.grove.ratis..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("org.apache.ratis..")
                .because("Ratis is quarantined behind the ports of io.grove.replication"));
    }

    @Test
    void onlyOnePackageTouchesPrivatePartsOfRatis() {
        check(noClasses()
                .that()
                .resideInAPackage("io.grove.ratis..")
                .and()
                .resideOutsideOfPackage(INSIDE_RATIS)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "java.lang.reflect",
                        "java.lang.invoke",
                        "org.apache.ratis.server.impl..",
                        "org.apache.ratis.server.raftlog.segmented..")
                .orShould()
                .accessTargetWhere(access(Class.class, "forName|getDeclared.*")
                        .or(access(Thread.class, "enumerate|getAllStackTraces"))
                        .or(access(ThreadGroup.class, "enumerate")))
                .because("each such place has to be checked against a new version of Ratis"));
    }

    @Test
    void thePackageInsideRatisKnowsNothingElseOfGrove() {
        check(noClasses()
                .that()
                .resideInAPackage(INSIDE_RATIS)
                .should()
                .dependOnClassesThat(resideInAnyPackage("io.grove..").and(not(resideInAnyPackage(INSIDE_RATIS)))));
    }

    @Test
    void onlyTwoPackagesKnowOpenTelemetry() {
        check(noClasses()
                .that()
                .resideOutsideOfPackages("io.grove.client.otel", "io.grove.server.tracing")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.opentelemetry..", "io.grove.client.otel")
                .because("programs and members without traces neither need nor load it"));
    }

    @Test
    void onlyAdaptersKnowGrpcAndThePublicProtocol() {
        check(noClasses()
                .that()
                .resideOutsideOfPackages(PROTOCOL_ADAPTERS)
                .and()
                .haveNameNotMatching(ADAPTER_CLASSES)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "io.grpc..",
                        "io.grove.api.v1..",
                        "io.grove.history.v1..",
                        "io.grove.move..",
                        "io.grove.peer..",
                        "com.google.rpc..")
                .because("an endpoint translates, and everything behind it speaks the core's records"));
    }

    @Test
    void onlyAdaptersAndTheCodecKnowProtobuf() {
        String[] allowed = concat(PROTOCOL_ADAPTERS, "io.grove.codec..");
        check(noClasses()
                .that()
                .resideOutsideOfPackages(allowed)
                .and()
                .haveNameNotMatching(ADAPTER_CLASSES)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("com.google.protobuf..", "io.grove.log..")
                .because("records are translated to the log's protos in io.grove.codec"));
    }

    @Test
    void onlyAccessClassChecksPermissions() {
        check(noClasses()
                .that()
                .doNotHaveFullyQualifiedName(Access.class.getName())
                .and()
                .doNotHaveFullyQualifiedName(Caller.class.getName())
                .should()
                .accessTargetWhere(access(Caller.class, "may"))
                .because("a list alone knows neither closed paths nor roles"));
    }

    @Test
    void theCoreDoesNotKnowTheServer() {
        check(noClasses()
                .that()
                .resideInAnyPackage(concat(
                        PURE,
                        "io.grove.snapshot..",
                        "io.grove.history..",
                        "io.grove.codec..",
                        "io.grove.replication..",
                        "io.grove.ratis.."))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.grove.server..", "io.grove.client..", "io.grove.cli.."));
    }

    @Test
    void theClientKnowsTheProtocolOnly() {
        check(noClasses()
                .that()
                .resideInAPackage("io.grove.client..")
                .should()
                .dependOnClassesThat(resideInAnyPackage("io.grove..")
                        .and(not(resideInAnyPackage("io.grove", "io.grove.client..", "io.grove.api..")))));
    }

    @Test
    void recipesUseThePublicClientOnly() {
        check(noClasses()
                .that()
                .resideInAPackage("io.grove.client.recipe..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.grove.client.internal.."));
    }

    @Test
    void onlyPromiseCompletesClientFutures() {
        check(noClasses()
                .that()
                .resideInAPackage("io.grove.client.internal..")
                .and()
                .doNotHaveSimpleName("Promise")
                .should()
                .accessTargetWhere(access(CompletableFuture.class, "complete|complete(Exceptionally|Async|OnTimeout)"))
                .because("what hangs on a future is the program's, and runs on the callback thread only"));
    }

    @Test
    void asynchronousStagesNameTheirExecutor() {
        check(noClasses()
                .should()
                .accessTargetWhere(access(CompletableFuture.class, ".*Async|delayedExecutor")
                        .and(describe(
                                "without an executor",
                                access -> !access.getTarget().getFullName().endsWith(".Executor)"))))
                .because("the common pool may have a single thread, so one blocking task delays all others"));
    }

    @Test
    void aPackageOfTheServerKnowsOnlyLowerLayers() {
        checkLayers("io.grove.server..", SERVER_LAYERS, "io.grove.server");
    }

    @Test
    void aPackageOfTheClientKnowsOnlyLowerLayers() {
        checkLayers("io.grove.client.internal..", CLIENT_LAYERS, "io.grove.client.internal");
    }

    @Test
    void aPackageOfTheCommandLineKnowsOnlyLowerLayers() {
        checkLayers("io.grove.cli..", CLI_LAYERS, "io.grove.cli.shell");
    }

    /**
     * Checks that no layer depends on a higher layer or on {@code top}, and that each package of {@code all} is in a
     * layer or is {@code top}.
     */
    private void checkLayers(String all, List<String[]> layers, String top) {
        List<String> higher = new ArrayList<>(List.of(top));
        for (String[] layer : layers) {
            check(noClasses()
                    .that()
                    .resideInAnyPackage(layer)
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(higher.toArray(String[]::new)));
            higher.addAll(List.of(layer));
        }
        check(classes().that().resideInAPackage(all).should().resideInAnyPackage(higher.toArray(String[]::new)));
    }

    @Test
    void theCoreOfAMemberKnowsNeitherTracesNorTheAuditTrail() {
        check(noClasses()
                .that()
                .resideInAnyPackage(
                        server("members", "pipeline", "tenant", "read", "write", "leader", "state", "session"))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(server("tracing", "audit")));
    }

    @Test
    void endpointsDoNotKnowEachOther() {
        check(slices().matching("io.grove.server.endpoint.(*)..").should().notDependOnEachOther());
    }

    // ---- What the pure core may touch ----

    @Test
    void theCoreImportsOnlyPureParts() {
        check(classes()
                .that()
                .resideInAnyPackage(PURE)
                .should()
                .onlyDependOnClassesThat(resideInAnyPackage(PURE)
                        .or(resideInAnyPackage("org.jspecify.annotations"))
                        .or(PureJdk.TYPES))
                .because("the same log must give the same state on every member (APPLY_IS_DETERMINISTIC)"));
    }

    @Test
    void theCoreCallsNothingThatDiffersBetweenMembers() {
        check(noClasses()
                .that()
                .resideInAnyPackage(PURE)
                .should()
                .accessTargetWhere(PureJdk.FORBIDDEN_CALLS)
                .because("clock, chance, environment and hash order differ between members (APPLY_IS_DETERMINISTIC)"));
    }

    @Test
    void nothingHasMutableStaticState() {
        check(fields().that()
                .areStatic()
                .should()
                .beFinal()
                .because("a member may host several trees: everything of a tree hangs from one owner"));
    }

    // ---- Standard streams and environment ----

    @Test
    void onlyCommandLineToolsPrint() {
        check(noClasses()
                .that()
                .resideOutsideOfPackages(TALKS_TO_PEOPLE)
                .should()
                .accessTargetWhere(access(System.class, "out|err"))
                .because("the server and the library log through SLF4J"));
    }

    @Test
    void onlyConfigurationReadsTheEnvironment() {
        check(noClasses()
                .that()
                .resideOutsideOfPackages(concat(TALKS_TO_PEOPLE, "io.grove.server.config.."))
                .and()
                // HostsFile reads a setting of the JDK's resolver, not a Grove setting.
                .doNotHaveFullyQualifiedName("io.grove.client.internal.transport.HostsFile")
                .and()
                // This class reads the user's home directory.
                .doNotHaveFullyQualifiedName("io.grove.api.internal.text.HomeDirectory")
                .should()
                .accessTargetWhere(access(System.class, "getProperty|getProperties|setProperty|getenv")
                        .or(access(Boolean.class, "getBoolean"))
                        .or(access(Integer.class, "getInteger"))
                        .or(access(Long.class, "getLong")))
                .because("every setting is loaded once, by io.grove.server.config, validated and printed"));
    }

    private void check(ArchRule rule) {
        rule.allowEmptyShould(true).check(classes);
    }

    private static String[] server(String... packages) {
        return below("io.grove.server", packages);
    }

    private static String[] cli(String... packages) {
        return below("io.grove.cli", packages);
    }

    private static String[] below(String parent, String... packages) {
        return Arrays.stream(packages).map(name -> parent + "." + name + "..").toArray(String[]::new);
    }

    private static String[] concat(String[] some, String... more) {
        return Stream.of(some, more).flatMap(Arrays::stream).toArray(String[]::new);
    }

    static DescribedPredicate<JavaAccess<?>> access(Class<?> owner, String memberRegex) {
        return describe(
                owner.getSimpleName() + "." + memberRegex,
                access -> access.getTargetOwner().isEquivalentTo(owner)
                        && access.getTarget().getName().matches(memberRegex));
    }
}
