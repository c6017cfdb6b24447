package io.revtree.internal.proto.json;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the name that a mistyped one was meant to be, for errors. */
public final class Misspelling {

    private static final int NAMES_SHOWN_MAX = 12;

    private Misspelling() {}

    /** Returns the error for a field that a type lacks, with the field that was probably meant, or else the first ones. */
    public static String noField(Descriptor type, String name) {
        return type.getFullName() + " has no field " + name + "; " + advice(name, type);
    }

    /** Returns the error of {@link #noField} without the name, which may be a secret. */
    static String noSuchField(Descriptor type, String name) {
        return type.getFullName() + " has no such field; " + advice(name, type);
    }

    private static String advice(String name, Descriptor type) {
        return advice(
                name, type.getFields().stream().map(FieldDescriptor::getName).toList());
    }

    /** Returns {@code did you mean NAME?} if one of the names is near, and otherwise {@code it has} with the first ones. */
    public static String advice(String text, List<String> names) {
        String near = nearest(text, names);
        if (near != null) {
            return "did you mean " + near + "?";
        }
        int more = names.size() - NAMES_SHOWN_MAX;
        if (more > 0) {
            return "it has " + String.join(", ", names.subList(0, NAMES_SHOWN_MAX)) + " and " + more + " more";
        }
        return "it has " + (names.isEmpty() ? "none" : String.join(", ", names));
    }

    /** Returns the name that differs least from a text, by at most a third of its letters; null if none is so near. */
    public static @Nullable String nearest(String text, Collection<String> names) {
        return names.stream()
                .filter(name -> Math.abs(name.length() - text.length()) <= slipsMax(name)
                        && slips(text, name) <= slipsMax(name))
                .min(Comparator.comparingInt(name -> slips(text, name)))
                .orElse(null);
    }

    private static int slipsMax(String name) {
        return Math.max(1, name.length() / 3);
    }

    /** Returns how many letters have to be inserted, deleted, replaced, or swapped with the next one. */
    private static int slips(String one, String other) {
        int[][] slips = new int[one.length() + 1][other.length() + 1];
        for (int i = 0; i <= one.length(); i++) {
            for (int j = 0; j <= other.length(); j++) {
                if (i == 0 || j == 0) {
                    slips[i][j] = i + j;
                    continue;
                }
                boolean same = one.charAt(i - 1) == other.charAt(j - 1);
                int least =
                        Math.min(slips[i - 1][j - 1] + (same ? 0 : 1), Math.min(slips[i - 1][j], slips[i][j - 1]) + 1);
                boolean swapped = i > 1
                        && j > 1
                        && one.charAt(i - 1) == other.charAt(j - 2)
                        && one.charAt(i - 2) == other.charAt(j - 1);
                slips[i][j] = swapped ? Math.min(least, slips[i - 2][j - 2] + 1) : least;
            }
        }
        return slips[one.length()][other.length()];
    }
}
