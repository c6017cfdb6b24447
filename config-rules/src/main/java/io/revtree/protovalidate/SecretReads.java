package io.revtree.protovalidate;

import build.buf.validate.Rule;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.CelCall;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.common.navigation.CelNavigableExpr;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The search for a read of a secret in an expression, whose verdict would differ once the secret is sealed. It follows
 * {@code this} through selections, indexes and loops. A value with secrets may only end in {@code has()}, in the size
 * of a list or a map, or in the keys of a map; every other use reads them.
 */
final class SecretReads {

    /** The name by which a loop's body reaches the judged value, also if the loop's variable hides it. */
    private static final String OUTER_THIS = ".this";

    private final Rule rule;

    /** The variables that have secrets. */
    private final Map<String, SecretHolder> variables;

    private SecretReads(Rule rule, Map<String, SecretHolder> variables) {
        this.rule = rule;
        this.variables = variables;
    }

    /**
     * Refuses a rule that reads a secret.
     *
     * @param self the value that the rule judges; null if it has no secrets
     */
    static void refuse(Rule rule, @Nullable SecretHolder self) {
        if (self != null) {
            new SecretReads(rule, Map.of("this", self, OUTER_THIS, self)).read(new Expression(rule).root());
        }
    }

    private void read(CelExpr node) {
        SecretHolder value = valueOf(node);
        if (value != null) {
            throw new Unenforceable(("rule %s reads %s, which %s; use only has() and the size of a list or a map,"
                            + " or put the rule on the secret field itself, or on its items")
                    .formatted(rule.getId(), value.name(), value.isText() ? "is secret" : "can hold secrets"));
        }
    }

    /** Returns the value of a part of the expression, or null if it has no secrets. */
    private @Nullable SecretHolder valueOf(CelExpr node) {
        if (node.getKind() == Kind.IDENT) {
            String name = node.ident().name();
            return variables.getOrDefault(name, variables.get(name.replace(".", "")));
        }
        if (node.getKind() == Kind.SELECT) {
            SecretHolder owner = valueOf(node.select().operand());
            return owner == null ? null : owner.select(node.select().field());
        }
        if (node.getKind() == Kind.CALL) {
            return resultOf(node.call());
        }
        CelNavigableExpr.fromExpr(node).children().forEach(child -> read(child.expr()));
        return null;
    }

    private @Nullable SecretHolder resultOf(CelCall call) {
        List<CelExpr> operands = new ArrayList<>(call.target().stream().toList());
        operands.addAll(call.args());
        String function = call.function();
        if (Expression.isLoop(call)) {
            return resultOfLoop(call);
        } else if (function.equals("_[_]")) {
            read(operands.get(1));
            SecretHolder container = valueOf(operands.get(0));
            return container == null ? null : container.element();
        } else if (function.equals("has") && operands.size() == 1) {
            valueOf(operands.get(0));
        } else if (function.equals("size") && operands.size() == 1) {
            readUnlessContainer(operands.get(0), true);
        } else if (function.equals("@in")) {
            read(operands.get(0));
            readUnlessContainer(operands.get(1), false);
        } else {
            operands.forEach(this::read);
        }
        return null;
    }

    private void readUnlessContainer(CelExpr node, boolean allowsList) {
        SecretHolder value = valueOf(node);
        if (value != null && !value.isMap() && !(allowsList && value.isList())) {
            read(node);
        }
    }

    /** Follows the variable of a loop, which is an element of a list or a key of a map. */
    private @Nullable SecretHolder resultOfLoop(CelCall loop) {
        SecretHolder range = valueOf(loop.target().orElseThrow());
        SecretHolder list = range == null || range.isMap() ? null : range;
        String variable = loop.args().get(0).ident().name();
        Map<String, SecretHolder> inner = new HashMap<>(variables);
        inner.remove(variable);
        if (list != null) {
            inner.put(variable, list.element());
        }
        loop.args().stream().skip(1).forEach(new SecretReads(rule, inner)::read);
        return loop.function().equals("filter") ? list : null;
    }
}
