package io.revtree.simulation;

import static io.revtree.simulation.Installation.MAIN;
import static io.revtree.simulation.Installation.PUSH;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import io.revtree.Commit;
import io.revtree.ConfigRoot;
import io.revtree.Migration;
import io.revtree.Schema;
import io.revtree.cli.draft.InferredType;
import io.revtree.cli.draft.SchemaDraft;
import io.revtree.service.FirstChanges;
import io.revtree.service.Outcome;
import io.revtree.service.TreeHead;
import io.revtree.service.request.Passage;
import io.revtree.service.request.SchemaWrite;
import io.revtree.service.request.Write;
import io.revtree.status.Reconcilers;
import io.revtree.status.Rollout;
import io.revtree.store.KvStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The commands of the admin, and the outages. None of them may change a value, except that a migration drops some, and a release sets one. */
final class AdminCommands {
    /** Another number changes all bytes of a field and none of its values, so any missed conversion shows as a lost value. */
    private static final int RENUMBERED_FROM = 5_000;

    private final Installation product;
    private final AddressedDevices devices;
    private final ServedHistory history;
    private final CheckedCalls calls;
    private final Set<String> withOwnSchema = new HashSet<>();
    private final List<Migration> namedOnMain = new ArrayList<>();

    AdminCommands(Installation product, AddressedDevices devices, ServedHistory history, CheckedCalls calls) {
        this.product = product;
        this.devices = devices;
        this.history = history;
        this.calls = calls;
    }

    boolean hasChangedSchemaOf(String branch) {
        return withOwnSchema.contains(branch);
    }

    void changeSchema(Step step) {
        String branch = step.chance("branch", 35) ? step.team().branch() : MAIN;
        Schema old = product.root().at(branch).schema();
        boolean isSecret = old.secretFields().contains("Dev.pin");
        Map<String, Function<Schema, Schema.Builder>> changes = Map.of(
                isSecret ? "--no-secret Dev.pin" : "--secret Dev.pin",
                schema -> schema.toBuilder().secret("Dev.pin", !isSecret),
                old.hasRules() ? "--no-rules" : "--rules",
                schema -> schema.toBuilder().rules(!old.hasRules()),
                "--refers-to Dev.prof=/profs",
                schema -> schema.toBuilder().refersTo("Dev.prof", "/profs"),
                "--schema with-a-new-field.proto",
                schema -> withNewField(schema, 100 + step.number()));
        var change = step.choose(changes.entrySet(), each -> each.getKey().replace("no-", ""));
        log(step, "revtree schema " + change.getKey() + CheckedCalls.flags(branch, null));
        Values before = product.plain(branch);
        product.changeSchema(branch, change.getValue());
        withOwnSchema.add(branch);
        Intent.exactly(Map.of()).check(before, product.plain(branch));
    }

    private static Schema.Builder withNewField(Schema schema, int number) {
        FileDescriptorSet.Builder files = schema.files().toBuilder();
        files.getFileBuilderList().stream()
                .flatMap(file -> file.getMessageTypeBuilderList().stream())
                .filter(type -> type.getName().equals("Dev"))
                .forEach(type -> type.addFieldBuilder()
                        .setName("extra" + number)
                        .setNumber(number)
                        .setLabel(FieldDescriptorProto.Label.LABEL_OPTIONAL)
                        .setType(FieldDescriptorProto.Type.TYPE_STRING));
        return Schema.builder(files.build(), "Net");
    }

    /** Starts a program that adds one field and omits another, and lets it set the new one. */
    void release(Step step) {
        String branch = step.branch();
        int number = 100 + step.number();
        Schema omitting = changed(product.root().at(branch).schema(), "note", DescriptorProto.Builder::removeField);
        Cell cell = new Cell(step.device(product.plain(branch)), "extra" + number);
        if (product.policy.protectsDevice() && cell.isWithin(User.PROTECTED_DEVICE)) {
            ProductExemption.EMBEDDED_PROGRAM.use();
            throw new Step.Inapplicable();
        }
        String value = step.value(cell.field());
        log(step, "# a program without Dev.note sets " + cell + "=" + value + CheckedCalls.flags(branch, null));
        Values before = product.plain(branch);
        Commit made;
        try (ConfigRoot program =
                product.program(branch, withNewField(omitting, number).build())) {
            program.setField(cell.path(), cell.field(), value);
            made = program.head().commit();
        }
        withOwnSchema.add(branch);
        Values after = product.plain(branch);
        Intent.exactly(Map.of(cell, value)).check(before, after);
        if (branch.equals(MAIN)) {
            history.add(step, User.ADMIN, Outcome.committed(made, FirstChanges.NONE), after);
        }
    }

