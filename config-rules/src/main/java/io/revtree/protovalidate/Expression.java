package io.revtree.protovalidate;

import build.buf.validate.Rule;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelValidationException;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.CelCall;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.common.navigation.CelNavigableExpr;
import dev.cel.parser.CelParser;
import dev.cel.parser.CelParserFactory;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The syntax of a rule in CEL, to find what it reads and to replace parts of it. Macros stay calls, so that
 * {@code has(this.x)} is found as it is written. Not thread-safe.
 */
final class Expression {

    private static final CelParser PARSER =
            CelParserFactory.standardCelParserBuilder().build();

    /** The macros whose first argument declares a variable. */
    private static final Set<String> LOOPS = Set.of("all", "exists", "exists_one", "filter", "map");

    /**
     * One occurrence of {@code this}.
     *
     * @param self the name itself
     * @param field the field that is selected from it; null if it is used as a whole
     * @param function the name of the call that has the field, or else {@code this}, as its only operand; or empty
     * @param call that call; meaningless without a function
     */
    record Use(CelExpr self, @Nullable String field, String function, CelExpr call) {}

    /** The text that replaces the source from some position up to {@code end}. */
    private record Edit(int end, String text) {}

    private final String source;
    private final CelAbstractSyntaxTree syntax;

    /** The edits by their positions. They work on the text, because CEL's own printer does not escape strings. */
    private final TreeMap<Integer, Edit> edits = new TreeMap<>();

    /** Parses an expression, and refuses a malformed regular expression in it. */
    Expression(Rule rule) {
        source = rule.getExpression();
        try {
            syntax = PARSER.parse(source).getAst();
        } catch (CelValidationException e) {
            throw new Unenforceable(
                    "Failed to compile expression %s: %s; correct the rule".formatted(rule.getId(), Probe.oneLine(e)));
        }
        lastTexts("matches").forEach(Expression::checkPattern);
    }

    /** Refuses a malformed regular expression, which the library only notices when it meets a value. */
    static void checkPattern(String pattern) {
        try {
            Pattern.compile(pattern);
        } catch (PatternSyntaxException e) {
            throw new Unenforceable(e.getMessage() + "; write the pattern in the syntax of RE2");
        }
    }

    CelExpr root() {
        return syntax.getExpr();
    }

    boolean hasLoop() {
        return nodes(Kind.CALL).anyMatch(node -> isLoop(node.expr().call()));
    }

    /** Returns whether every result is written in the expression, as in {@code this < 1 ? 'too small' : ''}. */
    boolean returnsOnlyLiterals() {
        return isLiteral(root());
    }

    private static boolean isLiteral(CelExpr result) {
        if (result.getKind() == Kind.CALL && result.call().function().equals("_?_:_")) {
            return result.call().args().stream().skip(1).allMatch(Expression::isLiteral);
        }
        return result.getKind() == Kind.CONSTANT;
    }

    private Stream<CelNavigableExpr> nodes(Kind kind) {
        return CelNavigableExpr.fromExpr(syntax.getExpr()).allNodes().filter(node -> node.getKind() == kind);
    }

    /** Returns the literal texts that are the last argument of a function. */
    private Stream<String> lastTexts(String function) {
        return nodes(Kind.CALL)
                .map(node -> node.expr().call())
                .filter(call -> call.function().equals(function) && !call.args().isEmpty())
                .map(call -> call.args().get(call.args().size() - 1))
                .filter(last ->
                        last.getKind() == Kind.CONSTANT && last.constant().getKind() == CelConstant.Kind.STRING_VALUE)
                .map(last -> last.constant().stringValue());
    }

    /** Returns all occurrences of {@code this}, from left to right. */
    List<Use> uses() {
        return nodes(Kind.IDENT).filter(Expression::isThis).map(Expression::use).toList();
    }

    private static Use use(CelNavigableExpr self) {
        Optional<CelNavigableExpr> selection = self.parent().filter(parent -> parent.getKind() == Kind.SELECT);
        CelExpr around = selection.orElse(self).parent().orElse(self).expr();
        boolean isOnlyOperand = around.getKind() == Kind.CALL
                && around.call().args().size() + (around.call().target().isPresent() ? 1 : 0) == 1;
        return new Use(
                self.expr(),
                selection.map(node -> node.expr().select().field()).orElse(null),
                isOnlyOperand ? around.call().function() : "",
                around);
    }

