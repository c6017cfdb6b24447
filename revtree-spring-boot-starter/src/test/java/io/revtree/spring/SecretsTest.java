package io.revtree.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.revtree.ConfigRoot;
import io.revtree.Keyring;
import io.revtree.Schema;
import io.revtree.SecretException;
import io.revtree.examples.access.Network;
import io.revtree.internal.proto.json.SealedText;
import io.revtree.spring.mailer.Mailer;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Tests the properties that give an application the keys of its secrets. */
class SecretsTest {

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(RevtreeAutoConfiguration.class))
            .withPropertyValues("revtree.url=memory:", "revtree.root-type=" + Mailer.class.getName());

    @TempDir
    private Path folder;

    private Keyring keyring;

    @BeforeEach
    void generateKey() {
        keyring = Keyring.generate(folder.resolve("mailer.key"));
    }

    private ApplicationContextRunner withKeyFile() {
        return application.withPropertyValues("revtree.key-file=" + keyring.file());
    }

    private static void setPassword(ConfigRoot root) {
        root.update("/", Mailer.newBuilder().setPassword("hunter2").build());
        assertThat(root.get("/", Mailer.class).getPassword()).startsWith(SealedText.PREFIX);
    }

    private static String password(ConfigRoot root) {
        String password = root.reveal("/", Mailer.class).getPassword();
        return password;
    }

    @Test
    void theKeyFileSealsANewTreeAndRevealsItsSecrets() {
        withKeyFile().run(context -> {
            ConfigRoot root = context.getBean(ConfigRoot.class);
            setPassword(root);
            assertThat(password(root)).isEqualTo("hunter2");
        });
    }

    @Test
    void thePublicKeyAloneSealsButDoesNotReveal() {
        application
                .withPropertyValues("revtree.public-key=" + keyring.publicKey(), "revtree.key-file=")
                .run(context -> {
                    ConfigRoot root = context.getBean(ConfigRoot.class);
                    setPassword(root);
                    assertThatExceptionOfType(SecretException.class).isThrownBy(() -> password(root));
                });
    }

    @Test
    void aTreeWithoutSecretsGetsNoKey() {
        withKeyFile()
                .withPropertyValues("revtree.root-type=" + Network.class.getName())
                .run(context -> assertThat(context.getBean(ConfigRoot.class)
                                .head()
                                .schema()
                                .sealingKey())
                        .isNull());
    }

    @Test
    void anExistingTreeKeepsItsKey() {
        KvStore store = treeSealedWith(keyring.publicKey());
        keyring.withNewKey();

        withKeyFile().withBean(KvStore.class, () -> store).run(context -> {
            ConfigRoot root = context.getBean(ConfigRoot.class);
            setPassword(root);
            assertThat(root.head().schema().sealingKey()).isEqualTo(keyring.publicKey());
        });
    }

    @Test
    void anUpgradeOfTheSchemaDoesNotBringARetiredKeyBack() {
        String retired = keyring.publicKey();
        String current = keyring.withNewKey().publicKey();

        withKeyFile()
                .withPropertyValues("revtree.public-key=" + retired)
                .withBean(KvStore.class, () -> treeSealedWith(current))
                .run(context -> {
                    ConfigRoot root = context.getBean(ConfigRoot.class);
                    root.upgradeSchema("upgrade");
                    assertThat(root.head().schema().sealingKey()).isEqualTo(current);
                });
    }

    @Configuration(proxyBeanMethods = false)
    static class OwnRoot {

        @Bean
        ConfigRoot root(KvStore store, Keyring keyring, List<ConfigRootCustomizer> customizers) {
            Schema schema = Schema.builder(Mailer.getDefaultInstance())
                    .secret("mailer.Mailer.host")
                    .sealWith(keyring.publicKey())
                    .build();
            ConfigRoot.Builder builder = ConfigRoot.builder(store, schema);
            customizers.forEach(customizer -> customizer.customize(builder));
            return builder.open(Mailer.getDefaultInstance());
        }
    }

    @Test
    void aRootOfTheApplicationGetsTheKeysFromTheCustomizers() {
        withKeyFile().withUserConfiguration(OwnRoot.class).run(context -> {
            ConfigRoot root = context.getBean(ConfigRoot.class);
            setPassword(root);
            assertThat(password(root)).isEqualTo("hunter2");
        });
    }

    @Test
    void anUnusableKeyIsExplainedAtTheStart() throws IOException {
        KvStore foreign =
                treeSealedWith(Keyring.generate(folder.resolve("other.key")).publicKey());
        String privateKey = Files.readString(keyring.file());

        assertThat(explanation(withKeyFile().withBean(KvStore.class, () -> foreign)))
                .contains("mailer.key lacks the key");
        assertThat(explanation(application.withPropertyValues("revtree.key-file=" + folder.resolve("absent"))))
                .contains("absent does not exist");
        for (String property : List.of("revtree.public-key=", "revtree.key-file=")) {
            assertThat(explanation(application.withPropertyValues(property + privateKey)))
                    .doesNotContain("keyData");
        }
    }

    private static KvStore treeSealedWith(String publicKey) {
        KvStore store = KvStores.open("memory:");
        Schema schema =
                Schema.builder(Mailer.getDefaultInstance()).sealWith(publicKey).build();
        ConfigRoot.builder(store, schema).create(Mailer.getDefaultInstance()).close();
        return store;
    }

    private static String explanation(ApplicationContextRunner runner) {
        String[] found = {""};
        runner.run(context -> found[0] = Objects.requireNonNull(
                        new RevtreeFailureAnalyzer().analyze(Objects.requireNonNull(context.getStartupFailure())))
                .getDescription());
        return found[0];
    }
}
