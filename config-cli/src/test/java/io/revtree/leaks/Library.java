package io.revtree.leaks;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.FieldMask;
import com.google.protobuf.Message;
import io.revtree.ChangeId;
import io.revtree.ChangeKind;
import io.revtree.CommitOptions;
import io.revtree.ConfigEditor;
import io.revtree.ConfigException;
import io.revtree.ConfigPreview;
import io.revtree.ConfigProxy;
import io.revtree.ConfigRoot;
import io.revtree.ConfigTransaction;
import io.revtree.MergeConflictException;
import io.revtree.RuleViolationException;
import io.revtree.Schema;
import io.revtree.UnexpectedChangeException;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.leaks.Attempt.Fate;
import io.revtree.leaks.Evidence.Place;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.util.List;
import java.util.UUID;
import java.util.function.BiConsumer;

/** The doors of the library. */
final class Library {

    private final ConfigRoot root;
    private final Evidence evidence;
    private final Schema schema;
    private final JsonCodec codec;

    Library(ConfigRoot root, Evidence evidence) {
        this.root = root;
        this.evidence = evidence;
        this.schema = root.head().schema();
        this.codec = new JsonCodec(schema.root(), schema.anyTypes());
    }

    /** Returns the device of an attempt, with its plain secrets. */
    Message device(Attempt attempt) {
        return codec.read(attempt.json(), deviceType());
    }

    Descriptor deviceType() {
        return schema.root().findFieldByName("devices").getMessageType();
    }

    List<Door> doors() {
        return List.of(
                changing("update", (editor, it) -> editor.update(it.path(), device(it))),
                changing("update with a mask", (editor, it) -> editor.update(it.path(), device(it), mask(it))),
                changing("put", (editor, it) -> editor.put(it.path(), device(it))),
                changing("edit", (editor, it) -> editor.edit(it.path(), Message.class, present -> device(it))),
                changing(
                        "setField",
                        (editor, it) -> it.singleValues()
                                .forEach(value -> editor.setField(
                                        it.path(),
                                        value.field(),
                                        device(it).getField(deviceType().findFieldByName(value.field()))))),
                Door.adding("add", it -> write(it, (editor, same) -> editor.add("/devices", device(it)))),
                Door.changing(
                        "transaction",
                        it -> accepts(it, () -> transact(it, (editor, same) -> editor.put(it.path(), device(it))))),
                Door.changing("proxy", it -> accepts(it, () -> throughProxy(it)))
                        .without(Fate.PREVIEWED, Fate.CONFLICTING),
                Door.changing("hook", this::byHook));
    }

    private static FieldMask mask(Attempt attempt) {
        return FieldMask.newBuilder()
                .addAllPaths(attempt.values().stream().map(Attempt.Value::field).toList())
                .build();
    }

    private Door changing(String name, BiConsumer<ConfigEditor, Attempt> edit) {
        return Door.changing(name, it -> write(it, edit));
    }

    /** Makes an edit on the branch, or in a transaction if only that can have the fate. */
    private boolean write(Attempt attempt, BiConsumer<ConfigEditor, Attempt> edit) {
        return accepts(attempt, () -> {
            if (attempt.fate() == Fate.PREVIEWED || attempt.fate() == Fate.CONFLICTING) {
                transact(attempt, edit);
            } else {
                edit.accept(root.with(options(attempt)), attempt);
            }
        });
    }

    private void transact(Attempt attempt, BiConsumer<ConfigEditor, Attempt> edit) {
        try (ConfigTransaction transaction = root.with(options(attempt)).begin(attempt.base())) {
            edit.accept(transaction, attempt);
            evidence.add(
                    Place.PREVIEWS,
                    "read in a transaction",
                    transaction.get(attempt.path()).toString());
            record(transaction.preview());
            if (attempt.fate() != Fate.PREVIEWED) {
                transaction.commit();
            }
        }
    }

    private void throughProxy(Attempt attempt) {
        try (ConfigProxy proxy = root.proxy(attempt.path())) {
            proxy.with(options(attempt)).update("/", device(attempt));
        }
    }

    /** Changes a VLAN, at which a hook writes the secrets. */
    private boolean byHook(Attempt attempt) {
        try (ConfigProxy proxy = root.proxy(attempt.path())) {
            var unused = proxy.before(ChangeKind.UPDATE, change -> {
                evidence.add(Place.EVENTS, "before hook", change.toString());
                if (!proxy.get("/")
                        .getField(deviceType().findFieldByName("label"))
                        .equals(Attempt.PUBLIC)) {
                    proxy.update("/", device(attempt), mask(attempt));
                }
            });
            unused = proxy.after(
                    ChangeKind.UPDATE, change -> evidence.add(Place.EVENTS, "after hook", change.toString()));
            return write(attempt, (editor, same) -> editor.setField(attempt.path(), "vlan", 7));
        }
    }

    /** Creates another tree whose first commit has the device. */
    void createTree(Attempt attempt, BiConsumer<ConfigRoot.Builder, Message> create) {
        Message initial = DynamicMessage.newBuilder(schema.root())
                .addRepeatedField(schema.root().findFieldByName("devices"), device(attempt))
                .build();
        try (KvStore store = KvStores.open("memory:" + UUID.randomUUID())) {
            boolean isCreated = accepts(attempt, () -> create.accept(ConfigRoot.builder(store, schema), initial));
            assertThat(isCreated).as("%s", attempt).isEqualTo(attempt.fate().succeeds());
            evidence.add(Place.OBJECTS, Contents.of(store));
        }
    }

    private static CommitOptions options(Attempt attempt) {
        return attempt.fate() == Fate.UNEXPECTED
                ? CommitOptions.standard().expect(ChangeId.parse(Attempt.OTHER_CHANGE))
                : CommitOptions.standard();
    }

    /** Runs a write, and records its refusal with all that the exception carries. */
    private boolean accepts(Attempt attempt, Runnable write) {
        try {
            write.run();
            return true;
        } catch (ConfigException e) {
            evidence.add(attempt.toString(), e);
            if (e instanceof RuleViolationException refused) {
                evidence.add(
                        Place.EXCEPTIONS, "violations", refused.violations().toString());
            } else if (e instanceof MergeConflictException conflict) {
                conflict.conflicts()
                        .forEach(one -> evidence.add(
                                Place.EXCEPTIONS, "conflict", one + " " + one.ours() + one.theirs() + one.values()));
            } else if (e instanceof UnexpectedChangeException unexpected) {
                record(unexpected.preview());
            }
            return false;
        }
    }

    private void record(ConfigPreview preview) {
        evidence.add(Place.PREVIEWS, "preview", preview + " " + preview.conflicts() + preview.violations());
        preview.changes().forEach(change -> evidence.add(Place.PREVIEWS, "change", change + " " + change.after()));
    }
}
