package io.revtree.reconciler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Message;
import io.revtree.ConfigRoot;
import io.revtree.Maintenance;
import io.revtree.Migration;
import io.revtree.Schema;
import io.revtree.campus.Campus;
import io.revtree.campus.Switch;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.fault.ReconcilerException;
import io.revtree.internal.workflow.reconciler.edit.Assignment;
import io.revtree.internal.workflow.reconciler.ledger.Ledger;
import io.revtree.internal.workflow.reconciler.settings.InstanceOptions;
import io.revtree.status.TargetStatus;
import io.revtree.store.KvStore;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Migrations send nothing to devices by themselves. The reconciler is a program with the older schema. */
class MigrationsTest extends Campuses {

    private static Migration dropping(String message, String field) {
        FileDescriptorSet.Builder files = Schema.of(Campus.getDefaultInstance()).files().toBuilder();
        files.getFileBuilderList().stream()
                .flatMap(file -> file.getMessageTypeBuilderList().stream())
                .filter(type -> type.getName().equals(message))
                .forEach(type -> type.removeField(type.getFieldList().stream()
                        .map(FieldDescriptorProto::getName)
                        .toList()
                        .indexOf(field)));
        return Migration.to(Schema.of(files.build(), "campus.Campus")).drop(message + "." + field);
    }

    private static Schema retyped(String message, String field, FieldDescriptorProto.Type type) {
        FileDescriptorSet.Builder files = Schema.of(Campus.getDefaultInstance()).files().toBuilder();
        files.getFileBuilderList().stream()
                .flatMap(file -> file.getMessageTypeBuilderList().stream())
                .filter(each -> each.getName().equals(message))
                .flatMap(each -> each.getFieldBuilderList().stream())
                .filter(each -> each.getName().equals(field))
                .forEach(each -> each.setType(type));
        return Schema.of(files.build(), "campus.Campus");
    }

    private ConfigRoot shell() {
        return closing(ConfigRoot.load(store));
    }

    @Test
    void aMigrationThatChangesNoInputNeedsNoPauseAndCallsNothing() {
        ConfigRoot program = create(2);
        start(program);
        arrived(program);

        commitReaching(0, shell(), branch -> branch.prepareMigration(dropping("Profile", "mtu"), count -> {}));

        assertThat(arrived(program)).isEmpty();
        setVlan(program, "s0", 7);
        assertThat(arrived(program)).containsExactly("s0");
    }

    @Test
    void onlyATargetThatLosesAValueIsCalledAfterThePauseAndItsDeviceIsUncertain() {
        ConfigRoot program = create(2);
        program.setField(path("s1"), "profile", "lab");
        List<String> inputs = new CopyOnWriteArrayList<>();
        start(push(program), target -> {
            Switch applied = target.applied();
            inputs.add(target.isCertain() + " " + (applied == null ? null : applied.getProfile()));
        });
        arrived(program);
        inputs.clear();
        ConfigRoot shell = shell();
        Migration migration = dropping("Switch", "profile");

        assertThatThrownBy(() -> shell.migrate(migration))
                .isInstanceOf(ReconcilerException.class)
                .hasMessageContaining("revtree pause push");
        shell.reconcilers().pause("push", "anna");
        commitReaching(1, shell, branch -> branch.prepareMigration(migration, count -> {}));

        assertThat(status(shell).due()).isEqualTo(1);
        assertThat(calls()).isEmpty();
        shell.reconcilers().resume("push");
        assertThat(arrived(program)).containsExactly("s1");
        setVlan(program, "s1", 7);
        arrived(program);
        assertThat(inputs).containsExactly("false ", "true ");
    }

    @Test
    void aChangedReadNeedsAPauseAlsoIfAMergeBringsTheMigration() {
        ConfigRoot program = create(1);
        start(push(program), target -> target.view().get("/profiles/office"));
        arrived(program);
        ConfigRoot shell = shell();
        shell.branch("next", "main").migrate(dropping("Profile", "mtu"));

        assertThatThrownBy(() -> shell.merge("next")).hasMessageContaining("revtree pause push");
        assertThatThrownBy(() -> shell.migrate(dropping("Campus", "profiles")))
                .hasMessageContaining("revtree pause push");
        assertThat(calls()).isEmpty();

        shell.reconcilers().pause("push", "anna");
        commitReaching(1, shell, branch -> branch.prepareMigration(dropping("Campus", "profiles"), count -> {}));
    }

