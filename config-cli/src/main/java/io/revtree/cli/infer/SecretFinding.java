package io.revtree.cli.infer;

import io.revtree.service.shape.DataPlace;
import io.revtree.service.shape.DataShape;
import io.revtree.service.shape.Evidence;
import io.revtree.service.shape.ValueTrait;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** The line that lets the user check a secret mark: its place, its evidence, and how much of the input it seals. */
final class SecretFinding {
    private static final int EVIDENCE_MAX = 3;
    private static final String GIVEN = "given by --secret";

    private SecretFinding() {}

    /** Returns the line for a new field with some values. It begins with the place, as the options spell it. */
    static String of(DataShape field, DataPlace place, GuessOptions guesses) {
        return line(field, place, guesses) + (guesses.namesSecret(place) ? "" : narrowing(field));
    }

    /** Returns the line for a stored field, to which the input brings some values. */
    static String ofStored(DataShape field, DataPlace place, GuessOptions guesses) {
        return line(field, place, guesses) + ", and all stored values of the field";
    }

    private static String line(DataShape field, DataPlace place, GuessOptions guesses) {
        long values = field.filledWithin();
        String extent =
                values == 0 ? "no value yet" : count(values, "value") + " in " + count(field.filesWithin(), "file");
        return place.path() + ": " + (guesses.namesSecret(place) ? GIVEN : reason(field)) + "; seals " + extent;
    }

    private static String reason(DataShape field) {
        String literal = evidence(field, ValueTrait.SECRET);
        String blank = evidence(field, ValueTrait.BLANK_SECRET);
        if (!literal.isEmpty()) {
            return literal;
        }
        if (!blank.isEmpty()) {
            return "no value, only the name " + blank;
        }
        return field.hasWithin(ValueTrait.SECRET) ? GIVEN : "a stored field within it is secret";
    }

    /** Lists the first value of each place within a field, so that one wrong guess does not hide a right one. */
    private static String evidence(DataShape field, ValueTrait reason) {
        List<Evidence> all = field.within()
                .flatMap(shape -> shape.evidence(reason).stream())
                .distinct()
                .toList();
        return all.stream()
                        .limit(EVIDENCE_MAX)
                        .map(each -> each.name() + " in " + each.where())
                        .collect(Collectors.joining(" and "))
                + (all.size() > EVIDENCE_MAX ? " and " + count(all.size() - EVIDENCE_MAX, "more place") : "");
    }

    /** Returns the way to seal less, if the field has objects with other values than the secrets. */
    private static String narrowing(DataShape field) {
        boolean sealsOthers = field.within()
                .anyMatch(shape -> shape.entries() != null
                        || (shape.isScalar() && !shape.has(ValueTrait.SECRET) && shape.filledWithin() > 0));
        if (!sealsOthers) {
            return "";
        }
        DataShape objects = field.items().findFirst().orElse(field);
        Optional<String> cause = field.evidence(ValueTrait.NULL)
                .or(() -> objects.evidence(ValueTrait.NULL))
                .map(each -> "null in " + each.where())
                .or(() -> field.evidence(ValueTrait.EMPTY).map(each -> "empty value in " + each.where()));
        // Only a message has a mark for each of its members.
        boolean canBeMessage =
                field.kinds().size() == 1 && objects.isOnly(ValueTrait.OBJECT) && objects.entries() == null;
        return cause.filter(_ -> canBeMessage)
                .map(text -> "; to seal less, remove the " + text)
                .orElse("; the field is sealed as a whole, or with --no-secret not at all");
    }

    private static String count(long number, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", number, noun, number == 1 ? "" : "s");
    }
}
