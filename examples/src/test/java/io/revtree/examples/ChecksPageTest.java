package io.revtree.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.revtree.CommitCheck;
import io.revtree.ConfigRoot;
import io.revtree.ContainerPath;
import io.revtree.RuleViolationException;
import io.revtree.examples.access.Device;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Runs the code of the manual's page about checks on the example network, and checks that the page shows it. */
class ChecksPageTest {

    private static final Path PAGE = Path.of("../docs/guides/checks.md");
    private static final Path THIS_FILE = Path.of("src/test/java/io/revtree/examples/ChecksPageTest.java");

    private static final ContainerPath<Device> DEVICES = ContainerPath.of("/devices", Device.class);

    @AutoClose
    private final KvStore store = KvStores.open("memory:");

    private ConfigRoot open() {
        CommitCheck vlans = (commit, out) -> {
            for (var device : commit.changed(DEVICES.each())) {
                if (device.getValue().getVlan() > 4094) {
                    out.add(device.getKey(), "vlan", "vlan-range", "a VLAN is at most 4094");
                }
            }
        };
        ConfigRoot root = ConfigRoot.builder(store)
                .check(vlans)
                .check(new ParentPortCheck())
                .open(Inventory.network());
        return root;
    }

    private static void addInvalid(ConfigRoot root) {
        root.add(
                "/devices",
                Device.newBuilder()
                        .setId("onu-new")
                        .setVlan(5000)
                        .setParentId("olt-01")
                        .setParentPortNo(9)
                        .build());
    }

    @Test
    void thePageShowsTheRefusal() throws IOException {
        try (ConfigRoot root = open()) {
            RuleViolationException refusal = catchThrowableOfType(RuleViolationException.class, () -> addInvalid(root));
            assertThat(refusal.violations()).hasSize(2);
            assertThat(Files.readString(PAGE))
                    .contains(
                            refusal.violations().stream().map(Object::toString).toList());
        }
    }

    @Test
    void aPortInUseCannotBeRemoved() {
        try (ConfigRoot root = open()) {
            assertThatThrownBy(() -> root.remove("/devices/olt-01/ports/1"))
                    .isInstanceOfSatisfying(
                            RuleViolationException.class,
                            refusal -> assertThat(refusal.violationCount()).isEqualTo(7));
        }
    }

    @Test
    void thePageShowsTheTestedCode() throws IOException {
        String tested = withoutSpace(Files.readString(THIS_FILE));
        List<String> shown = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(PAGE))
                .results()
                .map(block -> withoutSpace(block.group(1)))
                .toList();
        assertThat(shown).hasSize(2).allSatisfy(code -> assertThat(tested).contains(code));
    }

    private static String withoutSpace(String code) {
        return code.replaceAll("\\s", "");
    }
}
