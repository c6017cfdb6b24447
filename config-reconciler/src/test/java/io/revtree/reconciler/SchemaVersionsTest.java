package io.revtree.reconciler;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.revtree.CapturedLog;
import io.revtree.ConfigRoot;
import io.revtree.Migration;
import io.revtree.Schema;
import io.revtree.campus.Campus;
import io.revtree.campus.Port;
import io.revtree.campus.Profile;
import io.revtree.campus.Switch;
import io.revtree.status.Rollout;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs whose schema is older or newer than the stored one. */
class SchemaVersionsTest extends Campuses {

    private static final int PROFILES = 2;
    private static final int SITES = 1;

    private static Message changed(int field, Consumer<FieldDescriptorProto.Builder> change, boolean removes)
            throws DescriptorValidationException {
        FileDescriptor file = Campus.getDescriptor().getFile();
        FileDescriptorProto.Builder proto = file.toProto().toBuilder();
        change.accept(proto.getMessageTypeBuilder(0).getFieldBuilder(field));
        if (removes) {
            proto.getMessageTypeBuilder(0).removeField(field);
        }
        FileDescriptor[] imports = file.getDependencies().toArray(FileDescriptor[]::new);
        return DynamicMessage.getDefaultInstance(
                FileDescriptor.buildFrom(proto.build(), imports).findMessageTypeByName("Campus"));
    }

    private void rename(int field, String name) throws DescriptorValidationException {
        Message renamed = changed(field, old -> old.setName(name).clearJsonName(), false);
        try (ConfigRoot newer = ConfigRoot.builder(store, Schema.of(renamed)).load()) {
            newer.upgradeSchema("rename");
        }
    }

    @Test
    void theReadsOfAnOlderProgramFollowARenamedContainer() throws Exception {
        ConfigRoot older = create(1);
        Driver<Switch> reading = target -> target.view().get("/profiles/office");
        Reconciler push = start(push(older), reading);
        arrived(older);
        rename(PROFILES, "templates");
        arrived(older);
        push.close();
        ConfigRoot shell = closing(ConfigRoot.load(store));
        assertThat(status(shell).due()).isZero();

        shell.setField("/templates/office", "mtu", 9000);

        assertThat(shell.reconcilers().unsent("push", path("s0")).changedReads())
                .containsExactly("/templates/office");
        shell.reconcilers().retryAll("push");
        start(push(older), reading);
        assertThat(arrived(older)).containsExactly("s0");
    }

    @Test
    void aRenamedContainerOfTargetsStopsTheReconcilerAndWipesNothing() throws Exception {
        ConfigRoot older = create(2);
        Reconciler push = start(older);
        arrived(older);

        rename(SITES, "buildings");

        await(() -> push.problem() != null);
        assertThat(status(closing(ConfigRoot.load(store))).problem()).contains("sites");
        assertThat(status(older).applied()).isZero();
        assertThat(calls()).isEmpty();
    }

    @Test
    void aContainerThatIsStoredUnderAnotherNameIsAProblemAndNotAnEmptyFleet() throws Exception {
        create(2);
        rename(SITES, "buildings");
        ConfigRoot program = closing(ConfigRoot.load(store, Campus.getDefaultInstance()));
        start(program);

        assertThat(status(program).problem()).contains("sites", "buildings", "upgradeSchema");
        program.upgradeSchema("rename");
        assertThat(arrived(program)).containsExactly("s0", "s1");
    }

    @Test
    void aRunningProgramReadsTheRecordsOfChildrenThatWereDropped() {
        ConfigRoot full = create(3);
        full.add(path("s0") + "/ports", Port.newBuilder().setNumber(1).build());
        ConfigRoot omitting = lacking(Switch.getDescriptor(), "ports");
        reconcile(omitting);
        full.reconcilers().pause("push", "ada");
        closing(ConfigRoot.load(store))
                .migrate(Migration.to(without(Campus.getDefaultInstance(), Switch.getDescriptor(), "ports"))
                        .drop("ports"));

        assertThat(omitting.reconcilers().unsent("push", path("s0")).changes()).hasSize(1);
        omitting.reconcilers().resume("push");
        assertThat(reconcile(omitting)).containsExactly("s0?");
    }

