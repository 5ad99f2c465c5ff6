package dev.regente.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * A public top-level type, with the declarations of its public and protected members. They are cut from the source text,
 * so they are the same on every JDK, and the type's module need not be built.
 */
final class ApiType {
    private static final Pattern COMMENT_OR_STRING = Pattern.compile("(?s)/\\*.*?\\*/|//[^\n]*|\"[^\n]*?(?<!\\\\)\"");
    private static final Pattern ANNOTATION = Pattern.compile("@(?!interface|Nullable)[\\w.]+(\\([^()]*\\))?");
    private static final Pattern TYPE_NAME = Pattern.compile("(?<![\\w.])(dev\\.regente\\.[a-z.]+)?[A-Z]\\w*");

    private final CompilationUnitTree unit;
    private final SourcePositions positions;
    private final String source;
    private final ClassTree type;
    private final List<String> declarations;

    private ApiType(CompilationUnitTree unit, ClassTree type, SourcePositions positions) throws IOException {
        this.unit = unit;
        this.type = type;
        this.positions = positions;
        this.source = COMMENT_OR_STRING
                .matcher(unit.getSourceFile().getCharContent(true))
                .replaceAll(found -> " ".repeat(found.group().length()));
        this.declarations = describe(type);
    }

    /** Returns the public types of these files, ordered by package and name. */
    static List<ApiType> parse(List<Path> sources) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        List<ApiType> types = new ArrayList<>();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, Locale.ROOT, UTF_8)) {
            JavacTask task = (JavacTask) compiler.getTask(
                    null, files, null, List.of("-proc:none"), null, files.getJavaFileObjectsFromPaths(sources));
            SourcePositions positions = Trees.instance(task).getSourcePositions();
            for (CompilationUnitTree unit : task.parse()) {
                for (Tree declared : unit.getTypeDecls()) {
                    if (declared instanceof ClassTree type && isVisible(type.getModifiers(), false)) {
                        types.add(new ApiType(unit, type, positions));
                    }
                }
            }
        }
        types.sort(Comparator.comparing(ApiType::packageName).thenComparing(ApiType::name));
        return types;
    }

    String packageName() {
        return unit.getPackageName().toString();
    }

    String name() {
        return packageName() + "." + type.getSimpleName();
    }

    /** The type's own declaration, and below it, indented, those of its members and nested types. */
    List<String> declarations() {
        return declarations;
    }

    /** Returns the full names of the project's top-level types that the declarations mention. */
    Set<String> findMentionedTypes() {
        Set<String> mentioned = new TreeSet<>();
        for (Matcher found = TYPE_NAME.matcher(String.join("\n", declarations)); found.find(); ) {
            String name = found.group();
            Matcher imported = Pattern.compile("import (dev\\.regente\\.[a-z.]+\\w+)[\\w.]*(?<=\\." + name + ");")
                    .matcher(source);
            if (found.group(1) != null) {
                mentioned.add(name);
            } else if (imported.find()) {
                mentioned.add(imported.group(1));
            } else if (isInSamePackage(name)) {
                mentioned.add(packageName() + "." + name);
            }
        }
        return mentioned;
    }

    private boolean isInSamePackage(String name) {
        boolean isHidden = Pattern.compile("(class|interface|record|enum) " + name + "\\b|import .*\\." + name + ";")
                .matcher(source)
                .find();
        boolean isConstant = name.equals(name.toUpperCase(Locale.ROOT));
        return !isHidden
                && !isConstant
                && Files.exists(Path.of(unit.getSourceFile().toUri()).resolveSibling(name + ".java"));
    }

    private List<String> describe(ClassTree owner) {
        boolean isInterface = owner.getKind() == Tree.Kind.INTERFACE || owner.getKind() == Tree.Kind.ANNOTATION_TYPE;
        boolean hasImplicitConstructor = owner.getKind() == Tree.Kind.CLASS;
        List<String> members = new ArrayList<>();
        List<ClassTree> nested = new ArrayList<>();
        for (Tree member : owner.getMembers()) {
            if (member instanceof ClassTree inner && isVisible(inner.getModifiers(), isInterface)) {
                nested.add(inner);
            } else if (member instanceof VariableTree field && isVisible(field.getModifiers(), isInterface)) {
                members.add(cutDeclaration(field, "=;,({}"));
            } else if (member instanceof MethodTree method) {
                hasImplicitConstructor &= method.getReturnType() != null;
                if (isVisible(method.getModifiers(), isInterface)) {
                    members.add(cutDeclaration(method, "{;"));
                }
            }
        }
        if (hasImplicitConstructor) {
            members.add(owner.getSimpleName() + "()");
        }
        members.removeIf(owner.getSimpleName()::contentEquals); // a record's compact constructor
        members.sort(null);
        nested.sort(Comparator.comparing(inner -> inner.getSimpleName().toString()));
        nested.forEach(inner -> members.addAll(describe(inner)));

        List<String> lines = new ArrayList<>(List.of(cutDeclaration(owner, "{")));
        members.forEach(member -> lines.add("  " + member));
        return lines;
    }

    private static boolean isVisible(ModifiersTree modifiers, boolean isInInterface) {
        Set<Modifier> flags = modifiers.getFlags();
        return isInInterface
                ? !flags.contains(Modifier.PRIVATE)
                : flags.contains(Modifier.PUBLIC) || flags.contains(Modifier.PROTECTED);
    }

    /** Returns the declaration as one line, up to the first of the given characters outside brackets. */
    private String cutDeclaration(Tree declaration, String ends) {
        int start = (int) positions.getStartPosition(unit, declaration);
        int end = start;
        for (int depth = 0; depth > 0 || ends.indexOf(source.charAt(end)) < 0; end++) {
            if ("(<".indexOf(source.charAt(end)) >= 0) {
                depth++;
            } else if (")>".indexOf(source.charAt(end)) >= 0) {
                depth--;
            }
        }
        return ANNOTATION
                .matcher(source.substring(start, end))
                .replaceAll("")
                .replaceAll("\\b(public|synchronized)\\b", "")
                .replaceAll("\\s+", " ")
                .replaceAll("(?<=[(<]) | (?=[)>])", "")
                .replaceAll(" permits .*", "")
                .replaceAll("\\) default.*", ") default") // strings are blanked
                .strip();
    }
}