    @Test
    void convertedTargetsStayAppliedAndTheirNextCallHasTheNewTypes() {
        create(2).close();
        ConfigRoot shell = shell();
        List<String> inputs = new CopyOnWriteArrayList<>();
        closing(Reconciler.builder(shell, "push", SWITCHES, Message.class)
                .timeout(HANG)
                .start(target -> {
                    target.view().get("/profiles/office");
                    Message applied = target.applied();
                    inputs.add(name(target) + " " + target.isCertain() + " "
                            + (applied == null ? "" : applied.toString().replaceAll("\\s+", " ")));
                }));
        arrived(shell);
        inputs.clear();

        // The bytes of the first one stay the same.
        for (Schema next : List.of(
                retyped("Switch", "vlan", FieldDescriptorProto.Type.TYPE_UINT64),
                retyped("Profile", "mtu", FieldDescriptorProto.Type.TYPE_STRING),
                retyped("Switch", "vlan", FieldDescriptorProto.Type.TYPE_STRING))) {
            assertThatThrownBy(() -> shell.migrate(Migration.to(next))).hasMessageContaining("revtree pause push");
            shell.reconcilers().pause("push", "anna");
            commitReaching(0, shell, branch -> branch.prepareMigration(Migration.to(next), count -> {}));
            assertThat(status(shell).due()).isZero();
            shell.reconcilers().resume("push");
            arrived(shell);
        }
        assertThat(inputs).isEmpty();

        shell.setField(path("s1"), "vlan", "7");
        arrived(shell);
        shell.setField(path("s1"), "vlan", "8");
        arrived(shell);
        assertThat(inputs).containsExactly("s1 false name: \"s1\" vlan: \"1\" ", "s1 true name: \"s1\" vlan: \"7\" ");
    }

    @Test
    void theStateOfACallThatSucceedsAfterAConversionIsConverted() {
        create(1).close();
        ConfigRoot shell = shell();
        Ledger ledger =
                Bridge.CORE.register(shell, "push", SWITCHES, "main", Message.class, InstanceOptions.STORED, null);
        List<Assignment> open = new ArrayList<>();
        ledger.edit(false, edit -> open.addAll(edit.calls().begin(List.of(path("s0")), HANG)));
        assertThat(open.get(0).readWanted(null)).isNotNull();
        shell.reconcilers().pause("push", "anna");
        shell.migrate(Migration.to(retyped("Switch", "vlan", FieldDescriptorProto.Type.TYPE_STRING)));

        ledger.edit(false, edit -> open.forEach(edit.calls()::succeeded));

        shell.reconcilers().resume("push");
        shell.setField(path("s0"), "vlan", "7");
        List<String> inputs = new CopyOnWriteArrayList<>();
        closing(Reconciler.builder(shell, "push", SWITCHES, Message.class)
                .timeout(HANG)
                .start(target -> inputs.add(target.isCertain() + " " + target.applied())));
        arrived(shell);
        assertThat(inputs).singleElement().asString().startsWith("false").contains("vlan: \"1\"");
    }

    @Test
    void aTargetThatWasDueOrHasLostAValueIsDueAfterAConversion() {
        ConfigRoot program = create(3);
        program.setField(path("s2"), "profile", "lab");
        Reconciler push = start(program);
        arrived(program);
        push.close();
        setVlan(program, "s0", 7);
        ConfigRoot shell = shell();
        shell.reconcilers().pause("push", "anna");

        shell.migrate(dropping("Switch", "profile"));
        FileDescriptorSet.Builder files = shell.head().schema().files().toBuilder();
        files.getFileBuilder(files.getFileCount() - 1)
                .getMessageTypeBuilder(2)
                .getFieldBuilder(1)
                .setNumber(20);
        shell.migrate(Migration.to(Schema.of(files.build(), "campus.Campus")));

        assertThat(List.of("s0", "s1", "s2"))
                .map(name -> status(shell, name).state())
                .containsExactly(TargetStatus.State.DUE, TargetStatus.State.APPLIED, TargetStatus.State.DUE);
    }

    @Test
    void aDueTargetStaysDueIfItsConvertedStateHasTheAppliedBytes() {
        ConfigRoot program = create(1);
        Reconciler push = start(program);
        arrived(program);
        push.close();
        setVlan(program, "s0", 2);
        ConfigRoot shell = shell();
        shell.reconcilers().pause("push", "anna");

        shell.migrate(
                Migration.to(shell.head().schema()).map("Switch.vlan", "1", "2").map("Switch.vlan", "2", "1"));

        assertThat(status(shell, "s0").state()).isEqualTo(TargetStatus.State.DUE);
    }

    @Test
    void aMigrationThatRenamesAFieldOfTheTargetsNeedsAPause() {
        ConfigRoot program = create(1);
        start(program);
        arrived(program);
        FileDescriptorSet.Builder files =
                retyped("Profile", "mtu", FieldDescriptorProto.Type.TYPE_STRING).files().toBuilder();
        files.getFileBuilder(files.getFileCount() - 1)
                .getMessageTypeBuilder(2)
                .getFieldBuilder(1)
                .setName("tag")
                .clearJsonName();

        assertThatThrownBy(() -> shell().migrate(Migration.to(Schema.of(files.build(), "campus.Campus"))))
                .hasMessageContaining("revtree pause push");
    }

