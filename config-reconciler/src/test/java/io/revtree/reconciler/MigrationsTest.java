package io.revtree.reconciler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import io.revtree.ConfigRoot;
import io.revtree.Migration;
import io.revtree.ReconcilerException;
import io.revtree.Schema;
import io.revtree.campus.Campus;
import io.revtree.campus.Switch;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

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

    private ConfigRoot shell() {
        return closing(ConfigRoot.load(store));
    }

    @Test
    void aMigrationThatChangesNoInputNeedsNoPauseAndCallsNothing() {
        ConfigRoot program = create(2);
        start(program);
        arrived(program);

        shell().migrate(dropping("Profile", "mtu"));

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
        shell.migrate(migration);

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
}
