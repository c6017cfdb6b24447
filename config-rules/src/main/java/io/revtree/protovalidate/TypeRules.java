package io.revtree.protovalidate;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.revtree.spi.NodeRules;
import io.revtree.spi.NodeRules.Breach;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntToLongFunction;

/**
 * The rules of one type of message, and the walk into its sub-messages. A type has one of these as a node, one as a
 * plain message, where its children are ordinary values, and one below a secret field. Thread-safe once
 * {@link Compilation} has completed it.
 */
final class TypeRules implements NodeRules {

    /** The most steps in a path. Protobuf bounds the depth of one message, but not that of Anys in each other. */
    private static final int DEPTH_MAX = 300;

    /** A field whose messages have rules of their own. */
    record Descent(FieldDescriptor field, TypeRules rules, boolean skipsEmptyElements) {}

    final Descriptor type;
    final Set<FieldDescriptor> childFields;
    final SecretHolder.Scope secrets;
    final List<CompiledRule> checks = new ArrayList<>();
    final List<Descent> descents = new ArrayList<>();

    /** The child fields that a rule reads. */
    final Set<FieldDescriptor> counted = new HashSet<>();

    /** The child fields below which rules are off. */
    final Set<FieldDescriptor> ignored = new HashSet<>();

    TypeRules(Descriptor type, Set<FieldDescriptor> childFields, SecretHolder.Scope secrets) {
        this.type = type;
        this.secrets = secrets;
        this.childFields = childFields;
    }

    @Override
    public List<Breach> check(byte[] own, IntToLongFunction children, AtomicLong spareSteps) {
        Message message;
        try {
            message = DynamicMessage.newBuilder(type).mergeFrom(own).buildPartial();
        } catch (InvalidProtocolBufferException e) {
            return List.of(LazyFieldPath.NODE.breachWithoutValue("encoding", malformed(e)));
        }
        List<Breach> out = new ArrayList<>();
        check(new Subject(message, LazyFieldPath.NODE, childFields, children, spareSteps), out);
        return out.size() < 2 ? out : out.stream().distinct().toList();
    }

    @Override
    public boolean counts(int childField) {
        return counted.contains(type.findFieldByNumber(childField));
    }

    @Override
    public boolean ignoresBelow(int childField) {
        return ignored.contains(type.findFieldByNumber(childField));
    }

    /** Returns the check of an Any, which applies the rules of the content's type, if that is among some types. */
    static CompiledRule ofAny(Descriptor any, Map<String, TypeRules> byName) {
        FieldDescriptor urlField = any.findFieldByName("type_url");
        FieldDescriptor contentField = any.findFieldByName("value");
        return (subject, out) -> {
            String url = (String) subject.message().getField(urlField);
            TypeRules rules = byName.get(url.substring(url.lastIndexOf('/') + 1));
            if (rules == null) {
                return;
            }
            // A path names the fields of the content directly, but those of an Any in an Any below "value".
            LazyFieldPath place = rules.type.equals(any) ? subject.place().field("value") : subject.place();
            try {
                ByteString content = (ByteString) subject.message().getField(contentField);
                rules.check(
                        subject.inner(
                                DynamicMessage.newBuilder(rules.type)
                                        .mergeFrom(content)
                                        .buildPartial(),
                                place),
                        out);
            } catch (InvalidProtocolBufferException e) {
                out.add(subject.place().breach("any.content", rules.malformed(e)));
            }
        };
    }

    private String malformed(InvalidProtocolBufferException error) {
        return "must be an encoded " + type.getFullName() + ": " + error.getMessage();
    }

    private void check(Subject subject, List<Breach> out) {
        if (subject.place().depth() > DEPTH_MAX) {
            out.add(subject.place().breach("depth", "must be at most " + DEPTH_MAX + " levels deep to be checked"));
            return;
        }
        for (CompiledRule check : checks) {
            check.run(subject, out);
        }
        for (Descent descent : descents) {
            if (subject.has(descent.field)) {
                descend(
                        subject,
                        descent,
                        subject.message().getField(descent.field),
                        subject.place().field(descent.field.getName()),
                        out);
            }
        }
    }

    private static void descend(Subject subject, Descent descent, Object value, LazyFieldPath place, List<Breach> out) {
        if (!(value instanceof List<?> elements)) {
            descent.rules.check(subject.inner((Message) value, place), out);
            return;
        }
        for (int i = 0; i < elements.size(); i++) {
            Message element = (Message) elements.get(i);
            LazyFieldPath there = place.element(descent.field, i, element);
            if (descent.field.isMapField()) {
                element = (Message) element.getField(BareTypes.valueOf(descent.field));
            }
            if (!descent.skipsEmptyElements || element.getSerializedSize() > 0) {
                descent.rules.check(subject.inner(element, there), out);
            }
        }
    }
}
