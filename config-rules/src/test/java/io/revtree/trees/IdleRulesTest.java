package io.revtree.trees;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DynamicMessage;
import io.revtree.ConfigRoot;
import io.revtree.Schema;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** The warning of a program's rules that its commits do not store. On a new tree, as in its tests, they would hold. */
@Isolated("captures the log")
class IdleRulesTest {

    private static String logOfOpening(Schema.Builder stored, Schema.Builder program) {
        return logOf(stored, program, root -> {});
    }

    private static String logOf(Schema.Builder stored, Schema.Builder program, Consumer<ConfigRoot> work) {
        PrintStream before = System.err;
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        try (KvStore store = KvStores.open("memory:")) {
            Schema first = stored.build();
            ConfigRoot.builder(store, first)
                    .create(DynamicMessage.getDefaultInstance(first.root()))
                    .close();
            System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
            try (ConfigRoot root = ConfigRoot.builder(store, program.build()).load()) {
                work.accept(root);
            }
        } finally {
            System.setErr(before);
        }
        return log.toString(StandardCharsets.UTF_8);
    }

    private static Schema.Builder older() {
        return new EstateVersion().without("Estate.floors").schema();
    }

    @Test
    void aChangedRuleIsNamed() {
        assertThat(logOfOpening(
                        older().rules(),
                        new EstateVersion().rule("Room.size", "uint32 {lte: 9}").schema()))
                .contains(
                        "does not enforce the program's rules on changing.Room.size for other writers.",
                        "upgradeSchema");
    }

    @Test
    void rulesThatOnlyTheProgramSwitchesOnAreNamed() {
        assertThat(logOfOpening(older(), older().rules())).contains("does not enforce");
    }

    @Test
    void rulesOfNewFieldsAndRulesThatNobodySwitchesOnAreNot() {
        assertThat(logOfOpening(older().rules(), new EstateVersion().schema())).isEmpty();
        assertThat(logOfOpening(older(), new EstateVersion().schema())).isEmpty();
    }

    @Test
    void anUpgradeNamesTheStoredRulesThatItReplaces() {
        Consumer<ConfigRoot> upgrade = root -> root.upgradeSchema("start");

        assertThat(logOf(
                        new EstateVersion()
                                .rule("Room.size", "uint32 {lte: 9}")
                                .schema()
                                .rules(),
                        new EstateVersion().schema().rules(),
                        upgrade))
                .containsPattern("replaced stored rules.*Room.size");
        assertThat(logOf(older().rules(), new EstateVersion().schema().rules(), upgrade))
                .isEmpty();
    }
}
