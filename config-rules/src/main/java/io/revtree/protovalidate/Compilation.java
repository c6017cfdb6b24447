package io.revtree.protovalidate;

import build.buf.validate.MessageOneofRule;
import build.buf.validate.MessageRules;
import build.buf.validate.Rule;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.revtree.internal.fault.InvalidSchemaException;
import io.revtree.spi.NodeRules;
import io.revtree.spi.RuleCompiler;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The compilation of the rules of one schema. It visits the types that a tree can meet, and collects all problems
 * instead of stopping at the first one. Used once.
 */
final class Compilation {

    private final RuleCompiler.Source schema;
    private final BareTypes types;
    private final RuleAnnotations annotations;
    private final Library library;

    /** The types as nodes, and as plain messages. A type without child fields is the same in both. */
    private final Map<String, TypeRules> nodes = new HashMap<>();

    private final Map<String, TypeRules> plain = new HashMap<>();

    /** The types below a secret field. */
    private final Map<String, TypeRules> secret = new HashMap<>();

    private final List<TypeRules> visited = new ArrayList<>();
    private final Set<String> problems = new LinkedHashSet<>();

    Compilation(RuleCompiler.Source schema) {
        this.schema = schema;
        this.types = new BareTypes(schema.files());
        this.annotations = new RuleAnnotations(types);
        this.library = new Library(types, annotations, schema.unstoredFields());
    }

    Map<String, NodeRules> nodeRules() {
        node(Objects.requireNonNull(types.find(schema.root()), schema.root()));
        compileFrom(0);
        types.extensions().forEach(extension -> at(extension, () -> refuseRulesOn(extension)));
        if (!problems.isEmpty()) {
            throw new InvalidSchemaException(String.join("; ", problems));
        }
        if (secret.containsKey(BareTypes.ANY)) {
            compileContentOfSecretAny();
        }
        dropTypesWithoutRules();
        return Map.copyOf(nodes);
    }

    private void compileFrom(int first) {
        // The list grows while it is read.
        for (int i = first; i < visited.size(); i++) {
            compile(visited.get(i));
        }
    }

    /**
     * Compiles the types that only an Any brings below a secret field. That can be every type, so a rule that would
     * read secrets there refuses the value, and not the schema.
     */
    private void compileContentOfSecretAny() {
        int first = visited.size();
        contentOfAny().forEach(this::secret);
        for (TypeRules rules : List.copyOf(visited.subList(first, visited.size()))) {
            compile(rules);
            String reason = "cannot be checked in a secret Any: " + String.join("; ", problems);
            if (!problems.isEmpty()) {
                rules.checks.add((subject, out) -> out.add(subject.place().breachWithoutValue("any.secret", reason)));
            }
            problems.clear();
        }
    }

    private Stream<Descriptor> contentOfAny() {
        return types.all().stream().filter(held -> !held.getOptions().getMapEntry());
    }

    private TypeRules node(Descriptor type) {
        return nodes.computeIfAbsent(type.getFullName(), name -> {
            Set<FieldDescriptor> children = type.getFields().stream()
                    .filter(field -> schema.childFields().contains(field.getFullName()))
                    .collect(Collectors.toUnmodifiableSet());
            return children.isEmpty() ? plain(type) : visit(new TypeRules(type, children, scope(false)));
        });
    }

    private TypeRules plain(Descriptor type) {
        return plain.computeIfAbsent(type.getFullName(), name -> visit(new TypeRules(type, Set.of(), scope(false))));
    }

    private TypeRules secret(Descriptor type) {
        return secret.computeIfAbsent(type.getFullName(), name -> visit(new TypeRules(type, Set.of(), scope(true))));
    }

    private SecretHolder.Scope scope(boolean isBelowMark) {
        return new SecretHolder.Scope(schema.secretFields(), isBelowMark);
    }

    private TypeRules visit(TypeRules rules) {
        visited.add(rules);
        return rules;
    }

