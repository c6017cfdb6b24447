package io.revtree.it.release;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.AccessModifier;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiChangeStatus;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiParameter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Finds changes of an API that break programs written for an older one, whether they are recompiled or not. */
final class ApiComparison {

    private ApiComparison() {}

    /**
     * Compares two jars of {@link PublicApi}.
     *
     * @return a line for each break, which names the class
     */
    static List<String> breaks(byte[] older, byte[] newer) {
        List<String> breaks = new ArrayList<>();
        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.setAccessModifier(AccessModifier.PROTECTED);
        options.setIncludeSynthetic(true);
        options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
        JarClasses released = new JarClasses(older);
        for (JApiClass type : new JarArchiveComparator(options)
                .compare(new JApiCmpArchive(older, "older", "older"), new JApiCmpArchive(newer, "newer", "newer"))) {
            if (isNestedInHidden(type.getFullyQualifiedName(), released)) {
                continue;
            }
            if (type.getChangeStatus() == JApiChangeStatus.REMOVED) {
                breaks.add(type.getFullyQualifiedName() + ": REMOVED");
            } else {
                parts(type, released)
                        .forEach((name, part) -> part.getCompatibilityChanges().stream()
                                .filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
                                .forEach(change ->
                                        breaks.add(type.getFullyQualifiedName() + ": " + change.getType() + name)));
            }
        }
        breaks.addAll(ShapeComparison.breaks(released, new JarClasses(newer)));
        return breaks;
    }

    /** Returns whether a class is nested in one that programs cannot name, so that they cannot name it either. */
    private static boolean isNestedInHidden(String name, JarClasses released) {
        int end = name.lastIndexOf('$');
        return end > 0
                && (!released.isPublic(name.substring(0, end)) || isNestedInHidden(name.substring(0, end), released));
    }

    /** Returns the class and its parts, by the end of their line in the report. */
    private static Map<String, JApiCompatibility> parts(JApiClass type, JarClasses released) {
        Map<String, JApiCompatibility> parts = new LinkedHashMap<>();
        parts.put("", type);
        // Members of a hidden superclass or interface are compared as part of the class.
        if (released.isPublic(type.getSuperclass().getOldSuperclassName().orElse(""))) {
            parts.put(" by its superclass", type.getSuperclass());
        }
        type.getInterfaces().stream()
                .filter(each -> !released.hides(each.getFullyQualifiedName()))
                .forEach(each -> parts.put(" by " + each.getFullyQualifiedName(), each));
        type.getFields().forEach(each -> parts.put(" of " + each.getName(), each));
        type.getConstructors().forEach(each -> parts.put(" of " + signature(each), each));
        type.getMethods().forEach(each -> parts.put(" of " + signature(each), each));
        return parts;
    }

    private static String signature(JApiBehavior method) {
        return method.getName()
                + method.getParameters().stream()
                        .map(JApiParameter::getType)
                        .collect(Collectors.joining(", ", "(", ")"));
    }
}