    /** Stores a new field and its first value in one commit. */
    void extend(Step step) {
        String branch = step.branch();
        int number = 100 + step.number();
        Values before = product.plain(branch);
        Cell cell = new Cell(step.device(before), "extra" + number);
        String value = step.value(cell.field());
        log(step, "revtree import --extend" + CheckedCalls.flags(branch, null) + "  # with " + cell + "=" + value);
        TreeHead head = product.as(User.ADMIN).head(branch);
        var edits = new Write.Edits(
                TreeCommands.assignment(cell, value).edits(),
                List.of(),
                head.commit().id().toString());
        Outcome outcome = head.changeSchema(
                        new SchemaWrite(withNewField(head.schema(), number).build(), null, edits),
                        CheckedCalls.options(false),
                        nodes -> {})
                .outcome();
        withOwnSchema.add(branch);
        Values after = product.plain(branch);
        Intent.exactly(Map.of(cell, value)).check(before, after);
        if (branch.equals(MAIN)) {
            history.add(step, User.ADMIN, outcome, after);
        }
    }

    /** Makes free JSON of a text. A secret is sealed anew by that. */
    void widen(Step step) {
        String field = step.choose("field", List.of("pw", "note"));

        Values before = product.plain(MAIN);
        Schema stored = product.root().at(MAIN).schema();
        SchemaDraft draft = new SchemaDraft(stored);
        draft.widen(
                stored.typesOf("/sites/*/devs/*").get(0).findFieldByName(field), InferredType.of(InferredType.VALUE));
        mostlyPaused(
                step,
                "revtree migrate --schema widened-" + field + ".proto",
                () -> product.migrate(MAIN, Migration.to(Schema.of(draft.files(), "Net")), true));
        withOwnSchema.add(MAIN);
        Intent.exactly(Map.of()).check(before, product.plain(MAIN));
        history.migrated();
    }

    void migrate(Step step) {
        String branch = step.chance("branch", 25) ? step.team().branch() : MAIN;
        List<String> left = new ArrayList<>(Cell.REMOVABLE_FIELDS);
        left.removeAll(product.removedFields(branch));
        boolean renumbers = step.chance("renumber", 50);
        String field = step.choose("field", renumbers ? List.of("ip", "vlan", "note", "prof") : left);

        boolean isNamed = step.chance("named", 60);
        String name = "v" + step.number();
        String command = "revtree migrate --schema "
                + (renumbers ? "renumbered-" + field + ".proto" : "new.proto --drop Dev." + field)
                + (isNamed ? " --name " + name : "")
                + CheckedCalls.flags(branch, null);
        Values before = product.plain(branch);
        mostlyPaused(step, command, () -> {
            Schema stored = product.root().at(branch).schema();
            Migration migration = renumbers
                    ? Migration.to(changed(
                            stored,
                            field,
                            (dev, index) -> dev.getFieldBuilder(index).setNumber(RENUMBERED_FROM + step.number())))
                    : Migration.to(changed(stored, field, DescriptorProto.Builder::removeField))
                            .drop("Dev." + field);
            if (isNamed) {
                product.startWith(branch, migration.named(name));
                if (branch.equals(MAIN)) {
                    namedOnMain.add(migration.named(name));
                }
            } else {
                product.migrate(branch, migration, false);
            }
        });
        if (!branch.equals(MAIN)) {
            withOwnSchema.add(branch);
        }
        Intent.exactly(before.changesTo(before.mapped(
                        (cell, value) -> !renumbers && cell.field().equals(field) ? "" : value)))
                .check(before, product.plain(branch));
        history.migrated();
    }

    /** Runs a migration, which due targets would refuse without a pause. */
    private void mostlyPaused(Step step, String command, Runnable migration) {
        Reconcilers reconcilers = product.as(User.ADMIN).reconcilers();
        boolean pauses = step.chance("pause", 80) && reconcilers.status(PUSH).paused() == null;
        log(step, pauses ? "revtree pause push; " + command + "; revtree resume push" : command);
        if (pauses) {
            reconcilers.list().forEach(each -> reconcilers.pause(each.name(), "admin")); // the hosts resume their own
        }
        try {
            migration.run();
        } finally {
            if (pauses) {
                reconcilers.resume(PUSH);
            }
        }
    }

    /** Restarts each program that has migrated the main branch. A lost name shows as a commit or a refusal. */
    void restartEarlierPrograms() {
        Commit head = product.root().findBranch(MAIN);
        namedOnMain.forEach(migration -> product.startWith(MAIN, migration));
        Commit after = product.root().findBranch(MAIN);
        Promise.MIGRATIONS_RUN_ONCE.check(Objects.equals(head, after), "a restart has made", String.valueOf(after));
    }

