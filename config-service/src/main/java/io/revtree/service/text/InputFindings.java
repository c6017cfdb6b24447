package io.revtree.service.text;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.Schema;
import io.revtree.internal.proto.json.Alteration;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.service.EmptyLists;
import io.revtree.service.json.InputJson;
import io.revtree.service.request.Advice;
import io.revtree.service.request.AdviceCode;
import io.revtree.service.request.WriteInput;
import io.revtree.service.value.SourceMap;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The collector of the advice that readers find in the files of one write. Thread-safe. */
public final class InputFindings {
    private static final int FIELDS_SHOWN_MAX = 10;

    private record InFile(String file, Alteration alteration) {}

    /** The first alteration of each field, in the order of the files' names. */
    private final Map<FieldDescriptor, InFile> altered = new ConcurrentHashMap<>();

    private volatile boolean ignoresAlterations;
    private final Set<Advice> found = new LinkedHashSet<>();

    /** Returns a codec that reports here where it stores a value otherwise than a file has it. */
    public JsonCodec watching(JsonCodec codec, String file) {
        return ignoresAlterations
                ? codec
                : codec.noting(alteration -> altered.merge(
                        alteration.field(),
                        new InFile(file, alteration),
                        (first, next) -> first.file.compareTo(file) <= 0 ? first : next));
    }

    /** Makes {@link #watching} return its codec as it is. */
    public void ignoreAlterations() {
        ignoresAlterations = true;
    }

    public synchronized void add(Advice advice) {
        if (found.size() < InputJson.ADVICE_MAX - 1) {
            found.add(advice);
        }
    }

    /** Returns the findings with the empty lists of some texts, which are only read if the schema has inheritance. */
    public synchronized WriteInput ofFiles(Stream<SourceMap> texts, Schema schema) {
        return new WriteInput(
                true,
                EmptyLists.inTexts(texts, schema),
                Stream.concat(found.stream(), alteredValues()).toList());
    }

    private Stream<Advice> alteredValues() {
        List<InFile> all = altered.values().stream()
                .sorted(Comparator.comparing(InFile::file)
                        .thenComparing(each -> each.alteration.field().getFullName()))
                .toList();
        if (all.isEmpty()) {
            return Stream.empty();
        }
        String places = all.stream()
                .limit(FIELDS_SHOWN_MAX)
                .map(each -> "%s %s (%s:%s)"
                        .formatted(
                                each.alteration.name(),
                                each.alteration.effect(),
                                each.file,
                                each.alteration.position().line()))
                .collect(Collectors.joining(", "));
        return Stream.of(
                AdviceCode.ALTERS_VALUE.at(
                        all.get(0).alteration.field().getFullName(),
                        "the native form will differ from the files: " + places
                                + (all.size() > FIELDS_SHOWN_MAX
                                        ? ", and "
                                                + Text.count(all.size() - FIELDS_SHOWN_MAX, "more field", "more fields")
                                        : "")
                                + "; correct the files, or run revtree infer --extend, which changes the fields where that helps"));
    }
}
