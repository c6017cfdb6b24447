package io.revtree.protovalidate;

import build.buf.protovalidate.Validator;
import build.buf.protovalidate.exceptions.CompilationException;
import build.buf.protovalidate.exceptions.ValidationException;
import build.buf.validate.FieldPathElement;
import build.buf.validate.FieldRules;
import build.buf.validate.Rule;
import build.buf.validate.ValidateProto;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.revtree.spi.NodeRules.Breach;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The library's verdict on one value. A probe is a message type with one field, which has the type of the value and
 * carries the rules. It is built at its first use, as a node meets few of the fields of a large schema. Thread-safe.
 */
final class Probe implements Judge {

    /** Id of the breach for a rule that fails while it is evaluated. */
    static final String ERROR = "cel.error";

    private static final String PACKAGE = "revtree.probe";

    private record Built(FieldDescriptor field, Validator validator) {}

    private final Supplier<FieldDescriptor> field;
    private final Supplier<Validator> validator;
    private final List<StepLimit> limits;
    private volatile @Nullable Built built;

    private Probe(Supplier<FieldDescriptor> field, Supplier<Validator> validator, List<StepLimit> limits) {
        this.field = field;
        this.validator = validator;
        this.limits = limits;
    }

    /** Returns a probe for the values of a field. It judges whatever value it is given, also an empty one. */
    static Probe of(FieldDescriptor like, FieldRules rules, Supplier<Validator> validator, List<StepLimit> limits) {
        return new Probe(() -> carrier(like, rules), validator, limits);
    }

    /** Returns a probe for messages of a type, with one expression. */
    static Probe of(Descriptor type, Rule rule, Supplier<Validator> validator, List<StepLimit> limits) {
        FieldRules rules = FieldRules.newBuilder().addCel(rule).build();
        return new Probe(() -> carrier(messageField(type), rules, List.of(type.getFile())), validator, limits);
    }

    private static FieldDescriptor carrier(FieldDescriptor like, FieldRules rules) {
        FieldDescriptorProto.Builder field =
                FieldDescriptorProto.newBuilder().setType(like.getType().toProto());
        List<FileDescriptor> imports = List.of();
        if (like.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
            field = messageField(like.getMessageType());
            imports = List.of(like.getMessageType().getFile());
        } else if (like.getJavaType() == FieldDescriptor.JavaType.ENUM) {
            field.setTypeName("." + like.getEnumType().getFullName());
            imports = List.of(like.getEnumType().getFile());
        }
        if (like.isRepeated()) {
            field.setLabel(FieldDescriptorProto.Label.LABEL_REPEATED);
        }
        return carrier(field, rules, imports);
    }

    private static FieldDescriptor carrier(
            FieldDescriptorProto.Builder field, FieldRules rules, List<FileDescriptor> imports) {
        field.setName("value").setNumber(1).getOptionsBuilder().setExtension(ValidateProto.field, rules);
        return declare(DescriptorProto.newBuilder().setName("Probe").addField(field), imports)
                .findFieldByNumber(1);
    }

    static FieldDescriptorProto.Builder messageField(Descriptor type) {
        return FieldDescriptorProto.newBuilder()
                .setType(FieldDescriptorProto.Type.TYPE_MESSAGE)
                .setTypeName("." + type.getFullName());
    }

    /** Returns a new type in a file of its own. The file is proto2, where an empty value counts as set. */
    static Descriptor declare(DescriptorProto.Builder type, List<FileDescriptor> imports) {
        FileDescriptorProto.Builder file = FileDescriptorProto.newBuilder()
                .setName("revtree/probe/" + type.getName() + ".proto")
                .setPackage(PACKAGE)
                .addMessageType(type);
        imports.forEach(imported -> file.addDependency(imported.getName()));
        return BareTypes.link(file.build(), imports).getMessageTypes().get(0);
    }

    /**
     * Compiles the rules at once.
     *
     * @throws Unenforceable if the library refuses them
     */
    Probe compiled() {
        Built ready = built();
        try {
            ready.validator.validate(DynamicMessage.getDefaultInstance(ready.field.getContainingType()));
        } catch (CompilationException | RuntimeException e) {
            throw new Unenforceable(oneLine(e) + "; correct the rule");
        } catch (ValidationException e) {
            // The rules of a list are evaluated for the empty one, which says nothing about other lists.
            return this;
        }
        return this;
    }

    private Built built() {
        Built ready = built;
        if (ready == null) {
            ready = new Built(field.get(), validator.get());
            built = ready;
        }
        return ready;
    }

    /** Returns the rules that a value breaks. A rule that cannot be evaluated is broken. */
    @Override
    public List<Breach> judge(Object value, LazyFieldPath place, AtomicLong spareSteps) {
        for (StepLimit limit : limits) {
            Breach tooCostly = limit.take(value, place, spareSteps);
            if (tooCostly != null) {
                return List.of(tooCostly);
            }
        }
        Built ready = built();
        Message probe = DynamicMessage.newBuilder(ready.field.getContainingType())
                .setField(ready.field, value)
                .buildPartial();
        List<build.buf.protovalidate.Violation> violations;
        try {
            violations = ready.validator.validate(probe).getViolations();
        } catch (ValidationException | RuntimeException e) {
            return List.of(place.breach(ERROR, oneLine(e)));
        }
        if (violations.isEmpty()) {
            return List.of();
        }
        Stream<Breach> breaches = violations.stream().map(violation -> breach(violation.toProto(), place));
        // The library visits the entries of a map in a random order.
        return ready.field.isMapField()
                ? breaches.sorted(Comparator.comparing(breach -> breach.field().toString()))
                        .toList()
                : breaches.toList();
    }

    private static Breach breach(build.buf.validate.Violation violation, LazyFieldPath value) {
        FieldPathElement field = violation.getField().getElementsCount() == 0
                ? FieldPathElement.getDefaultInstance()
                : violation.getField().getElements(0);
        LazyFieldPath place = switch (field.getSubscriptCase()) {
            case INDEX -> value.index((int) field.getIndex());
            case BOOL_KEY -> value.key(Boolean.toString(field.getBoolKey()));
            case INT_KEY -> value.key(Long.toString(field.getIntKey()));
            case UINT_KEY ->
                value.key(LazyFieldPath.keyText(FieldDescriptor.Type.valueOf(field.getKeyType()), field.getUintKey()));
            case STRING_KEY -> value.key(field.getStringKey());
            case SUBSCRIPT_NOT_SET -> value;
        };
        return violation.getForKey()
                ? place.breachWithoutValue(violation.getRuleId(), violation.getMessage())
                : place.breach(violation.getRuleId(), violation.getMessage());
    }

    /** Returns an error of CEL without its picture of the source and without names of classes. */
    static String oneLine(Exception error) {
        return Objects.requireNonNullElse(error.getMessage(), error.toString())
                .lines()
                .filter(line -> !line.startsWith(" |"))
                .collect(Collectors.joining(" "))
                .replaceAll("dev\\.cel\\.[\\w.]+Exception: |evaluation error( at <input>:\\d+)?: |ERROR: <input>:", "");
    }
}