    private static Schema changed(Schema schema, String field, ObjIntConsumer<DescriptorProto.Builder> change) {
        FileDescriptorSet.Builder files = schema.files().toBuilder();
        int index =
                schema.typesOf("/sites/*/devs/*").get(0).findFieldByName(field).getIndex();
        files.getFileBuilderList().stream()
                .flatMap(file -> file.getMessageTypeBuilderList().stream())
                .filter(type -> type.getName().equals("Dev"))
                .forEach(type -> change.accept(type, index));
        return Schema.of(files.build(), "Net");
    }

    /** Follows the advice of a reconciler that finds sealed texts in a field without the mark. */
    void setUnmarkedSecretsAgain() {
        product.unmarkedSecrets(MAIN).forEach((cell, value) -> {
            ProductExemption.UNMARKED_SECRET.use();
            product.as(User.ADMIN).head(MAIN).write(TreeCommands.assignment(cell, value), CheckedCalls.options(false));
        });
    }

    void rekey(Step step) {
        log(step, "revtree rekey");
        product.rekey();
        withOwnSchema.add(MAIN);
    }

    void prune(Step step) {
        int kept = step.choose("kept", List.of(1, 3));
        log(step, "revtree prune --grace 0s --last " + kept + "; revtree gc");
        product.prune(kept);
    }

    void pause(Step step) {
        log(step, "revtree pause push");
        product.as(User.ADMIN).reconcilers().pause(PUSH, "admin");
    }

    void disconnect(Step step) {
        Values tree = product.plain(MAIN);
        log(step, "# the device of " + step.device(tree) + " stops answering");
        devices.disconnect(tree.get(step.device(tree), "ip"));
    }

    void resume(Step step) {
        log(step, "revtree resume push  # and all devices answer");
        devices.connectAll();
        product.as(User.ADMIN).reconcilers().resume(PUSH);
    }

    /** Switches waves on, or steers them. */
    void rollOut(Step step) {
        devices.harmed.watchAfter(step);
        Reconcilers reconcilers = product.as(User.ADMIN).reconcilers();
        if (reconcilers.status(PUSH).rollouts() == null) {
            log(step, "revtree reconcile push --waves 1,50% --soak 2s --wave-timeout 7s --check ./ok.sh");
            product.restartReconciler(push -> push.waves("1,50%")
                    .soak(Duration.ofSeconds(2))
                    .check(devices::check)
                    .waveTimeout(Duration.ofSeconds(7)));
        } else if (step.chance("now", 40)) {
            log(step, "revtree rollout push now " + step.team().site());
            reconcilers.free(PUSH, step.team().site());
        } else if (step.chance("stop", 30)) {
            log(step, "revtree rollout push stop");
            reconcilers.stopRollouts(PUSH, "admin");
        } else {
            log(step, "revtree rollout push next  # for each halt");
            passHalts("");
        }
    }

    /** Passes the halts whose reasons begin with a text. One request can end the halts of several roll-outs. */
    void passHalts(String reason) {
        Reconcilers reconcilers = product.as(User.ADMIN).reconcilers();
        Supplier<Stream<Rollout>> halted = () -> Stream.ofNullable(
                        reconcilers.status(PUSH).rollouts())
                .flatMap(all -> all.open().stream())
                .filter(rollout -> rollout.reason() != null && rollout.reason().startsWith(reason));
        for (long number : halted.get().map(Rollout::number).toList()) {
            halted.get()
                    .filter(rollout -> rollout.number() == number)
                    .forEach(rollout -> reconcilers.passWave(PUSH, number, rollout.wave()));
        }
    }

    /** Restores a backup that lacks the last edit, which the devices may have. */
    void restoreBackup(Step step, Runnable letDevicesWork) {
        Cell lost = new Cell(step.device(product.plain(MAIN)), "note");
        log(step, "revtree backup bk; revtree set " + lost + "=lost; revtree copy --from rocksdb:bk --to NEW");
        KvStore backup = product.backup();
        product.as(User.ADMIN)
                .head(MAIN)
                .write(
                        TreeCommands.assignment(lost, "lost"),
                        CheckedCalls.options(false).by(Passage.OVERRIDE));
        letDevicesWork.run();
        product.restore(backup);
        for (ServedHistory.Change change : history.waiting()) {
            ProductExemption.RESTORED_BACKUP.use();
            change.isWaiting = false;
        }
    }

    private void log(Step step, String command) {
        calls.log(step, User.ADMIN, command);
    }
}
