package io.revtree.service.text;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.Schema;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.service.EmptyLists;
import io.revtree.service.Page;
import io.revtree.service.json.InputJson;
import io.revtree.service.request.Advice;
import io.revtree.service.request.AdviceCode;
import io.revtree.service.request.WriteInput;
import io.revtree.service.value.SourceMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The collector of the advice that readers find in the files of one write. Thread-safe. */
public final class InputFindings {
    private static final int FIELDS_SHOWN_MAX = 10;

    private final Set<FieldDescriptor> altered = ConcurrentHashMap.newKeySet();
    private final Set<Advice> found = new LinkedHashSet<>();

    /** Returns a codec that reports here where it stores a value otherwise than its file has it. */
    public JsonCodec watching(JsonCodec codec) {
        return codec.noting(altered::add);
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
        List<String> names =
                altered.stream().map(FieldDescriptor::getFullName).sorted().toList();
        return names.isEmpty()
                ? Stream.empty()
                : Stream.of(
                        AdviceCode.ALTERS_VALUE.at(
                                names.get(0),
                                "values change their type or spelling, or are left out as null or empty, in "
                                        + String.join(", ", Page.first(names, FIELDS_SHOWN_MAX))
                                        + (names.size() > FIELDS_SHOWN_MAX ? " and others" : "")
                                        + "; revtree infer --extend shows the details, and widens the fields where that helps"));
    }
}
