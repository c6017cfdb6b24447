package io.revtree.protovalidate;

import build.buf.protovalidate.Config;
import build.buf.protovalidate.Validator;
import build.buf.protovalidate.ValidatorFactory;
import build.buf.validate.FieldRules;
import build.buf.validate.Ignore;
import build.buf.validate.Rule;
import build.buf.validate.ValidateProto;
import com.google.common.base.Suppliers;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.ExtensionRegistry;
import com.google.protobuf.Message;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Protovalidate, set up for one schema: the source of {@link Probe}s whose rules are known to be enforceable. Standard
 * rules are verified here and compiled when they first meet a value, which keeps the start short; expressions are
 * compiled at once. Methods throw {@link Unenforceable}.
 */
final class Library {

    private static final String WELL_KNOWN = "google.protobuf.";

    private static final Map<String, String> RULES_OF_WELL_KNOWN = Map.ofEntries(
            Map.entry("Any", "any"),
            Map.entry("BoolValue", "bool"),
            Map.entry("BytesValue", "bytes"),
            Map.entry("DoubleValue", "double"),
            Map.entry("Duration", "duration"),
            Map.entry("FieldMask", "field_mask"),
            Map.entry("FloatValue", "float"),
            Map.entry("Int32Value", "int32"),
            Map.entry("Int64Value", "int64"),
            Map.entry("StringValue", "string"),
            Map.entry("Timestamp", "timestamp"),
            Map.entry("UInt32Value", "uint32"),
            Map.entry("UInt64Value", "uint64"));

    private final BareTypes types;
    private final RuleAnnotations annotations;
    private final Set<String> unstored;
    private final ExtensionRegistry predefined = ExtensionRegistry.newInstance();
    private final Supplier<Validator> shared = Suppliers.memoize(this::newValidator);

    Library(BareTypes types, RuleAnnotations annotations, Set<String> unstored) {
        this.types = types;
        this.annotations = annotations;
        this.unstored = unstored;
        for (FieldDescriptor extension : types.extensions()) {
            if (!extension.getContainingType().getFile().equals(ValidateProto.getDescriptor())) {
                continue;
            }
            if (extension.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                predefined.add(extension, DynamicMessage.getDefaultInstance(extension.getMessageType()));
            } else {
                predefined.add(extension);
            }
        }
    }

    private Validator newValidator() {
        return ValidatorFactory.newBuilder()
                .withConfig(Config.newBuilder().setExtensionRegistry(predefined).build())
                .build();
    }

    /** Returns the probe for an expression on a message. */
    Probe probe(Descriptor type, Rule rule) {
        verify(rule, type, type);
        return probeOfVerified(type, rule);
    }

    /** Returns the probe for an expression that was derived from a verified one. */
    Probe probeOfVerified(Descriptor type, Rule rule) {
        return Probe.of(type, rule, shared, limits(List.of(rule), List::of)).compiled();
    }

    /** Returns the probe for the rules of a field, or null if none of them judges its value. */
    @Nullable
    Probe probe(FieldDescriptor field, FieldRules all) {
        FieldRules rules = all.toBuilder().clearRequired().clearIgnore().build();
        if (rules.equals(FieldRules.getDefaultInstance())) {
            return null;
        }
        if (!verify(field, rules, false)) {
            return Probe.of(field, rules, shared, List.of());
        }
        // A validator compiles a predefined rule once, for the type of the first field that it meets with it.
        return Probe.of(field, rules, this::newValidator, limits(rules)).compiled();
    }

    /** Returns the bounds on the expressions for a field and for its elements. */
    private List<StepLimit> limits(FieldRules rules) {
        List<StepLimit> limits = new ArrayList<>(limits(rules, List::of));
        limits.addAll(limits(rules.getRepeated().getItems(), list -> (List<?>) list));
        limits.addAll(limits(rules.getMap().getKeys(), map -> ofEntries(map, "key")));
        limits.addAll(limits(rules.getMap().getValues(), map -> ofEntries(map, "value")));
        return limits;
    }

    private List<StepLimit> limits(FieldRules rules, Function<Object, List<?>> subjects) {
        return rules.getIgnore() == Ignore.IGNORE_ALWAYS ? List.of() : limits(expressionsIn(rules), subjects);
    }

    private List<StepLimit> limits(List<Rule> rules, Function<Object, List<?>> subjects) {
        List<StepLimit> limits = new ArrayList<>();
        for (Rule rule : rules) {
            Expression expression = new Expression(rule);
            if (expression.hasLoop()) {
                String name = rule.getId().isEmpty() ? rule.getExpression() : rule.getId();
                limits.add(new StepLimit(name, expression.root(), subjects, types));
            }
        }
        return limits;
    }

    private static List<?> ofEntries(Object map, String field) {
        return ((List<?>) map)
                .stream()
                        .map(Message.class::cast)
                        .map(entry ->
                                entry.getField(entry.getDescriptorForType().findFieldByName(field)))
                        .toList();
    }