    private void compile(TypeRules rules) {
        Descriptor type = rules.type;
        if (type.getFullName().equals(BareTypes.ANY)) {
            contentOfAny().forEach(this::plain);
            return;
        }
        MessageChecks checks = new MessageChecks(library, rules, schema.unstoredFields());
        Set<String> alternatives = new HashSet<>();
        at(type, () -> {
            MessageRules declared = annotations.of(type);
            for (Rule rule : FieldAnnotation.celRules(declared.getCelList(), declared.getCelExpressionList())) {
                at(type, () -> rules.checks.add(checks.of(rule)));
            }
            for (MessageOneofRule rule : declared.getOneofList()) {
                alternatives.addAll(rule.getFieldsList());
                at(type, () -> rules.checks.add(checks.of(rule)));
            }
        });
        for (OneofDescriptor oneof : type.getOneofs()) {
            at(oneof, () -> {
                if (annotations.isRequired(oneof)) {
                    rules.checks.add(checks.ofRequired(oneof));
                }
            });
        }
        for (FieldDescriptor field : type.getFields()) {
            List<FieldAnnotation> declared = new ArrayList<>();
            at(field, () -> declared.addAll(annotations.of(field)));
            declared.forEach(each ->
                    at(field, () -> addCheck(rules, field, each, alternatives.contains(field.getName()))));
            addContent(rules, field, declared);
        }
    }

    private void addCheck(TypeRules rules, FieldDescriptor field, FieldAnnotation annotation, boolean isAlternative) {
        if (annotation.isIgnored()) {
            return;
        }
        FieldChecks checks = new FieldChecks(library, field, annotation, isAlternative);
        boolean isChild = rules.childFields.contains(field);
        CompiledRule check = isChild ? checks.ofChildren() : checks.ofValue(rules.secrets);
        if (check == null) {
            return;
        }
        if (schema.unstoredFields().contains(field.getFullName())) {
            throw new Unenforceable(
                    "it is REAL_TIME and never stored; remove its rules, or add ignore = IGNORE_ALWAYS");
        }
        rules.checks.add(check);
        if (isChild) {
            rules.counted.add(field);
        }
    }

    /** Leads to the rules of the messages that a field holds. */
    private void addContent(TypeRules rules, FieldDescriptor field, List<FieldAnnotation> declared) {
        Descriptor held = BareTypes.heldBy(field);
        if (held == null || schema.unstoredFields().contains(field.getFullName())) {
            return;
        }
        boolean isChild = rules.childFields.contains(field);
        if (declared.stream().anyMatch(FieldAnnotation::ignoresContent)) {
            if (isChild) {
                rules.ignored.add(field);
            }
        } else if (isChild) {
            node(held);
        } else {
            boolean skipsEmpty = declared.stream().anyMatch(FieldAnnotation::ignoresEmptyElements);
            TypeRules content = rules.secrets.inside(field).isBelowMark() ? secret(held) : plain(held);
            rules.descents.add(new TypeRules.Descent(field, content, skipsEmpty));
        }
    }

    private void refuseRulesOn(FieldDescriptor extension) {
        String extended = extension.getContainingType().getFullName();
        // Custom options extend protobuf's own messages, and often have rules for other tools.
        if (!extended.startsWith("google.protobuf.")
                && (plain.containsKey(extended) || secret.containsKey(extended) || nodes.containsKey(extended))
                && !annotations.of(extension).stream().allMatch(FieldAnnotation::isIgnored)) {
            throw new Unenforceable("an extension cannot have rules; remove them, or make it a field of " + extended);
        }
    }

    /** Cuts every way that leads to no rule, so that values without rules are not visited, nor Anys unpacked. */
    private void dropTypesWithoutRules() {
        Map<TypeRules, List<TypeRules>> holders = new HashMap<>();
        Deque<TypeRules> open = new ArrayDeque<>();
        for (TypeRules rules : visited) {
            rules.descents.forEach(descent -> holders.computeIfAbsent(descent.rules(), held -> new ArrayList<>())
                    .add(rules));
            if (!rules.checks.isEmpty()) {
                open.add(rules);
            }
        }
        for (Map<String, TypeRules> content : List.of(plain, secret)) {
            TypeRules any = content.get(BareTypes.ANY);
            if (any != null && !open.isEmpty()) {
                any.checks.add(TypeRules.ofAny(any.type, content));
                open.add(any);
            }
        }
        Set<TypeRules> withRules = new HashSet<>();
        while (!open.isEmpty()) {
            TypeRules rules = open.remove();
            if (withRules.add(rules)) {
                open.addAll(holders.getOrDefault(rules, List.of()));
            }
        }
        visited.forEach(rules -> rules.descents.removeIf(descent -> !withRules.contains(descent.rules())));
        plain.values().retainAll(withRules);
        secret.values().retainAll(withRules);
        nodes.values().removeIf(rules -> !withRules.contains(rules) && rules.ignored.isEmpty());
    }

    private void at(GenericDescriptor declaration, Runnable step) {
        try {
            step.run();
        } catch (Unenforceable e) {
            problems.add(declaration.getFullName() + ": " + e.getMessage());
        }
    }
}
