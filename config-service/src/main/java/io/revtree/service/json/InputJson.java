package io.revtree.service.json;

import io.revtree.internal.proto.json.JsonPart;
import io.revtree.service.EmptyLists;
import io.revtree.service.request.Advice;
import io.revtree.service.request.AdviceCode;
import io.revtree.service.request.WriteInput;
import java.util.stream.Stream;

/** Reader of the member {@code input} of a request, by which a client tells about the files of a write. */
public final class InputJson {

    /** The greatest number of findings in one request. */
    public static final int ADVICE_MAX = 50;

    /** A proposal stores the findings, so longer texts are cut. */
    private static final int TEXT_CHARS_MAX = 500;

    private InputJson() {}

    /** Returns the input that the body of a request describes. */
    public static WriteInput read(JsonPart body) {
        JsonPart input = body.member("input");
        if (input == null) {
            return WriteInput.NONE;
        }
        JsonPart fromFiles = input.member("from_files");
        return new WriteInput(
                fromFiles != null && fromFiles.scalar().equals("true"),
                items(input, "empty_lists")
                        .limit(EmptyLists.PLACES_MAX)
                        .map(list -> new WriteInput.EmptyList(
                                list.required("path").text(),
                                list.required("field").text()))
                        .toList(),
                items(input, "advice").limit(ADVICE_MAX).map(InputJson::finding).toList());
    }

    private static Stream<JsonPart> items(JsonPart input, String name) {
        JsonPart list = input.member(name);
        return list == null ? Stream.empty() : list.items().stream();
    }

    /** Other codes are refused, since an approver takes those for the server's own findings. */
    private static Advice finding(JsonPart json) {
        Advice advice = new Advice(json.required("code").text(), text(json, "place"), text(json, "text"), null);
        if (!advice.isAnyOf(AdviceCode.OF_READERS)) {
            throw json.refusal("the code is none of " + String.join(", ", AdviceCode.names(AdviceCode.OF_READERS)));
        }
        return advice;
    }

    private static String text(JsonPart json, String name) {
        String text = json.required(name).text();
        return text.codePointCount(0, text.length()) <= TEXT_CHARS_MAX
                ? text
                : text.substring(0, text.offsetByCodePoints(0, TEXT_CHARS_MAX)) + "…";
    }
}
