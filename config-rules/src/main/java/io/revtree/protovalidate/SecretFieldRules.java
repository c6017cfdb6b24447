package io.revtree.protovalidate;

import static java.util.Objects.requireNonNull;

import build.buf.validate.FieldRules;
import build.buf.validate.Ignore;
import build.buf.validate.Rule;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.internal.proto.json.SealedText;
import io.revtree.spi.NodeRules.Breach;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The rules on one secret. A sealed text passes them, since they were checked when it was sealed. A breach has exactly
 * the secret's place as its value, and a message that is a constant of the schema. Thread-safe.
 */
final class SecretFieldRules {

    private final Probe probe;

    /** The texts that replace those of the library, by rule id. */
    private final Map<String, String> messages = new HashMap<>();

    private SecretFieldRules(Probe probe, List<Rule> expressions) {
        this.probe = probe;
        for (Rule rule : expressions) {
            if (!new Expression(rule).returnsOnlyLiterals()) {
                messages.put(
                        rule.getId(),
                        rule.getMessage().isEmpty() ? "must pass \"" + rule.getExpression() + "\"" : rule.getMessage());
            }
        }
        messages.put(Probe.ERROR, "a rule failed on the value; the error is not shown, as it can quote the secret");
    }

    /**
     * Returns the rules of a field that is secret or has secrets inside, or null if none of them judges its value.
     *
     * @throws Unenforceable if a rule reads secrets, and does not judge each by itself
     */
    static @Nullable Judge of(Library library, FieldDescriptor field, FieldAnnotation annotation, SecretHolder holder) {
        FieldRules rules = annotation.rules();
        Probe probe = library.probe(field, rules);
        if (probe == null) {
            return null;
        }
        if (holder.isText()) {
            SecretFieldRules secret = new SecretFieldRules(probe, library.expressionsIn(rules));
            return (value, place, spareSteps) -> isSealed(value) ? List.of() : secret.judge(value, place, spareSteps);
        }
        library.expressionsIn(rules).forEach(rule -> SecretReads.refuse(rule, holder));
        if (rules.getRepeated().getUnique()) {
            throw new Unenforceable("repeated.unique compares secrets, whose sealed texts always differ; remove it");
        }
        FieldRules items = annotation.elementRules();
        if (!field.isRepeated() || items.getIgnore() == Ignore.IGNORE_ALWAYS) {
            return probe;
        }
        if (holder.element().isText()) {
            return ofElements(library, field, rules, items);
        }
        library.expressionsIn(items).forEach(rule -> SecretReads.refuse(rule, holder.element()));
        return probe;
    }

    /** Returns the rules of a list or a map of secrets. Each is judged alone, as a failing rule hides all others. */
    private static Judge ofElements(Library library, FieldDescriptor field, FieldRules rules, FieldRules items) {
        FieldRules.Builder ofWhole = rules.toBuilder();
        FieldRules.Builder ofEach = FieldRules.newBuilder();
        if (field.isMapField()) {
            ofWhole.getMapBuilder().clearValues();
            ofEach.getMapBuilder().setValues(items);
        } else {
            ofWhole.getRepeatedBuilder().clearItems();
            ofEach.getRepeatedBuilder().setItems(items);
        }
        Probe whole = requireNonNull(library.probe(field, ofWhole.build()));
        SecretFieldRules each = new SecretFieldRules(
                requireNonNull(library.probe(field, ofEach.build())), library.expressionsIn(items));
        return (value, place, spareSteps) -> {
            List<Breach> breaches = new ArrayList<>(whole.judge(value, place, spareSteps));
            List<?> elements = (List<?>) value;
            for (int i = 0; i < elements.size(); i++) {
                Object element = elements.get(i);
                if (!isSealed(field.isMapField() ? ((Message) element).getField(BareTypes.valueOf(field)) : element)) {
                    breaches.addAll(each.judge(List.of(element), place.element(field, i, element), spareSteps));
                }
            }
            return breaches;
        };
    }

    private static boolean isSealed(Object value) {
        if (value instanceof Message wrapper) {
            return isSealed(wrapper.getField(wrapper.getDescriptorForType().findFieldByNumber(1)));
        }
        return value instanceof String text ? SealedText.isSealed(text) : SealedText.isSealed((ByteString) value);
    }

    private List<Breach> judge(Object value, LazyFieldPath place, AtomicLong spareSteps) {
        return probe.judge(value, place, spareSteps).stream()
                .map(breach -> place.breach(breach.rule(), messages.getOrDefault(breach.rule(), breach.message())))
                .toList();
    }
}
