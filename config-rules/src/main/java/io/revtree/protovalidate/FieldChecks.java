package io.revtree.protovalidate;

import build.buf.validate.FieldRules;
import build.buf.validate.Ignore;
import build.buf.validate.Rule;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.spi.NodeRules.Breach;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Factory of the checks of one field. They decide as the library does whether the field is missing or exempt, and then
 * judge its value, or the number of its children. Methods return null if there is nothing to check.
 */
final class FieldChecks {

    private final Library library;
    private final FieldDescriptor field;
    private final FieldAnnotation annotation;
    private final boolean isExemptIfUnset;

    /** Creates the factory; {@code isAlternative} tells whether a {@code oneof} rule of the message names the field. */
    FieldChecks(Library library, FieldDescriptor field, FieldAnnotation annotation, boolean isAlternative) {
        this.library = library;
        this.field = field;
        this.annotation = annotation;
        FieldRules rules = annotation.rules();
        this.isExemptIfUnset = field.hasPresence()
                || annotation.skipsEmpty()
                || (rules.hasIgnore() ? rules.getIgnore() == Ignore.IGNORE_IF_ZERO_VALUE : isAlternative);
    }

    /** Returns the check of a field whose value is in the message. */
    @Nullable
    CompiledRule ofValue(SecretHolder.Scope secrets) {
        SecretHolder holder = secrets.holder(field);
        Judge rules = holder == null
                ? library.probe(field, annotation.rules())
                : SecretFieldRules.of(library, field, annotation, holder);
        if (rules == null) {
            return unlessExempt(List.of());
        }
        return unlessExempt(List.of((subject, out) -> {
            Object value = subject.message().getField(field);
            if (!annotation.skipsEmpty() || !isEmpty(value)) {
                List<Breach> breaches = rules.judge(value, placeIn(subject), subject.spareSteps());
                if (!breaches.isEmpty()) {
                    out.addAll(breaches);
                }
            }
        }));
    }

    private boolean isEmpty(Object value) {
        return value instanceof Message wrapper
                ? wrapper.getSerializedSize() == 0
                : value.equals(field.getDefaultValue());
    }

    /** Returns the check of a child field. */
    @Nullable
    CompiledRule ofChildren() {
        FieldRules rules = annotation.rules();
        // The rules must be sound for the whole message, too.
        library.probe(field, rules);
        refuseRulesOnContent();
        List<CompiledRule> checks = new ArrayList<>();
        for (Rule rule : FieldAnnotation.celRules(rules)) {
            CountingRule counting = CountingRule.ofField(rule, field, library);
            checks.add((subject, out) -> out.addAll(counting.judge(subject, placeIn(subject))));
        }
        if (rules.getRepeated().hasMinItems()) {
            checks.add(bound("min_items", "at least", rules.getRepeated().getMinItems(), -1));
        }
        if (rules.getRepeated().hasMaxItems()) {
            checks.add(bound("max_items", "no more than", rules.getRepeated().getMaxItems(), 1));
        }
        return unlessExempt(checks);
    }

    private void refuseRulesOnContent() {
        FieldRules rules = annotation.rules();
        FieldRules items = annotation.elementRules();
        String reading = null;
        if (!rules.hasRepeated() && rules.getTypeCase() != FieldRules.TypeCase.TYPE_NOT_SET) {
            reading = "its rules read";
        } else if (rules.getRepeated().getUnique()
                || !rules.getRepeated().getUnknownFields().asMap().isEmpty()) {
            reading = "unique and predefined rules read";
        } else if (annotation.ignoresEmptyElements()) {
            reading = "IGNORE_IF_ZERO_VALUE on its items reads";
        } else if (!annotation.ignoresContent()
                && items.toBuilder().clearRequired().clearIgnore().build().getSerializedSize() > 0) {
            reading = "the rules of its items read";
        }
        if (reading != null) {
            throw new Unenforceable(
                    "%s the children; use only required, min_items, max_items and size(this), or put the rule on %s"
                            .formatted(reading, field.getMessageType().getFullName()));
        }
    }

    /** Returns the check that the number of children is not on one side of a limit. */
    private CompiledRule bound(String rule, String words, long limit, int wrongSide) {
        String message = "must contain " + words + " " + Long.toUnsignedString(limit) + " item(s)";
        return (subject, out) -> {
            if (Integer.signum(Long.compareUnsigned(subject.count(field), limit)) == wrongSide) {
                out.add(placeIn(subject).breach("repeated." + rule, message));
            }
        };
    }

    private @Nullable CompiledRule unlessExempt(List<CompiledRule> checks) {
        boolean isRequired = annotation.rules().getRequired();
        if (!isRequired && checks.isEmpty()) {
            return null;
        }
        return (subject, out) -> {
            boolean isSet = subject.has(field);
            if (isRequired && !isSet) {
                out.add(placeIn(subject).breachWithoutValue("required", "value is required"));
            } else if (isSet || !isExemptIfUnset) {
                checks.forEach(check -> check.run(subject, out));
            }
        };
    }

    private LazyFieldPath placeIn(Subject subject) {
        return subject.place().field(field.getName());
    }
}
