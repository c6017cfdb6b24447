package io.revtree.internal.proto.value;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.FieldPath;
import io.revtree.InvalidPathException;
import io.revtree.SecretException;
import io.revtree.internal.proto.key.KeyKind;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The elements of a repeated field or of a list in a Struct. */
final class ListElements extends Parts {

    private final FieldDescriptor list;
    private final List<?> items;
    private final Function<List<Object>, Object> wrap;

    /** The name of the field that identifies an element; null if the schema declares none. */
    private final @Nullable String mergeKey;

    private volatile @Nullable List<String> keys;

    /**
     * Creates the parts of a list.
     *
     * @param wrap returns the new whole value for changed elements
     */
    ListElements(NestedValue whole, FieldDescriptor list, List<?> items, Function<List<Object>, Object> wrap) {
        super(whole);
        this.list = list;
        this.items = items;
        this.wrap = wrap;
        this.mergeKey = whole.types.mergeKeys().of(list);
    }

    @Override
    List<NestedValue> find() {
        return IntStream.range(0, items.size()).mapToObj(this::element).toList();
    }

    private NestedValue element(int position) {
        return new NestedValue(this, position, list, items.get(position));
    }

    /** Returns the merge key of each element; null if the list has none, or it does not tell the elements apart. */
    @Nullable
    List<String> keys() {
        if (mergeKey == null) {
            return null;
        }
        List<String> found = keys;
        if (found == null) {
            FieldPath key = FieldPath.NODE.with(new FieldPath.Name(mergeKey));
            found = all().stream()
                    .map(element -> textOrDefault(element.at(key)))
                    .toList();
            found = new HashSet<>(found).size() == found.size() && !found.contains("") ? found : List.of();
            keys = found;
        }
        return found.size() == items.size() ? found : null;
    }

    /** Returns the text of a value; for an unset field without presence, that of its default. */
    private String textOrDefault(NestedValue value) {
        FieldDescriptor field = value.field();
        if (value.value() != null) {
            return value.text();
        }
        return field == null || field.hasPresence() || field.isRepeated()
                ? ""
                : whole.types.codec().element(field, field.getDefaultValue()).getAsString();
    }

    @Override
    NestedValue take(Deque<FieldPath.Step> steps) {
        FieldPath.Step step = steps.pop();
        if (step instanceof FieldPath.Match match) {
            return matching(match);
        }
        if (step instanceof FieldPath.Append) {
            return new NestedValue(this, items.size(), list, null);
        }
        if (!(step instanceof FieldPath.Index index)) {
            throw whole.refusal(
                    "is a list; name one element, as in " + whole.path().with(new FieldPath.Index(0))
                            + (items.isEmpty() || !(items.get(0) instanceof Message) ? "" : " or [name=web]"));
        }
        if (index.position() >= items.size()) {
            throw whole.refusal("has no element " + index.position() + "; "
                    + (items.isEmpty() ? "it is empty" : "the last one is " + (items.size() - 1)));
        }
        return element(index.position());
    }

    private NestedValue matching(FieldPath.Match match) {
        FieldPath field = FieldPath.parse(match.field());
        if (!whole.types.secretFields().isEmpty() && !match.field().equals(mergeKey)) {
            refusePlainSecret(field, match.value());
        }
        List<NestedValue> found = new ArrayList<>();
        InvalidPathException unknown = null;
        boolean isKnown = false;
        for (NestedValue element : all()) {
            try {
                if (hasText(element.at(field), match.value())) {
                    found.add(element);
                }
                isKnown = true;
            } catch (InvalidPathException e) {
                unknown = unknown == null ? e : unknown; // elements in an Any or a Struct need not have one type
            }
        }
        if (found.size() == 1) {
            return found.get(0);
        }
        if (!isKnown && unknown != null) {
            throw unknown;
        }
        String wanted = " with " + match.field() + "=" + match.value();
        throw whole.refusal(
                found.isEmpty()
                        ? "has no element" + wanted
                        : "has " + found.size() + " elements" + wanted + "; name one by its position, such as ["
                                + found.get(0).position() + "] or ["
                                + found.get(1).position() + "]");
    }

    private boolean hasText(NestedValue value, String wanted) {
        FieldDescriptor field = value.field();
        return textOrDefault(value).equals(field == null ? wanted : KeyKind.unsignedSpelling(field, wanted));
    }

    /** Refuses a selector with the plain value of a secret. It would match no sealed text, and that error repeats the value. */
    private void refusePlainSecret(FieldPath field, String wanted) {
        if (wanted.isEmpty() || ShortSecrets.isSealed(wanted)) {
            return;
        }
        NestedValue absent = new NestedValue(this, items.size(), list, null);
        if (isSecret(absent, field) || all().stream().anyMatch(element -> isSecret(element, field))) {
            InvalidPathException refusal = whole.refusal(
                    field + " is a secret, whose plain value selects no element; name the element by another"
                            + " field or by its position");
            refusal.initCause(new SecretException(null, field + " is a secret"));
            throw refusal;
        }
    }

    private static boolean isSecret(NestedValue element, FieldPath field) {
        try {
            return element.at(field).isSecretText();
        } catch (InvalidPathException e) {
            return false; // this element has no such field
        }
    }

    @Override
    FieldPath.Step step(Object key) {
        int position = (Integer) key;
        if (position == items.size()) {
            return new FieldPath.Append();
        }
        List<String> all = keys();
        return all == null || mergeKey == null
                ? new FieldPath.Index(position)
                : new FieldPath.Match(mergeKey, all.get(position));
    }

    @Override
    Object with(Object key, @Nullable Object part) {
        int position = (Integer) key;
        List<Object> changed = new ArrayList<>(items);
        if (part == null) {
            changed.remove(position);
        } else if (position == items.size()) {
            changed.add(part);
        } else {
            changed.set(position, part);
        }
        return wrap.apply(changed);
    }

    @Override
    String form() {
        return "list";
    }
}