    @Test
    void aReconcilerWhoseTargetsWouldVanishMustBeForgottenFirst() {
        ConfigRoot program = create(2);
        Reconciler push = start(program);
        arrived(program);
        ConfigRoot shell = shell();
        shell.reconcilers().pause("push", "anna");

        assertThatThrownBy(() -> shell.migrate(dropping("Site", "switches")))
                .hasMessageContaining("revtree reconcile --forget push");

        push.close();
        shell.reconcilers().forget("push");
        shell.migrate(dropping("Site", "switches"));
        assertThat(calls()).isEmpty();
    }

    @Test
    void aMigrationWaitsForAnOpenRolloutAndALostOrderStopsTheNextOne() {
        ConfigRoot program = create(2);
        start(push(program).waves("1").waveBy("profile").soak(HANG), target -> {});
        awaitState(program, "s0", TargetStatus.State.APPLIED);
        ConfigRoot shell = shell();
        Migration migration = dropping("Switch", "profile");

        assertThatThrownBy(() -> shell.migrate(migration)).hasMessageContaining("has an open roll-out");
        shell.reconcilers().free("push", "/");
        arrived(program);
        shell.migrate(migration);
        setVlan(program, "s1", 7);

        await(() -> rollouts(shell).halted() != null);
        assertThat(rollouts(shell).halted()).contains("--wave-by");
        assertThat(calls()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"9", ""})
    void aTargetWhoseValueIsMappedToAnotherIsCalledWithTheValueThatItHad(String vlan) {
        ConfigRoot program = create(2);
        setVlan(program, "s1", 7);
        program.close();
        ConfigRoot shell = shell();
        List<String> inputs = new CopyOnWriteArrayList<>();
        closing(Reconciler.builder(shell, "push", SWITCHES, Message.class)
                .timeout(HANG)
                .start(target -> inputs.add(String.valueOf(target.applied()).replaceAll("\\s+", " "))));
        arrived(shell);
        inputs.clear();
        Migration migration = Migration.to(shell.head().schema()).map("Switch.vlan", "7", vlan);

        assertThatThrownBy(() -> shell.migrate(migration)).hasMessageContaining("reconcilers().pause(\"push\"");
        shell.reconcilers().pause("push", "anna");
        commitReaching(1, shell, branch -> branch.prepareMigration(migration, count -> {}));
        shell.reconcilers().resume("push");
        arrived(shell);

        assertThat(inputs).containsExactly("name: \"s1\" vlan: 7 ");
    }

    @ParameterizedTest
    @CsvSource({"5, 0", "'', 1"})
    void aValueThatTheNewTypeLacksMakesItsTargetDueOnlyIfItIsCleared(String profile, int due) {
        ConfigRoot program = create(2);
        program.setField(path("s1"), "profile", "lab");
        Reconciler push = start(program);
        arrived(program);
        push.close();
        ConfigRoot shell = shell();
        shell.reconcilers().pause("push", "anna");
        Migration migration = Migration.to(retyped("Switch", "profile", FieldDescriptorProto.Type.TYPE_INT32))
                .map("Switch.profile", "lab", profile);

        commitReaching(due, shell, branch -> branch.prepareMigration(migration, count -> {}));

        assertThat(status(shell).due()).isEqualTo(due);
    }

    @Test
    void aMappedValueMakesItsReadersDue() {
        ConfigRoot program = create(2);
        program.setField("/profiles/office", "mtu", 1400);
        Reconciler push = start(push(program), target -> target.view().get("/profiles/office"));
        arrived(program);
        push.close();
        ConfigRoot shell = shell();
        shell.reconcilers().pause("push", "anna");

        shell.migrate(Migration.to(shell.head().schema()).map("Profile.mtu", "1400", "9000"));

        assertThat(status(shell).due()).isEqualTo(2);
    }

    @Test
    void aRestoredBackupCountsAsPaused() {
        ConfigRoot program = create(1);
        program.setField(path("s0"), "profile", "lab");
        start(program);
        arrived(program);
        KvStore restored = newStore();
        Maintenance.copy(store, restored, progress -> {});

        ConfigRoot started = closing(ConfigRoot.builder(restored)
                .migration(dropping("Switch", "profile").named("v2"))
                .load());

        assertThat(started.get(path("s0")).toString()).doesNotContain("lab");
        assertThat(status(started).paused()).isNotNull();
    }
}
