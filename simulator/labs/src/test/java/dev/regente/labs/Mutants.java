package dev.regente.labs;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/**
 * Changes a solution mechanically, in one place at a time: removes a statement or an operand, fixes a condition, replaces
 * an operator, a literal, a node or a duration, and scales a timer. It leaves out methods that the starter gives, and those
 * that save and restore the state.
 */
final class Mutants extends TreeScanner<Void, Void> {
    private static final Set<String> STATE = Set.of("save", "restore", "saveMore", "restoreMore", "fields", "times");

    private static final Map<Tree.Kind, List<String>> OPERATORS = Map.of(
            Tree.Kind.LESS_THAN, List.of("<=", ">="),
            Tree.Kind.LESS_THAN_EQUAL, List.of("<", ">"),
            Tree.Kind.GREATER_THAN, List.of(">=", "<="),
            Tree.Kind.GREATER_THAN_EQUAL, List.of(">", "<"),
            Tree.Kind.EQUAL_TO, List.of("!="),
            Tree.Kind.NOT_EQUAL_TO, List.of("=="),
            Tree.Kind.PLUS, List.of("-"),
            Tree.Kind.MINUS, List.of("+"),
            Tree.Kind.MULTIPLY, List.of("/"),
            Tree.Kind.DIVIDE, List.of("*"));

    private static final Map<String, String> REPLACED = Map.of(
            "setting.timeoutNanos", "setting.heartbeatNanos",
            "setting.heartbeatNanos", "setting.timeoutNanos",
            "Math.min", "Math.max",
            "Math.max", "Math.min",
            "host.now", "Long.valueOf(0).longValue");

    /** @param name the method and the change, which is unique in its lab */
    record Mutant(String name, String source) {}

    private final String source;
    private final String starter;
    private final CompilationUnitTree unit;
    private final SourcePositions positions;
    private final List<Mutant> mutants = new ArrayList<>();
    private final Map<String, Integer> names = new TreeMap<>();
    private String method;

    private Mutants(String source, String starter) throws IOException {
        this.source = source;
        this.starter = starter;
        JavacTask task = (JavacTask)
                ToolProvider.getSystemJavaCompiler().getTask(null, null, null, null, null, List.of(file("A", source)));
        this.unit = task.parse().iterator().next();
        this.positions = Trees.instance(task).getSourcePositions();
    }

    /** Returns all mutants, of which some do not compile. */
    static List<Mutant> of(String solution, String starter) throws IOException {
        Mutants scanner = new Mutants(solution, starter);
        scanner.scan(scanner.unit, null);
        return scanner.mutants;
    }

    static JavaFileObject file(String path, String text) {
        return new SimpleJavaFileObject(URI.create("mutant:/" + path + ".java"), JavaFileObject.Kind.SOURCE) {
            @Override
            public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                return text;
            }
        };
    }

    private int start(Tree tree) {
        return (int) positions.getStartPosition(unit, tree);
    }

    private int end(Tree tree) {
        return (int) positions.getEndPosition(unit, tree);
    }

    private String text(Tree tree) {
        return source.substring(start(tree), end(tree));
    }

    /** Adds a mutant, whose name is its first line with the change in brackets. */
    private void add(int from, int to, String replacement) {
        if (method == null) {
            return;
        }
        String before = source.substring(source.lastIndexOf('\n', from) + 1, from);
        String after = source.substring(to, source.indexOf('\n', to));
        String name = (method + ": " + before + "[" + source.substring(from, to) + " => " + replacement + "]" + after)
                .replaceAll("\\s+", " ")
                .replace(": } ", ": ")
                .replaceAll(" \\{$", "");
        int same = names.merge(name, 1, Integer::sum);
        mutants.add(new Mutant(
                same == 1 ? name : name + " #" + same, source.substring(0, from) + replacement + source.substring(to)));
    }

    private void add(Tree tree, String replacement) {
        add(start(tree), end(tree), replacement);
    }

    @Override
    public Void visitMethod(MethodTree tree, Void unused) {
        String name = tree.getName().toString();
        if (!STATE.contains(name) && !starter.contains(text(tree))) {
            method = name;
            scan(tree.getBody(), null);
            method = null;
        }
        return null;
    }

    @Override
    public Void visitExpressionStatement(ExpressionStatementTree tree, Void unused) {
        add(tree, "");
        return super.visitExpressionStatement(tree, null);
    }

    @Override
    public Void visitIf(IfTree tree, Void unused) {
        Tree condition = ((com.sun.source.tree.ParenthesizedTree) tree.getCondition()).getExpression();
        add(condition, "true");
        add(
                end(condition),
                end(condition),
                condition.getKind() == Tree.Kind.CONDITIONAL_OR ? " ? false : false" : " && false");
        return super.visitIf(tree, null);
    }

    @Override
    public Void visitBinary(BinaryTree tree, Void unused) {
        Tree left = tree.getLeftOperand();
        Tree right = tree.getRightOperand();
        if (tree.getKind() == Tree.Kind.CONDITIONAL_AND || tree.getKind() == Tree.Kind.CONDITIONAL_OR) {
            add(end(left), end(right), "");
            add(start(left), start(right), "");
        }
        for (String operator : OPERATORS.getOrDefault(tree.getKind(), List.of())) {
            add(end(left) + 1, start(right) - 1, operator);
        }
        return super.visitBinary(tree, null);
    }

    @Override
    public Void visitLiteral(LiteralTree tree, Void unused) {
        if (tree.getValue() instanceof Boolean truth) {
            add(tree, Boolean.toString(!truth));
        } else if (tree.getValue() instanceof Number number) {
            String suffix = number instanceof Long ? "L" : "";
            add(tree, (number.longValue() == 0 ? 1 : number.longValue() / 2) + suffix);
        }
        return null;
    }

    @Override
    public Void visitIdentifier(IdentifierTree tree, Void unused) {
        if (tree.getName().contentEquals("from")) {
            add(tree, "self");
        }
        return null;
    }

    @Override
    public Void visitMethodInvocation(MethodInvocationTree tree, Void unused) {
        String called = text(tree.getMethodSelect());
        if (called.equals("host.startTimer")) {
            Tree least = tree.getArguments().get(1);
            Tree most = tree.getArguments().get(2);
            for (String scale : List.of(" * 4", " / 4")) {
                add(start(least), end(most), "(" + text(least) + ")" + scale + ", (" + text(most) + ")" + scale);
            }
            return null;
        } else if (REPLACED.containsKey(called)) {
            add(tree.getMethodSelect(), REPLACED.get(called));
        }
        return super.visitMethodInvocation(tree, null);
    }
}
