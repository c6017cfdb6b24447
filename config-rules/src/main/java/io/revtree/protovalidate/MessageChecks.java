package io.revtree.protovalidate;

import build.buf.validate.MessageOneofRule;
import build.buf.validate.Rule;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.revtree.spi.NodeRules.Breach;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Factory of the checks that concern several fields of a message. Each marks the child fields that it counts. */
final class MessageChecks {

    private final Library library;
    private final TypeRules owner;
    private final Set<String> unstored;

    MessageChecks(Library library, TypeRules owner, Set<String> unstored) {
        this.library = library;
        this.owner = owner;
        this.unstored = unstored;
    }

    /** Returns the check of an expression. */
    CompiledRule of(Rule rule) {
        Probe probe = library.probe(owner.type, rule);
        CountingRule counting = owner.childFields.isEmpty()
                ? null
                : CountingRule.ofMessage(rule, owner.type, owner.childFields, library);
        if (counting != null) {
            owner.counted.addAll(counting.counted());
        }
        SecretReads.refuse(rule, owner.secrets.holder(owner.type));
        List<FieldDescriptor> read = fieldsReadBy(rule);
        return (subject, out) -> {
            LazyFieldPath place = subject.place();
            for (Breach breach : counting == null
                    ? probe.judge(subject.message(), place, subject.spareSteps())
                    : counting.judge(subject, place)) {
                out.add(read == null ? breach : place.breach(breach.rule(), breach.message(), read));
            }
        };
    }

    /** Returns the fields that an expression reads, or null if it uses the message as a whole. */
    private @Nullable List<FieldDescriptor> fieldsReadBy(Rule rule) {
        Set<FieldDescriptor> read = new LinkedHashSet<>();
        for (Expression.Use use : new Expression(rule).uses()) {
            FieldDescriptor field = use.field() == null ? null : owner.type.findFieldByName(use.field());
            if (field == null) {
                return null;
            }
            read.add(field);
        }
        return withoutSecrets(read);
    }

    /** Leaves out the secrets, of which a rule of a message only judges the presence, and not the value. */
    private List<FieldDescriptor> withoutSecrets(Collection<FieldDescriptor> fields) {
        return fields.stream()
                .filter(field -> {
                    SecretHolder holder = owner.secrets.holder(field);
                    return holder == null || !holder.isLeaf();
                })
                .toList();
    }

    /** Returns the check that at most one of some fields is set, or exactly one. */
    CompiledRule of(MessageOneofRule rule) {
        List<FieldDescriptor> fields =
                rule.getFieldsList().stream().map(this::field).distinct().toList();
        if (fields.isEmpty() || fields.size() < rule.getFieldsCount()) {
            throw new Unenforceable("its oneof rule names no field, or one twice; name each alternative once");
        }
        refuseUnstored(fields);
        fields.stream().filter(owner.childFields::contains).forEach(owner.counted::add);
        String names = String.join(", ", rule.getFieldsList());
        return (subject, out) -> {
            List<FieldDescriptor> set = fields.stream().filter(subject::has).toList();
            if (set.size() > 1) {
                out.add(subject.place()
                        .breach("message.oneof", "only one of " + names + " can be set", withoutSecrets(set)));
            } else if (set.isEmpty() && rule.getRequired()) {
                out.add(subject.place().breachWithoutValue("message.oneof", "one of " + names + " must be set"));
            }
        };
    }

    private FieldDescriptor field(String name) {
        FieldDescriptor field = owner.type.findFieldByName(name);
        if (field == null) {
            throw new Unenforceable("its oneof rule names " + name + ", which is not a field; correct the name");
        }
        return field;
    }

    /** Returns the check that a oneof has a value. Its fields are never children. */
    CompiledRule ofRequired(OneofDescriptor oneof) {
        refuseUnstored(oneof.getFields());
        return (subject, out) -> {
            if (!subject.message().hasOneof(oneof)) {
                out.add(subject.place()
                        .field(oneof.getName())
                        .breachWithoutValue("required", "exactly one field is required in oneof"));
            }
        };
    }

    private void refuseUnstored(List<FieldDescriptor> fields) {
        for (FieldDescriptor field : fields) {
            if (unstored.contains(field.getFullName())) {
                throw new Unenforceable(
                        "its rule counts %s, which is REAL_TIME and never stored; take it out of the oneof"
                                .formatted(field.getName()));
            }
        }
    }
}