    /** Verifies the rules of a field or of its elements, and returns whether only compiling them can tell the rest. */
    private boolean verify(FieldDescriptor field, FieldRules rules, boolean isElement) {
        if (rules.getIgnore() == Ignore.IGNORE_ALWAYS) {
            return false;
        }
        RuleAnnotations.refuseUnknown(rules);
        FieldDescriptor kind = kindOf(rules);
        if (kind != null) {
            verifyKind(field, kind.getName(), isElement);
        }
        List<Rule> expressions = expressionsIn(rules);
        Descriptor held = BareTypes.heldBy(field);
        expressions.forEach(rule -> verify(rule, field.isRepeated() && !isElement ? null : held, held));
        boolean mustCompile = !expressions.isEmpty();
        if (rules.getString().hasPattern() || rules.getBytes().hasPattern()) {
            Expression.checkPattern(
                    rules.hasString()
                            ? rules.getString().getPattern()
                            : rules.getBytes().getPattern());
        } else if (rules.hasRepeated()) {
            mustCompile |= verify(field, rules.getRepeated().getItems(), true);
            mustCompile |= held != null && rules.getRepeated().getUnique();
        } else if (rules.hasMap()) {
            mustCompile |= verify(
                    field.getMessageType().findFieldByNumber(1), rules.getMap().getKeys(), true);
            mustCompile |= verify(BareTypes.valueOf(field), rules.getMap().getValues(), true);
        }
        return mustCompile;
    }

    private static @Nullable FieldDescriptor kindOf(FieldRules rules) {
        return rules.getOneofFieldDescriptor(
                FieldRules.getDescriptor().getOneofs().get(0));
    }

    /** Returns the expressions among some rules, also the predefined ones, but not those of elements. */
    List<Rule> expressionsIn(FieldRules rules) {
        List<Rule> expressions = FieldAnnotation.celRules(rules);
        FieldDescriptor kind = kindOf(rules);
        if (kind != null) {
            expressions.addAll(predefinedIn((Message) rules.getField(kind)));
        }
        return expressions;
    }

    static void verifyKind(FieldDescriptor field, String kind, boolean isElement) {
        String expected;
        if (field.isRepeated() && !isElement) {
            expected = field.isMapField() ? "map" : "repeated";
        } else if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
            String type = field.getMessageType().getFullName();
            expected =
                    type.startsWith(WELL_KNOWN) ? RULES_OF_WELL_KNOWN.get(type.substring(WELL_KNOWN.length())) : null;
        } else {
            expected = field.getType().name().toLowerCase(Locale.ROOT);
        }
        if (!kind.equals(expected)) {
            throw new Unenforceable("rules for %s do not fit %s; %s"
                    .formatted(
                            kind,
                            isElement ? "its elements" : "it",
                            expected == null ? "a message only takes required and cel" : "use those for " + expected));
        }
    }

    /** Returns the expressions of the predefined rules among the rules for one type. */
    private List<Rule> predefinedIn(Message rules) {
        List<Rule> expressions = new ArrayList<>();
        Descriptor type = rules.getDescriptorForType();
        for (int number : rules.getUnknownFields().asMap().keySet()) {
            if (!type.isExtensionNumber(number)) {
                RuleAnnotations.refuseUnknown(rules);
            }
            ExtensionRegistry.ExtensionInfo declared = predefined.findImmutableExtensionByNumber(type, number);
            if (declared == null) {
                throw new Unenforceable("the schema does not declare the predefined rule %s of %s; import its file"
                        .formatted(number, type.getFullName()));
            }
            List<Rule> own = annotations.ofPredefined(declared.descriptor);
            if (own.isEmpty()) {
                throw new Unenforceable("the rule %s has no expression; give it (buf.validate.predefined).cel"
                        .formatted(declared.descriptor.getFullName()));
            }
            expressions.addAll(own);
        }
        return expressions;
    }

    /** Verifies an expression whose {@code this} is of type {@code self}, or holds messages of type {@code held}. */
    private void verify(Rule rule, @Nullable Descriptor self, @Nullable Descriptor held) {
        RuleAnnotations.refuseUnknown(rule);
        FieldDescriptor read = new Expression(rule).firstRead(unstoredBelow(held), self);
        if (read != null) {
            throw new Unenforceable("rule %s reads %s, which is REAL_TIME and never stored; remove it from the rule"
                    .formatted(rule.getId(), read.getFullName()));
        }
    }

    private List<FieldDescriptor> unstoredBelow(@Nullable Descriptor top) {
        List<FieldDescriptor> found = new ArrayList<>();
        if (top == null || unstored.isEmpty()) {
            return found;
        }
        Set<Descriptor> seen = new HashSet<>(Set.of(top));
        Deque<Descriptor> open = new ArrayDeque<>(seen);
        while (!open.isEmpty()) {
            for (FieldDescriptor field : open.remove().getFields()) {
                Descriptor held = BareTypes.heldBy(field);
                if (unstored.contains(field.getFullName())) {
                    found.add(field);
                } else if (held != null && seen.add(held)) {
                    open.add(held);
                }
            }
        }
        return found;
    }
}
