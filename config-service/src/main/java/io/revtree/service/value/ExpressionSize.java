package io.revtree.service.value;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import java.util.ArrayDeque;
import java.util.Deque;

/** The size of a regular expression with its repetitions written out. RE2/J does that without a bound, so this is checked first. */
final class ExpressionSize {

    private static final String ESCAPE = "\\\\(?:x\\{\\w*}|x..|[0-7]{1,3}|.)";
    private static final String NAMED_CLASS = "\\\\[pP](?:\\{[^}]*}|.)|\\\\[dDsSwW]";
    private static final String MEMBER = "(?:" + ESCAPE + "|[^]])";
    private static final String RANGE_END = "(?:-" + MEMBER + ")?";
    private static final String CLASS =
            "\\[\\^?(?:]" + RANGE_END + ")?(?:\\[:\\^?\\w+:]|" + NAMED_CLASS + "|" + MEMBER + RANGE_END + ")*]";

    /** A repetition reaches over a "suffix" to the operand before it. */
    private static final Pattern TOKEN = Pattern.compile(
            String.join(
                    "|",
                    "\\{(?:\\d+,)?(?P<count>\\d+),?}",
                    "(?P<suffix>[*+?]|\\(\\?[a-zA-Z-]*\\)|\\\\Q\\\\E)",
                    "\\\\Q(?P<quoted>.*?)(?:\\\\E|$)",
                    CLASS,
                    NAMED_CLASS,
                    ESCAPE,
                    "."),
            Pattern.DOTALL);

    private ExpressionSize() {}

    /** Returns the number of operands and operators, each of which compiles to a few instructions at most. */
    static double of(String expression) {
        Deque<Double> beforeGroups = new ArrayDeque<>();
        double before = 0;
        double operand = 0;
        for (Matcher token = TOKEN.matcher(expression); token.find(); ) {
            if (token.group("count") != null) {
                operand = (operand + 1) * Math.max(1, Double.parseDouble(token.group("count")));
            } else if (token.group("suffix") != null) {
                operand++;
            } else if (token.group().equals("(")) {
                beforeGroups.push(before + operand);
                before = 0;
                operand = 0;
            } else if (token.group().equals(")") && !beforeGroups.isEmpty()) {
                operand += before + 1;
                before = beforeGroups.pop();
            } else {
                before += operand
                        + (token.group("quoted") == null
                                ? 0
                                : token.group("quoted").length());
                operand = 1;
            }
        }
        return before
                + operand
                + beforeGroups.stream().mapToDouble(size -> size).sum();
    }
}
