package dev.regente.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.support.Programs;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The launch scripts in a checkout without code: the command that they would run, and their error messages. */
@Tag("locale")
class LauncherTest {
    /** Without a locale, Java cannot name a file with an accent. Java on macOS decomposes most letters, but not this one. */
    private static final String ACCENT =
            Charset.forName(System.getProperty("sun.jnu.encoding")).newEncoder().canEncode('ø') ? "ø" : "o";

    @TempDir
    Path dir;

    private Path home;

    private record Result(int status, String out) {}

    @BeforeEach
    void checkout() throws IOException {
        home = Files.createDirectories(dir.resolve("my projects/" + ACCENT + " regente"));
        Files.createDirectories(home.resolve("cli/target/lib"));
        Files.copy(Checkout.ROOT.resolve("regente"), home.resolve("regente"), StandardCopyOption.COPY_ATTRIBUTES);
    }

    /**
     * Creates a fake JDK that only prints its version. Its file is old, like the files that a package manager unpacks.
     */
    private Path fakeJdk(String version) throws IOException {
        Path java =
                Files.createDirectories(dir.resolve("jdk-" + version + "/bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\necho 'openjdk version \"" + version + "\" 2021-01-01' >&2\n");
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.setLastModifiedTime(java, FileTime.from(Instant.parse("2021-01-01T00:00:00Z")));
        return java.getParent().getParent();
    }

    private static Result run(Path where, Map<String, String> environment, String... command) throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(where.toFile()).redirectErrorStream(true);
        builder.environment().putAll(Map.of("REGENTE_PRINT", "1", "REGENTE_NO_BUILD", "1"));
        builder.environment().putAll(environment);
        Process process = builder.start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(process.waitFor(), out);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void javaVersionIsCheckedAgainAfterLinkChanges() throws Exception {
        Path current = dir.resolve("current");
        Map<String, String> environment = Map.of("JAVA_HOME", current.toString());
        String launcher = home.resolve("regente").toString();
        for (String old : List.of("24.0.2", "17.0.9", "1.8.0_301")) {
            Files.deleteIfExists(current);
            Files.createSymbolicLink(current, fakeJdk(old));
            assertThat(run(home, environment, launcher, "key")).satisfies(refused -> {
                assertThat(refused.status()).isEqualTo(2);
                assertThat(refused.out())
                        .startsWith("regente: needs Java 25 or later, but ")
                        .contains(" is " + old);
            });
            Files.delete(current);
            Files.createSymbolicLink(current, fakeJdk("25.0.1"));
            assertThat(run(home, environment, launcher, "key").out())
                    .as("the student did what the message says")
                    .contains("dev.regente.cli.Main\nkey\n");
        }
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void javaBehindShimIsAskedEachTime() throws Exception {
        Path shim = fakeJdk("shim");
        Files.writeString(shim.resolve("bin/java"), "#!/bin/sh\nexec \"$CHOSEN/bin/java\" \"$@\"\n");
        for (String version : List.of("25", "17", "25")) {
            Map<String, String> environment = Map.of(
                    "JAVA_HOME", shim.toString(), "CHOSEN", fakeJdk(version).toString());
            assertThat(run(home, environment, "./regente", "node").out().contains("dev.regente.cli.Main"))
                    .as("starts on Java " + version)
                    .isEqualTo(version.equals("25"));
        }
    }

    /** Java falls back to the locale C as a whole if one variable names a locale that is not installed. */
    @ParameterizedTest
    @CsvSource({"C, ''", "xx_XX.UTF-8, ''", "C.UTF-8, xx_XX.UTF-8"})
    @EnabledOnOs(OS.LINUX)
    void javaGetsLocaleThatWorks(String lang, String time) throws Exception {
        Programs.require("locale", "apt-get install libc-bin");
        Path jdk = fakeJdk("25");
        Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"25\"\n");
        Files.writeString(jdk.resolve("bin/java"), "#!/bin/sh\nlocale charmap\n");
        Map<String, String> environment = Map.of(
                "JAVA_HOME",
                jdk + "",
                "REGENTE_PRINT",
                "",
                "LC_ALL",
                "",
                "LC_CTYPE",
                "",
                "LANG",
                lang,
                "LC_TIME",
                time);
        assertThat(run(home, environment, "./regente", "key").out()).isEqualTo("UTF-8\n");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void launcherFindsItsDirectoryFromAnywhere() throws Exception {
        Map<String, String> environment =
                Map.of("JAVA_HOME", fakeJdk("25").toString(), "CDPATH", dir.resolve("my projects") + ":" + dir);
        Path link =
                Files.createSymbolicLink(dir.resolve("link"), Path.of("my projects/" + ACCENT + " regente/regente"));
        for (String launcher : List.of("my projects/" + ACCENT + " regente/regente", link.toString(), "./link")) {
            assertThat(run(dir, environment, "sh", launcher, "key", "a \"b\" 'c'", "*", "")
                            .out())
                    .as(launcher)
                    .contains("\n-Dregente.launcher=" + home.toRealPath() + "/regente\n")
                    .endsWith("\ndev.regente.cli.Main\nkey\na \"b\" 'c'\n*\n\n");
        }
    }

    /** The variables have the precedence of POSIX. The locale need not be installed. */
    @ParameterizedTest
    @CsvSource({
        "pt_BR.UTF-8, '', '', pt",
        "pt_BR.UTF-8, en_US, '', en",
        "en_US.UTF-8, en_US, pt, pt",
        "pt_BR.UTF-8, '', C.UTF-8, en",
        "POSIX, pt_PT@euro, '', pt",
        "'', '', '', ''",
        "../x y, '', '', ''"
    })
    @DisabledOnOs(OS.WINDOWS)
    void languageOfEnvironmentIsPassedToJava(String lang, String messages, String all, String language)
            throws Exception {
        Map<String, String> environment =
                Map.of("JAVA_HOME", fakeJdk("25").toString(), "LANG", lang, "LC_MESSAGES", messages, "LC_ALL", all);
        String command = run(home, environment, home.resolve("regente").toString(), "lab")
                .out();
        assertThat(command.lines().filter(line -> line.startsWith("-Duser.language")))
                .isEqualTo(language.isEmpty() ? List.of() : List.of("-Duser.language=" + language));
    }

    /** A copy gives every file a new date, so dates do not show what was changed. */
    @Test
    @DisabledOnOs(OS.WINDOWS)
    void copiedCheckoutIsRebuiltOnlyIfASourceDiffers() throws Exception {
        String java = fakeJdk("25").toString();
        Path maven = Files.writeString(dir.resolve("mvn"), "#!/bin/sh\necho '[ERROR] asked for'\nexit 1\n");
        Files.setPosixFilePermissions(maven, PosixFilePermissions.fromString("rwxr-xr-x"));
        Map<String, String> environment =
                Map.of("JAVA_HOME", java, "REGENTE_NO_BUILD", "", "PATH", dir + ":" + System.getenv("PATH"));
        Path source = Files.writeString(home.resolve("pom.xml"), "as built");
        Files.setLastModifiedTime(source, FileTime.from(Instant.parse("2021-01-01T00:00:00Z")));
        Files.createFile(home.resolve("cli/target/built"));
        assertThat(run(home, environment, "./regente", "sim").out()).contains("dev.regente.cli.Main");

        Path copy = dir.resolve("copy");
        assertThat(run(dir, Map.of(), "cp", "-r", home.toString(), copy.toString())
                        .status())
                .isZero();
        Files.setLastModifiedTime(
                copy.resolve("pom.xml"), FileTime.from(Instant.now().plusSeconds(60)));
        assertThat(run(copy, environment, "./regente", "sim").out()).contains("dev.regente.cli.Main");
        Files.writeString(copy.resolve("pom.xml"), "changed");
        Files.setLastModifiedTime(
                copy.resolve("pom.xml"), FileTime.from(Instant.now().plusSeconds(60)));
        assertThat(run(copy, environment, "./regente", "sim").out()).contains("[ERROR] asked for", "the build failed");
    }

    @ParameterizedTest
    @CsvSource({
        "ring/pom.xml, false",
        "ring/src/main/java/Ring.java, false",
        "labs/ring/src/main/java/Ring.java, false",
        "cli/src/main/java/.DS_Store, false",
        "cli/src/main/java/Main.java, true",
        "docs/limits.md, false",
        "docs/labs/ring/lab.yaml, true",
        "docs/course/python.md, true",
        "addons/picocli/pom.xml, true"
    })
    @DisabledOnOs(OS.WINDOWS)
    void onlyTheProjectsOwnFilesCauseABuild(String name, boolean builds) throws Exception {
        Path maven = Files.writeString(dir.resolve("mvn"), "#!/bin/sh\nexit 1\n");
        Files.setPosixFilePermissions(maven, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.copy(Checkout.ROOT.resolve("pom.xml"), home.resolve("pom.xml"));
        Files.createFile(home.resolve("cli/target/built"));
        Files.createDirectories(home.resolve(name).getParent());
        Files.setLastModifiedTime(
                Files.createFile(home.resolve(name)),
                FileTime.from(Instant.now().plusSeconds(60)));
        Map<String, String> environment = Map.of(
                "JAVA_HOME",
                fakeJdk("25").toString(),
                "REGENTE_NO_BUILD",
                "",
                "REGENTE_WAIT",
                "1",
                "PATH",
                dir + ":" + System.getenv("PATH"));
        assertThat(run(home, environment, "./regente", "sim").out())
                .contains(builds ? "the build failed" : "dev.regente.cli.Main");
    }

    @ParameterizedTest
    @CsvSource({"rm Mine.java, true", "mv Mine.java Other.java, true", "touch .DS_Store, false"})
    @DisabledOnOs(OS.WINDOWS)
    void sourceThatIsGoneCausesABuild(String change, boolean builds) throws Exception {
        Path maven = Files.writeString(dir.resolve("mvn"), "#!/bin/sh\nexit 1\n");
        Files.setPosixFilePermissions(maven, PosixFilePermissions.fromString("rwxr-xr-x"));
        Map<String, String> environment = Map.of(
                "JAVA_HOME",
                fakeJdk("25").toString(),
                "REGENTE_NO_BUILD",
                "",
                "PATH",
                dir + ":" + System.getenv("PATH"));
        Files.copy(Checkout.ROOT.resolve("pom.xml"), home.resolve("pom.xml"));
        Path sources = Files.createDirectories(home.resolve("cli/src/main/java"));
        Files.createFile(sources.resolve("Mine.java"));
        Files.createFile(home.resolve("cli/target/built"));
        Path archive = Files.createFile(
                Files.createDirectories(home.resolve(".regente")).resolve("sim-25.aot"));
        assertThat(run(home, environment, "./regente", "sim").out()).contains("dev.regente.cli.Main");

        assertThat(run(sources, Map.of(), change.split(" ")).status()).isZero();
        Files.setLastModifiedTime(sources, FileTime.from(Instant.now().plusSeconds(60)));
        assertThat(run(home, environment, "./regente", "sim").out())
                .contains(builds ? "the build failed" : "dev.regente.cli.Main");
        assertThat(archive).exists();
    }

    @Test
    void testsKnowEachModuleAsTheProjectsOwn() throws IOException {
        assertThat(Pattern.compile("<module>(.*)</module>")
                        .matcher(Files.readString(Checkout.ROOT.resolve("pom.xml")))
                        .results())
                .isNotEmpty()
                .allMatch(module -> Checkout.isOwn(Checkout.ROOT.resolve(module.group(1))));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void unpackedArchiveNeedsOnlyJava() throws Exception {
        Path archive = dir.resolve(ACCENT + "/regente 1");
        Path bin = Files.createDirectories(archive.resolve("bin"));
        Path jar = Files.createDirectories(archive.resolve("lib")).resolve("cli-1.jar");
        Files.createFile(jar);
        Path launcher = Files.copy(home.resolve("regente"), bin.resolve("regente"), StandardCopyOption.COPY_ATTRIBUTES);
        Map<String, String> environment = Map.of(
                "JAVA_HOME", fakeJdk("25").toString(), "REGENTE_NO_BUILD", "", "HOME", "/dev/null", "LC_ALL", "C");
        assertThat(run(dir, environment, launcher.toString(), "sim").out())
                .contains("\n-Dregente.launcher=" + launcher.toRealPath() + "\n")
                .endsWith("\n-cp\n" + archive.toRealPath() + "/lib/cli-1.jar\ndev.regente.cli.Main\nsim\n");
    }

    /** Without Windows, Wine runs the launcher. */
    @Test
    @Tag("slow")
    void windowsLauncherWorksInAnyFolder() throws Exception {
        Path archive = dir.resolve("Eu & Ela (1)!/regente 1");
        Path bin = Files.createDirectories(archive.resolve("bin"));
        Files.createFile(Files.createDirectories(archive.resolve("lib")).resolve("cli-1.jar"));
        String script = Files.readString(Checkout.ROOT.resolve("regente.cmd"));
        Files.writeString(bin.resolve("regente.cmd"), script.replaceAll("\\R", "\r\n"));
        Path jdk = dir.resolve("jdk (x86)!");
        // it is never run: the launcher prints its command line
        Files.createFile(Files.createDirectories(jdk.resolve("bin")).resolve("java.exe"));
        Files.writeString(jdk.resolve("release"), "IMPLEMENTOR=\"x\"\r\nJAVA_VERSION=\"25.0.2\"\r\n");
        String home = (OS.WINDOWS.isCurrentOs() ? "" : "Z:") + jdk.toString().replace('/', '\\');
        List<String> command = new ArrayList<>(List.of("cmd", "/c", "regente.cmd", "sim", "run", "x y!"));
        if (!OS.WINDOWS.isCurrentOs()) {
            command.add(
                    0, Programs.require("wine", "apt-get install wine wine64").toString());
        }
        ProcessBuilder builder = new ProcessBuilder(command).directory(bin.toFile());
        builder.environment()
                .putAll(Map.of(
                        "JAVA_HOME",
                        '"' + home + '"',
                        "REGENTE_PRINT",
                        "1",
                        "WINEPREFIX",
                        dir.resolve("wine").toString(),
                        "WINEDEBUG",
                        "-all"));
        builder.environment().remove("DISPLAY");
        Process process = builder.redirectError(dir.resolve("err").toFile()).start();
        List<String> lines = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .toList();
        if (!OS.WINDOWS.isCurrentOs()) {
            // Wine's server saves its registry when it exits, which must be before the directory is deleted
            Path server = Programs.require("wineserver", "apt-get install wine wine64");
            run(dir, Map.of("WINEPREFIX", dir.resolve("wine").toString()), server.toString(), "--wait");
        }
        assertThat(lines)
                .as(() -> read(dir.resolve("err")))
                .startsWith(home + "\\bin\\java.exe")
                .endsWith("dev.regente.cli.Main", "sim", "run", "x y!");
        assertThat(lines.get(lines.indexOf("-cp") + 1)).endsWith("\\Eu & Ela (1)!\\regente 1\\lib\\*");
    }

    private static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return e.toString();
        }
    }

    /** The mkdir of uutils can report success although another process has just created the folder. */
    @ParameterizedTest
    @CsvSource({"lock, waits, built", "full-25.jsa.making, dev.regente.cli.Main, trained"})
    @DisabledOnOs(OS.WINDOWS)
    void lockOfAnotherProcessHoldsEvenIfMkdirSucceeds(String lock, String expected, String work) throws Exception {
        Path jdk = fakeJdk("25");
        Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"25\"\n");
        Files.writeString(jdk.resolve("bin/java"), "#!/bin/sh\n: >trained\n");
        Map<String, String> tools = Map.of("mkdir", ":", "mvn", ": >built; exit 1", "sleep", "echo waits; kill $PPID");
        for (Map.Entry<String, String> tool : tools.entrySet()) {
            Path script = Files.writeString(dir.resolve(tool.getKey()), "#!/bin/sh\n" + tool.getValue() + "\n");
            Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        if (work.equals("trained")) {
            Files.createFile(home.resolve("cli/target/built"));
        }
        Path owner = Files.createDirectories(home.resolve(".regente/" + lock)).resolve("pid");
        Files.writeString(owner, ProcessHandle.current().pid() + "\n");
        Map<String, String> environment = Map.of(
                "JAVA_HOME",
                jdk + "",
                "REGENTE_NO_BUILD",
                "",
                "REGENTE_WAIT",
                "1",
                "PATH",
                dir + ":" + System.getenv("PATH"));

        assertThat(run(home, environment, "./regente", "key").out()).contains(expected);
        assertThat(home.resolve(work)).doesNotExist();
        assertThat(owner).hasContent(String.valueOf(ProcessHandle.current().pid()));
    }

    /** Another start acts right after this one has read the id of a builder that has ended. */
    @ParameterizedTest
    @CsvSource({"':', builds", "'echo $OTHER >.regente/lock/pid', waits", "'mkdir -p .regente/lock.$ENDED', waits"})
    @DisabledOnOs(OS.WINDOWS)
    void staleLockIsDeletedByOnlyOneStart(String otherStart, String expected) throws Exception {
        Map<String, String> tools = Map.of(
                "cat", "PATH=${PATH#*:}; cat \"$@\"; " + otherStart,
                "mvn", "echo ERROR builds; exit 1",
                "sleep", "echo waits; kill $PPID");
        for (Map.Entry<String, String> tool : tools.entrySet()) {
            Path script = Files.writeString(dir.resolve(tool.getKey()), "#!/bin/sh\n" + tool.getValue() + "\n");
            Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        String ended = String.valueOf(Integer.MAX_VALUE);
        Files.writeString(Files.createDirectories(home.resolve(".regente/lock")).resolve("pid"), ended + "\n");
        Map<String, String> environment = Map.of(
                "JAVA_HOME", fakeJdk("25") + "",
                "REGENTE_NO_BUILD", "",
                "ENDED", ended,
                "OTHER", ProcessHandle.current().pid() + "",
                "PATH", dir + ":" + System.getenv("PATH"));

        assertThat(run(home, environment, "./regente", "key").out()).contains(expected);
        assertThat(Files.exists(home.resolve(".regente/lock"))).isEqualTo(expected.equals("waits"));
    }

    /** Another start acts right after this one has found the lock of the archive to be old. */
    @ParameterizedTest
    @CsvSource({"':', true", "'touch \"$1\"', false", "'mkdir -p \"${1%.making}.old.making\"', false"})
    @DisabledOnOs(OS.WINDOWS)
    void staleLockOfTheArchiveIsDeletedByOnlyOneStart(String otherStart, boolean trains) throws Exception {
        Path jdk = fakeJdk("25");
        Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"25\"\n");
        Files.writeString(jdk.resolve("bin/java"), "#!/bin/sh\n: >trained\n");
        Path find = Files.writeString(
                dir.resolve("find"),
                "#!/bin/sh\nPATH=${PATH#*:}; find \"$@\"; case $1 in *.making) " + otherStart + " ;; esac\n");
        Files.setPosixFilePermissions(find, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.createFile(home.resolve("cli/target/built"));
        Path lock = Files.createDirectories(home.resolve(".regente/full-25.jsa.making"));
        Files.setLastModifiedTime(lock, FileTime.fromMillis(0));
        Map<String, String> environment = Map.of(
                "JAVA_HOME",
                jdk + "",
                "REGENTE_NO_BUILD",
                "",
                "REGENTE_WAIT",
                "1",
                "PATH",
                dir + ":" + System.getenv("PATH"));

        assertThat(run(home, environment, "./regente", "key").out()).contains("dev.regente.cli.Main");
        assertThat(Files.exists(home.resolve("trained"))).isEqualTo(trains);
        assertThat(Files.exists(lock)).isEqualTo(!trains);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void longWaitForABuildNamesTheLock() throws Exception {
        Path sleep = Files.writeString(
                dir.resolve("sleep"), "#!/bin/sh\necho >>slept\n[ $(wc -l <slept) -lt 31 ] || kill $PPID\n");
        Files.setPosixFilePermissions(sleep, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.createDirectories(home.resolve(".regente/lock"));
        Map<String, String> environment = Map.of(
                "JAVA_HOME", fakeJdk("25") + "", "REGENTE_NO_BUILD", "", "PATH", dir + ":" + System.getenv("PATH"));

        assertThat(run(home, environment, "./regente", "key").out())
                .containsOnlyOnce("If none is running, delete ")
                .contains("/.regente/lock");
    }

    /** The archive of classes that makes later starts faster takes half a minute on a slow machine. */
    @Test
    @DisabledOnOs(OS.WINDOWS)
    void firstStartDoesNotWaitForArchiveOfClasses() throws Exception {
        Path bin = Files.createDirectories(dir.resolve("installed/bin"));
        Files.createFile(Files.createDirectories(dir.resolve("installed/lib")).resolve("cli-1.jar"));
        Path launcher = Files.copy(home.resolve("regente"), bin.resolve("regente"), StandardCopyOption.COPY_ATTRIBUTES);
        Path jdk = fakeJdk("25");
        Path go = dir.resolve("go");
        Files.writeString(jdk.resolve("bin/java"), """
                #!/bin/sh
                case "$*" in
                    -version) echo 'openjdk version "25"' >&2 ;;
                    *" train "*)
                        until [ -e '%s' ]; do sleep 0.1; done
                        for word; do case $word in -XX:ArchiveClassesAtExit=*) echo >"${word#*=}" ;; esac; done ;;
                    *) echo "runs $*" ;;
                esac
                """.formatted(go));
        Path cache = dir.resolve("cache");
        Map<String, String> environment = Map.of(
                "JAVA_HOME", jdk.toString(), "REGENTE_NO_BUILD", "", "REGENTE_PRINT", "", "XDG_CACHE_HOME", cache + "");
        assertThat(run(dir, environment, launcher.toString(), "key").out())
                .startsWith("runs ")
                .doesNotContain("SharedArchiveFile");
        Files.createFile(go);
        String archive = cache + "/regente/*/full-25.jsa";
        run(dir, environment, "sh", "-c", "until [ -e " + archive + " ]; do sleep 0.1; done");
        assertThat(run(dir, environment, launcher.toString(), "key").out()).contains("-XX:SharedArchiveFile=" + cache);
    }

    @ParameterizedTest
    @CsvSource({
        "-Xmx1g, true",
        "-XX:+PerfDisableSharedMem, true",
        "-Xshare:off, false",
        "-XX:SharedArchiveFile=own.jsa, false",
        "-XX:ArchiveClassesAtExit=own.jsa, false",
        "-XX:AOTMode=off, false",
        "-XX:+UseZGC -Xlog:gc:file=gc.log, false",
        "-XX:VMOptionsFile=options, false"
    })
    @DisabledOnOs(OS.WINDOWS)
    void cacheOfClassesGivesWayToTheUsersOptions(String options, boolean isUsed) throws Exception {
        Files.createFile(Files.createDirectories(home.resolve(".regente")).resolve("node-25.aot"));
        Map<String, String> environment = Map.of("JAVA_HOME", fakeJdk("25").toString(), "JAVA_TOOL_OPTIONS", options);
        assertThat(run(home, environment, "./regente", "node").out().contains("-XX:AOTCache="))
                .isEqualTo(isUsed);
    }

    @Test
    @Tag("slow")
    @EnabledOnOs(OS.LINUX)
    void environmentIsCopiedWithTheToolsOfBusyBox() throws Exception {
        Path tools = Files.createDirectories(dir.resolve("tools"));
        run(
                dir,
                Map.of(),
                Programs.require("busybox", "apt-get install busybox").toString(),
                "--install",
                "-s",
                tools.toString());
        Path jdk = fakeJdk("25");
        Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"25\"\n");
        Files.writeString(jdk.resolve("bin/java"), """
                #!/bin/sh
                for part in $(seq 99); do eval "echo \\$REGENTE_ENVIRONMENT_$part"; done | base64 -d
                """);
        String value = "2.4".repeat(5000);
        Map<String, String> environment =
                Map.of("JAVA_HOME", jdk.toString(), "REGENTE_PRINT", "", "PATH", tools.toString(), "version", value);

        String copy = run(home, environment, tools.resolve("sh").toString(), "regente", "run")
                .out();

        assertThat(Stream.of(copy.split("\0")).filter(each -> each.startsWith("version=")))
                .containsExactly("version=" + value);
    }

    /** A server without memory could look healthy for ever; a search says itself that it needs more. */
    @ParameterizedTest
    @CsvSource({"server, true", "node, true", "atm, true", "sim, false", "sales, false"})
    @DisabledOnOs(OS.WINDOWS)
    void serversEndWithoutMemory(String command, boolean ends) throws Exception {
        Map<String, String> environment = Map.of("JAVA_HOME", fakeJdk("25").toString());
        String line = run(home, environment, home.resolve("regente").toString(), command)
                .out();
        assertThat(line.lines().anyMatch("-XX:+ExitOnOutOfMemoryError"::equals)).isEqualTo(ends);
    }

    /** "C:\\Program Files (x86)" in a block of a batch file ends the block, whether it is run or not. */
    @Test
    void windowsLauncherQuotesAllPaths() throws IOException {
        List<String> lines = Files.readAllLines(Checkout.ROOT.resolve("regente.cmd"));
        assertThat(lines).hasSizeGreaterThan(50).allSatisfy(line -> {
            String bare = line.replaceAll("\"[^\"]*\"", "");
            assertThat(bare).doesNotContainPattern("%(java|JAVA_HOME|home|state|target|lib|archive|jars|release)%");
            assertThat(bare).as("cut in two by for").doesNotContainPattern("-XX:\\w+=\\w");
        });
    }
}