    /** Returns whether a node is the value that the rule judges, and not a loop's variable of the same name. */
    private static boolean isThis(CelNavigableExpr node) {
        if (node.getKind() == Kind.IDENT && node.expr().ident().name().equals(".this")) {
            return true;
        }
        if (!isNamedThis(node.expr())) {
            return false;
        }
        for (CelNavigableExpr inner = node;
                inner.parent().isPresent();
                inner = inner.parent().get()) {
            CelExpr outer = inner.parent().get().expr();
            if (outer.getKind() == Kind.CALL && declaresThis(outer.call(), inner.id())) {
                return false;
            }
        }
        return true;
    }

    private static boolean declaresThis(CelCall call, long operand) {
        return isLoop(call)
                && call.target().orElseThrow().id() != operand
                && isNamedThis(call.args().get(0));
    }

    /** Returns whether a call is a loop over its target, with its first argument as the variable. */
    static boolean isLoop(CelCall call) {
        return LOOPS.contains(call.function())
                && call.target().isPresent()
                && !call.args().isEmpty()
                && call.args().get(0).getKind() == Kind.IDENT;
    }

    private static boolean isNamedThis(CelExpr node) {
        return node.getKind() == Kind.IDENT && node.ident().name().equals("this");
    }

    /**
     * Returns one of some fields that the expression reads, or null. Outside of chains such as {@code this.a.b}, as in
     * a loop, types are not known, and a field's name is enough.
     *
     * @param self the type of {@code this}; null if it is not a message
     */
    @Nullable
    FieldDescriptor firstRead(List<FieldDescriptor> fields, @Nullable Descriptor self) {
        Stream<FieldDescriptor> selected = nodes(Kind.SELECT).flatMap(node -> {
            Descriptor owner = typeOf(operandOf(node), self);
            return named(fields, node.expr().select().field())
                    .filter(field -> owner == null || field.getContainingType().equals(owner));
        });
        return Stream.concat(selected, lastTexts("getField").flatMap(name -> named(fields, name)))
                .findFirst()
                .orElse(null);
    }

    private static Stream<FieldDescriptor> named(List<FieldDescriptor> fields, String name) {
        return fields.stream().filter(field -> field.getName().equals(name));
    }

    private static CelNavigableExpr operandOf(CelNavigableExpr selection) {
        return selection.children().findFirst().orElseThrow();
    }

    private static @Nullable Descriptor typeOf(CelNavigableExpr node, @Nullable Descriptor self) {
        if (node.getKind() != Kind.SELECT) {
            return isThis(node) ? self : null;
        }
        Descriptor owner = typeOf(operandOf(node), self);
        FieldDescriptor field = owner == null
                ? null
                : owner.findFieldByName(node.expr().select().field());
        return field == null || field.isRepeated() ? null : BareTypes.heldBy(field);
    }

    /** Makes an occurrence of {@code this} select a field. */
    void select(Use use, String field) {
        int start = source.indexOf("this", positionOf(use.self));
        edits.put(start, new Edit(start + "this".length(), "this." + field));
    }

    /** Replaces the call of {@code size} around an occurrence of {@code this} by its operand. */
    void dropSize(Use use) {
        int name = source.lastIndexOf("size", positionOf(use.call));
        if (use.call.call().target().isPresent()) {
            edits.put(source.lastIndexOf('.', name), new Edit(source.indexOf(')', name) + 1, " "));
        } else {
            edits.put(name, new Edit(name + "size".length(), "int"));
        }
    }

    /** Returns the position of a name, or of the opening parenthesis of a call. */
    private int positionOf(CelExpr node) {
        return source.offsetByCodePoints(
                0, Objects.requireNonNull(syntax.getSource().getPositionsMap().get(node.id())));
    }

    /** Returns the expression with its edits. */
    String text() {
        StringBuilder text = new StringBuilder(source);
        edits.descendingMap().forEach((start, edit) -> text.replace(start, edit.end, edit.text));
        return text.toString();
    }
}
