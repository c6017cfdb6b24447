package io.revtree.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.revtree.CommitCheck;
import io.revtree.ConfigChange;
import io.revtree.ConfigObserver;
import io.revtree.ConfigRoot;
import io.revtree.ProposedCommit;
import io.revtree.RuleViolationException;
import io.revtree.Violation;
import io.revtree.Violations;
import io.revtree.examples.Inventory;
import io.revtree.examples.access.Adapter;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import io.revtree.examples.access.Note;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.StoreUnavailableException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.autoproxy.BeanNameAutoProxyCreator;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.support.BeanDefinitionBuilder;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.core.OverridingClassLoader;
import org.springframework.core.annotation.Order;

/** Beans and methods that check commits. */
class ConfigCheckTest {

    private static final Device INVALID =
            Device.newBuilder().setId("d").setVlan(5_000).build();

    @AutoClose
    private final KvStore store = KvStores.open("memory:");

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(RevtreeAutoConfiguration.class))
            .withPropertyValues("revtree.root-type=" + Network.class.getName())
            .withBean("ownStore", KvStore.class, () -> store, definition -> definition.setDestroyMethodName(""));

    static class Vlans {

        @ConfigCheck("/devices/*")
        void vlan(Device device, String path, Violations out) {
            if (device.getVlan() > 4094) {
                out.add(path, "vlan", "vlan-range", "a VLAN is at most 4094");
            }
        }
    }

    private static List<String> brokenRules(ConfigRoot root) {
        return catchThrowableOfType(RuleViolationException.class, () -> root.add("/devices", INVALID))
                .violations()
                .stream()
                .map(Violation::rule)
                .toList();
    }

    private static void assertRefusesInvalid(ApplicationContextRunner runner) {
        runner.run(context ->
                assertThat(brokenRules(context.getBean(ConfigRoot.class))).containsExactly("vlan-range"));
    }

    private static void assertDoesNotStart(ApplicationContextRunner runner, String reason) {
        runner.run(context -> assertThat(context).getFailure().hasStackTraceContaining(reason));
    }

    @Test
    void aMethodRefusesACommitAlsoInALazyApplicationAndBehindAProxy() {
        assertRefusesInvalid(application.withBean(Vlans.class));
        assertRefusesInvalid(application
                .withBean(Vlans.class)
                .withInitializer(context ->
                        context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor())));
        assertRefusesInvalid(application.withBean("vlans", Vlans.class).withBean(BeanNameAutoProxyCreator.class, () -> {
            BeanNameAutoProxyCreator proxies = new BeanNameAutoProxyCreator();
            proxies.setBeanNames("vlans");
            return proxies;
        }));
    }

    static class RootWithRules {

        @Bean
        ConfigRoot root(KvStore store, List<ConfigObserver> observers, List<ConfigRootCustomizer> customizers) {
            ConfigRoot.Builder builder = ConfigRoot.builder(store, Inventory.schemaWithRules());
            observers.forEach(builder::observer); // the metrics
            customizers.forEach(customizer -> customizer.customize(builder)); // the checks
            return builder.open(Network.newBuilder().setName("lab").build());
        }
    }

    @Test
    void anOwnRootDeclaresRulesWhichComeBeforeTheChecks() {
        application
                .withUserConfiguration(RootWithRules.class)
                .withBean(Vlans.class)
                .run(context -> assertThat(brokenRules(context.getBean(ConfigRoot.class)))
                        .containsExactly("uint32.lte", "vlan-range"));
    }

    static class Forms {

        final List<String> calls = new ArrayList<>();

        @ConfigCheck("/**")
        void aNode(Violations out, ProposedCommit commit, Note note, String path) {
            calls.add(path + " " + note.getText() + " of " + commit.after().count("/notes"));
        }

        @ConfigCheck("/adapters/*")
        void bChange(ConfigChange change, Violations out) {
            calls.add(change.kind() + " " + change.path());
        }

        @ConfigCheck("/adapters/*")
        void cCommit(ProposedCommit commit, Violations out) {
            calls.add(commit.message());
        }
    }

    @Test
    void aMethodIsCalledForEachNodeOfItsTypeForEachChangeOrOnce() {
        application.withBean(Forms.class).run(context -> {
            ConfigRoot root = context.getBean(ConfigRoot.class);
            root.transactVoid(tx -> {
                tx.message("several")
                        .add("/notes", Note.newBuilder().setText("hello").build());
                tx.add("/adapters", Adapter.newBuilder().setId("a").build());
                tx.add("/adapters", Adapter.newBuilder().setId("b").build());
            });
            root.add("/devices", INVALID);
            root.remove("/adapters/a");
            assertThat(context.getBean(Forms.class).calls)
                    .containsExactly(
                            "/notes/0 hello of 1",
                            "ADD /adapters/a",
                            "ADD /adapters/b",
                            "several",
                            "REMOVE /adapters/a",
                            "remove /adapters/a");
        });
    }

    private static CommitCheck reporting(String rule) {
        return (commit, out) -> commit.changed("/devices/*").forEach(node -> out.add(node.path(), "", rule, ""));
    }

    @Order(2)
    static class InOrder {

        @Bean
        static CommitCheck last() {
            return reporting("last");
        }

        @Bean
        @Order(3)
        static CommitCheck third() {
            return reporting("third");
        }

        @ConfigCheck("/devices/*")
        void byItsBean(ProposedCommit commit, Violations out) {
            reporting("second").check(commit, out);
        }

        @ConfigCheck("/devices/*")
        @Order(1)
        void byItsMethod(ProposedCommit commit, Violations out) {
            reporting("first").check(commit, out);
        }
    }

    @Test
    void beansAndMethodsRunInOneOrder() {
        application
                .withUserConfiguration(InOrder.class)
                .run(context -> assertThat(brokenRules(context.getBean(ConfigRoot.class)))
                        .containsExactly("first", "second", "third", "last"));
    }

    static class NamedRoot {

        @ConfigCheck("/")
        void name(Network network, Violations out) {
            out.add("/", "name", "named", "give it a name");
        }
    }

    @Test
    void theCommitThatCreatesTheTreeIsChecked() {
        assertDoesNotStart(application.withBean(NamedRoot.class), "give it a name");
        assertDoesNotStart(
                application.withBean(CommitCheck.class, () -> (commit, out) -> out.add("/", "", "", "not this one")),
                "not this one");
        assertThat(store.listRefs("")).isEmpty();
    }

    record NeedsTheRoot(ConfigRoot root) implements CommitCheck {

        @Override
        public void check(ProposedCommit commit, Violations out) {
            reporting("bean").check(commit, out);
        }
    }

    static class GetsTheRoot {

        @Autowired
        void use(ConfigRoot root) {}

        @ConfigCheck("/**")
        void everything(ProposedCommit commit, Violations out) {
            reporting("method").check(commit, out);
        }
    }

    /** Tries an invalid commit while it is created, and again while it is destroyed. */
    static class Writer implements DisposableBean {

        final ConfigRoot root;
        final List<String> broken = new ArrayList<>();

        Writer(ConfigRoot root) {
            this.root = root;
            broken.addAll(brokenRules(root));
        }

        @Override
        public void destroy() {
            broken.addAll(brokenRules(root));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void checksThatNeedTheRootAreInForceDuringTheStartAndTheShutdown(boolean writerFirst) {
        ApplicationContextRunner before = writerFirst ? application.withBean(Writer.class) : application;
        ApplicationContextRunner checks = before.withBean(NeedsTheRoot.class).withBean(GetsTheRoot.class);
        List<Writer> writers = new ArrayList<>();
        (writerFirst ? checks : checks.withBean(Writer.class))
                .run(context -> writers.add(context.getBean(Writer.class)));
        assertThat(writers.get(0).broken).containsExactly("bean", "method", "bean", "method");
    }

    static class SeedingCheck extends Vlans {

        SeedingCheck(ConfigRoot root) {
            root.add("/adapters", Adapter.newBuilder().setId("matches no check").build());
            root.add("/devices", INVALID);
        }
    }

    @Test
    void aCommitThatItsCheckCannotSeeYetFails() {
        assertDoesNotStart(application.withBean(SeedingCheck.class), "commit later");
        try (ConfigRoot root = ConfigRoot.load(store)) {
            assertThat(root.count("/adapters")).isOne();
            assertThat(root.count("/devices")).isZero();
        }
    }

    static class WithoutViolations {

        @ConfigCheck("/devices/*")
        void check(Device device, String path) {}
    }

    static class WithAResult {

        @ConfigCheck("/devices/*")
        boolean check(Device device, Violations out) {
            return false;
        }
    }

    static class WithTwoNodes {

        @ConfigCheck("/devices/*")
        void check(Device before, Device after, Violations out) {}
    }

    static class WithNothingToCheck {

        @ConfigCheck("/devices/*")
        void check(Violations out) {}
    }

    static class WithAPathAlone {

        @ConfigCheck("/devices/*")
        void check(String path, Violations out) {}
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                WithoutViolations.class,
                WithAResult.class,
                WithTwoNodes.class,
                WithNothingToCheck.class,
                WithAPathAlone.class
            })
    void aWrongSignatureStopsTheStart(Class<?> bean) {
        assertDoesNotStart(application.withBean(bean), "must return void, and take Violations");
    }

    static class Mistyped {

        @ConfigCheck("/devcies/*")
        void check(ConfigChange change, Violations out) {}
    }

    static class OfAnotherType {

        @ConfigCheck("/devices/*")
        void check(Adapter adapter, Violations out) {}
    }

    static class Hidden {

        @Bean
        Object vlans(ConfigRoot root) {
            return new Vlans();
        }
    }

    @Test
    void aMethodThatWouldNeverBeCalledStopsTheStart() {
        assertDoesNotStart(application.withBean(Mistyped.class), "did you mean /devices/*?");
        assertDoesNotStart(application.withBean(OfAnotherType.class), "matches access.Device, not access.Adapter");
        assertDoesNotStart(application.withUserConfiguration(Hidden.class), "let its @Bean method return");
        assertDoesNotStart(
                application.withBean(Vlans.class, Vlans::new, definition -> definition.setScope("prototype")),
                "move the method to a singleton");
    }

    static class OwnRoot {

        @Bean
        ConfigRoot own(KvStore store, ObjectProvider<ConfigRootCustomizer> customizers) {
            ConfigRoot.Builder builder = ConfigRoot.builder(store);
            customizers.forEach(customizer -> customizer.customize(builder));
            return builder.open(Network.getDefaultInstance());
        }
    }

    @Test
    void aRootOfTheApplicationGetsTheChecksFromTheCustomizers() {
        assertRefusesInvalid(application.withBean(Vlans.class).withUserConfiguration(OwnRoot.class));
        assertDoesNotStart(
                application.withBean(Vlans.class).withBean(ConfigRoot.class, () -> ConfigRoot.load(store)),
                "is not in force");
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void aCheckBeanThatARootOfTheApplicationMayLackIsNamed(CapturedOutput log) {
        ApplicationContextRunner checked = application.withBean("quota", CommitCheck.class, () -> (commit, out) -> {});
        checked.withUserConfiguration(OwnRoot.class)
                .run(context -> assertThat(context).hasNotFailed());
        assertThat(log.getAll()).doesNotContain("[quota]");

        checked.withBean(ConfigRoot.class, () -> ConfigRoot.load(store))
                .run(context -> assertThat(context).hasNotFailed());
        assertThat(log.getAll()).contains("has not registered the commit checks [quota]");
    }

    static class InAnOutage {

        @ConfigCheck("/devices/*")
        void check(Device device, Violations out) {
            throw new StoreUnavailableException("no answer");
        }
    }

    @Test
    void anOutageInAMethodStaysAnOutage() {
        application
                .withBean(InAnOutage.class)
                .run(context -> assertThatThrownBy(
                                () -> context.getBean(ConfigRoot.class).add("/devices", INVALID))
                        .isInstanceOf(StoreUnavailableException.class));
    }

    static class WithAnOptionalLibrary {

        void use(Vlans absent) {}
    }

    @Test
    void aBeanThatIsNeverCreatedMayNameClassesThatAreMissing() throws ClassNotFoundException {
        ClassLoader without = new OverridingClassLoader(getClass().getClassLoader()) {
            @Override
            protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                if (name.equals(Vlans.class.getName())) {
                    throw new ClassNotFoundException(name);
                }
                return super.loadClass(name, resolve);
            }
        };
        Class<?> unusable = without.loadClass(WithAnOptionalLibrary.class.getName());
        application
                .withInitializer(context -> ((BeanDefinitionRegistry) context)
                        .registerBeanDefinition(
                                "optional",
                                BeanDefinitionBuilder.rootBeanDefinition(unusable)
                                        .setLazyInit(true)
                                        .getBeanDefinition()))
                .run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void anApplicationWithoutChecksStillFastForwards() {
        application.run(context -> {
            ConfigRoot root = context.getBean(ConfigRoot.class);
            root.branch("next", "main").add("/devices", INVALID);
            assertThat(root.merge("next").parents()).hasSize(1);
        });
    }
}