    @Test
    void aNewerProgramReconcilesAContainerThatIsNotStoredYet() throws Exception {
        ConfigRoot.create(store, changed(SITES, old -> {}, true)).close();
        ConfigRoot newer = closing(ConfigRoot.load(store, Campus.getDefaultInstance()));
        start(newer);
        assertThat(arrived(newer)).isEmpty();

        newer.add("/sites", campus(1).getSites(0));

        assertThat(arrived(newer)).containsExactly("s0");
    }

    @Test
    void theReadOfAnAbsentNodeIsMadeAgainAfterItsContainerIsRenamed() throws Exception {
        ConfigRoot older = create(1);
        Reconciler push = start(push(older), target -> target.view().exists("/profiles/guest"));
        arrived(older);
        push.close();

        rename(PROFILES, "templates");

        assertThat(status(closing(ConfigRoot.load(store))).due()).isEqualTo(1);
    }

    /** Runs a reconciler until it has nothing to do, and returns the calls. Only s0 lists the profiles. */
    private List<String> reconcile(ConfigRoot program) {
        List<String> called = new CopyOnWriteArrayList<>();
        // The call for this target shows that the instance has taken the lease.
        program.edit(path("s2"), Message.class, old -> {
            FieldDescriptor vlan = old.getDescriptorForType().findFieldByName("vlan");
            return old.toBuilder().setField(vlan, (int) old.getField(vlan) + 1).build();
        });
        Reconciler push = closing(Reconciler.builder(program, "push", SWITCHES, Message.class)
                .start(target -> {
                    called.add(name(target) + (target.isCertain() ? "" : "?"));
                    if (name(target).equals("s0")) {
                        target.view().list("/profiles");
                    }
                }));
        arrived(program);
        push.close();
        return called.stream().filter(name -> !name.startsWith("s2")).sorted().toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"profile", "ports", "mtu"})
    void aCallThatCouldNotSeeAValueIsRepeatedByAnInstanceThatCan(String field) {
        ConfigRoot newer = create(3);
        ConfigRoot older = lacking(field.equals("mtu") ? Profile.getDescriptor() : Switch.getDescriptor(), field);
        reconcile(newer);
        switch (field) {
            case "profile" -> newer.setField(path("s0"), field, "lab");
            case "ports" ->
                newer.add(path("s0") + "/ports", Port.newBuilder().setNumber(1).build());
            default -> newer.setField("/profiles/office", field, 9000);
        }
        setVlan(newer, "s1", 2);

        try (CapturedLog log = new CapturedLog()) {
            assertThat(reconcile(older)).containsExactly("s0", "s1");
            assertThat(log.text()).containsPattern("This program lacks \\S+" + field);
        }
        assertThat(reconcile(older)).isEmpty();
        assertThat(reconcile(newer)).containsExactly("s0?");
        assertThat(reconcile(older)).isEmpty();
        assertThat(reconcile(newer)).isEmpty();
    }

    @Test
    void aValueThatWasClearedUnderAnOlderInstanceIsClearedByTheNewerOne() {
        ConfigRoot newer = create(3);
        ConfigRoot older = lacking(Switch.getDescriptor(), "profile");
        newer.setField(path("s0"), "profile", "lab");
        reconcile(newer);

        newer.setField(path("s0"), "profile", null);
        reconcile(older);
        setVlan(newer, "s0", 2);
        reconcile(older);

        assertThat(reconcile(newer)).containsExactly("s0?");
    }

    @Test
    void theEarlierStatesOfATargetComeWithoutTheChildrenThatTheProgramLacks() {
        ConfigRoot newer = create(1);
        newer.add(path("s0") + "/ports", Port.newBuilder().setNumber(1).build());
        ConfigRoot older = lacking(Switch.getDescriptor(), "ports");
        List<Message> states = new ArrayList<>();
        List<Message> applied = new CopyOnWriteArrayList<>();
        closing(Reconciler.builder(older, "push", "/sites/*", Message.class)
                .start(target -> Stream.ofNullable(target.applied()).forEach(applied::add)));
        arrived(older);

        for (Runnable edit :
                List.<Runnable>of(() -> older.setField(path("s0"), "vlan", 2), () -> older.remove("/sites/a"))) {
            states.add(older.getDeep("/sites/a"));
            edit.run();
            await(() -> status(older).hasArrived() || status(older).failing() > 0);
        }

        assertThat(applied).isEqualTo(states);
    }

    @Test
    void eachChangeOfAnOmittedFieldIsLogged() {
        ConfigRoot shell = create(3);
        ConfigRoot omitting = lacking(Switch.getDescriptor(), "profile");
        shell.setField(path("s0"), "profile", "lab");
        shell.setField(path("s1"), "profile", "lab");
        reconcile(omitting);
        shell.setField(path("s0"), "profile", "office");
        shell.setField(path("s1"), "vlan", 2);

        try (CapturedLog log = new CapturedLog()) {
            reconcile(omitting);
            assertThat(log.text()).contains("Switch.profile", path("s0")).doesNotContain(path("s1"));
        }
    }

    @Test
    void aCanaryThatCouldNotSeeAValueProvesNothingAboutIt() {
        ConfigRoot newer = create(6);
        ConfigRoot older = lacking(Switch.getDescriptor(), "profile");
        reconcile(newer);
        newer.transactVoid(tx -> IntStream.range(0, 6).forEach(i -> tx.setField(path("s" + i), "profile", "lab")));
        Reconciler blind = closing(Reconciler.builder(older, "push", SWITCHES, Message.class)
                .waves("1,100%")
                .soak(HANG)
                .start(target -> {}));
        await(() -> status(older).due() == 5);
        blind.close();
        Rollout begun = rollouts(newer).open().get(0);
        newer.reconcilers().passWave("push", begun.number(), begun.wave());

        Reconciler push = start(push(newer), target -> {
            throw new PermanentFailure("no such profile");
        });
        await(() -> rollouts(newer).open().stream().anyMatch(each -> each.phase() == Rollout.Phase.HALTED));
        push.close();

        assertThat(calls()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"profile", "mtu"})
    void aDriverWhoseInputHasADroppedFieldLeavesItsTargetToANewerInstance(String field) {
        ConfigRoot older = create(3);
        Descriptor type = field.equals("mtu") ? Profile.getDescriptor() : Switch.getDescriptor();
        closing(ConfigRoot.load(store))
                .migrate(Migration.to(without(Campus.getDefaultInstance(), type, field))
                        .drop(field)
                        .named("v2"));
        List<Message> sent = new CopyOnWriteArrayList<>();

        start(push(older).concurrency(1), target -> sent.add(target.view().get("/profiles/office")));
        await(() -> String.valueOf(status(older, "s0").error())
                .contains(type.getFullName() + "." + field + ", which a migration has dropped"));

        assertThat(reconcile(lacking(type, field))).containsExactly("s0?", "s1?");
        assertThat(sent).isEmpty();
    }

    @Test
    void aDriverThatHasAFieldUnderAnotherNumberSendsNoDefaultForIt() {
        ConfigRoot stored = create(1);
        FileDescriptorSet.Builder files = stored.head().schema().files().toBuilder();
        files.getFileBuilder(files.getFileCount() - 1)
                .getMessageTypeBuilder(Switch.getDescriptor().getIndex())
                .getFieldBuilder(Switch.getDescriptor().findFieldByName("vlan").getIndex())
                .setNumber(99);
        ConfigRoot program = closing(ConfigRoot.builder(
                        store, Schema.of(files.build(), Campus.getDescriptor().getFullName()))
                .load());
        List<Message> sent = new CopyOnWriteArrayList<>();

        closing(Reconciler.builder(program, "push", SWITCHES, Message.class)
                .start(target -> sent.add(target.wanted())));
        await(() -> !sent.isEmpty() || status(stored).failing() > 0);

        assertThat(sent).isEmpty();
        assertThat(status(stored, "s0").error()).contains("Switch.vlan", "another number");
    }
}
