# shellcheck shell=bash
# What .ci/run and .ci/full share: which test classes each runs, how they run, and the report. It is read in the checkout's root.

groups=(pages packaging platforms labs tools)
logs=$(mktemp -d)
pages=$(.ci/huge-pages)
export MAVEN_OPTS="${MAVEN_OPTS:-} $pages"
touch "$logs"/{failed,stages,times}

# --- which classes ---------------------------------------------------------------------------------------------------

# Prints "MODULE CLASS" for each test class, with the class's full name.
list_all_classes() {
    git grep --untracked -LE '^(public )?abstract class' -- '*/src/test/java/*'{Test,Properties,IT,Fuzz}.java |
        sed 's|/src/test/java/| |; s|\.java$||' | awk '{ gsub("/", ".", $2); print }' | sort
}

# Prints "TIER MODULE CLASS" for each test class, where TIER is "gate" or a group. Fails if a line of groups.txt is wrong.
list_tiers() {
    list_all_classes | awk -v known=" ${groups[*]} " '
        function refuse(why) { print ".ci/groups.txt: " why > "/dev/stderr"; status = 1 }
        NR == FNR {
            if (/^(#|$)/) next
            if (NF != 3 || !index(known, " " $1 " ")) refuse("write GROUP MODULE CLASS, with one of the groups" known "instead of: " $0)
            if (($2, $3) in group) refuse($3 " is listed twice: keep one line")
            group[$2, $3] = $1
            next
        }
        { name = $2; sub(/.*\./, "", name); found[$1, name]; print (($1, name) in group ? group[$1, name] : "gate"), $0 }
        END {
            for (key in group) if (!(key in found)) { split(key, part, SUBSEP); refuse(part[1] " has no test class " part[2] ": remove its line") }
            exit status
        }' .ci/groups.txt -
}

list_tiers >"$logs/tiers"

# Prints "MODULE CLASS" for the classes of the given tiers.
list_classes() {
    awk -v chosen=" $* " 'index(chosen, " " $1 " ") { print $2, $3 }' "$logs/tiers"
}

# Prints the classes for which Surefire has left a report.
list_reported_classes() {
    find . -path '*/target/surefire-reports/TEST-*.xml' -printf '%f\n' | sed 's/^TEST-//; s/\.xml$//; s/\$.*//' | sort -u
}

# Fails with a message and the lines of standard input, if there are any.
refuse_any() {
    local lines
    lines=$(cat)
    [ -z "$lines" ] || {
        printf '%s\n' "$1" "$lines" >&2
        return 1
    }
}

check_classes_ran() {
    comm -23 <(list_classes "$@" | cut -d' ' -f2 | sort -u) <(list_reported_classes) |
        refuse_any "These test classes did not run. Is their module in pom.xml, and does each have a test?"
}

# --- how they run ----------------------------------------------------------------------------------------------------

# Prints the options with which Maven appends each class's processor time to the log, given the root of the sources.
list_timing_options() {
    printf '%s\n' "-Dregente.times=$logs/times" "-Dmaven.test.additionalClasspath=$1/testing/support/target/classes"
}

# Runs tests of the installed modules, and compiles nothing. A failure in one module does not skip the modules that depend on it.
surefire() {
    local name=$1 timing
    shift
    mapfile -t timing < <(list_timing_options "$PWD")
    # Two Mavens may be in one module, so each has directories of its own.
    mvn -B -ntp --fail-never -Pthorough -Dregente.programs.required=true -Dmaven.test.redirectTestOutputToFile=true "${timing[@]}" \
        -DtempDir="surefire-$name" -Djqwik.database="target/jqwik-$name" surefire:test@default-test "$@" | tee "$logs/$name.maven"
    grep -aq '^\[INFO\] BUILD SUCCESS' "$logs/$name.maven"
}

# Runs the classes of the lines "MODULE CLASS" on standard input, in one Maven.
run_classes() {
    local lines
    lines=$(cat)
    [ -z "$lines" ] || surefire "$@" -pl "$(cut -d' ' -f1 <<<"$lines" | sort -u | paste -sd, -)" \
        -Dtest="$(cut -d' ' -f2 <<<"$lines" | tr . / | paste -sd, -)"
}

# Prints "MODULE CLASS" for the classes of one kind in the given tiers. "mvn verify" runs only the untagged tests of the kind "other".
list_kind() {
    local kind=$1
    shift
    list_classes "$@" | awk -v kind="$kind" 'kind == (/Fuzz$/ ? "fuzz" : /IT$|^(examples|testing)\/spring-boot/ ? "integration" : "other")'
}

integration_jvm="-XX:+UseSerialGC -XX:TieredStopAtLevel=1 $pages"

# These mostly wait for sockets and processes, so several JVMs run at once, without the optimising compiler.
run_integration_tests() {
    list_kind integration "$@" | run_classes integration -T2 -Dregente.forks=3 -DargLine="$integration_jvm"
}

# These compute. All those of a module share one JVM, so that it compiles the simulator once.
run_slow_tests() {
    list_kind other "$@" |
        awk 'NR == FNR { sub("/src/.*", ""); tagged[$0]; next } $1 in tagged' <(git grep --untracked -l 'Tag("slow")' -- '*/src/test/java/*') - |
        run_classes slow -T1 -Dregente.forks=1 -Dgroups='slow | browser' -Dregente.test.jvm="$(grep '^-' .ci/simulation.jvm) $pages"
}

# Jazzer rewrites all classes of its JVM, so no other test shares it.
run_fuzz_seeds() {
    list_kind fuzz "$@" | run_classes fuzz -T1 -Dregente.forks=1
}

# --- the report ------------------------------------------------------------------------------------------------------

TIMEFORMAT='%0R %0U %0S'

# Runs a command, and notes its times under a name.
stage() {
    local name=$1
    shift
    echo "== $name"
    { time "$@" 2>&3; } 3>&2 2>"$logs/stage.time"
    echo "$(cat "$logs/stage.time") $name" >>"$logs/stages"
}

# Names the tests that run if standard input is still open after half an hour, so that a run that is cut off shows which one hung.
warn_if_long() {
    read -rt 1800 || [ $? -le 128 ] || {
        echo "-- $1 is still running after 30 minutes."
        awk '/\] Running / { running[$NF] } / -- in / { delete running[$NF] } END { for (class in running) print "Not finished: " class }' "$2"
    }
}

# Prints a job's log without the classes that passed, and the end of what each failed class has printed.
print_failure() {
    local class
    grep -avE '^\[INFO\] (Running |Tests run: .* -- in )' "$1" || true
    sed -n 's/.*<<< \(FAILURE\|ERROR\)! -- in //p' "$1" | while read -r class; do
        find . -path "*/target/surefire-reports/$class-output.txt" -exec tail -v -n 100 {} +
    done
}

# Runs a command with its output in a log, and prints its times and totals. A failure is noted for "check_jobs", and stops nothing.
job() {
    local name=$1 log=$logs/${1//[ \/]/-}.log verdict=passed elapsed user system
    shift
    exec 8> >(warn_if_long "$name" "$log")
    # In a subshell, because "time" would also count another job that ends meanwhile.
    (time "$@" >"$log" 2>&1 </dev/null 8>&-) 2>"$log.time" || verdict=FAILED
    exec 8>&-
    read -r elapsed user system <"$log.time"
    {
        flock 9
        echo "-- $name $verdict in $elapsed s, processor $((user + system)) s"
        if [ $verdict = passed ]; then
            grep -aE 'Tests run: .*Skipped: [0-9]+$' "$log" || true
        else
            print_failure "$log"
            echo "$name" >&9
            # Repeated at the end of the run, because viewers cut the middle out of a long log.
            sed -n '/\] Results:/,/Tests run:/p' "$log" | awk '/^\[ERROR\]/ && ++count <= 30 { print "    " substr($0, 1, 400) }' >&9
        fi
    } 9>>"$logs/failed"
}

check_jobs() {
    refuse_any "These jobs failed; their output is shown above, and saved in $logs:" <"$logs/failed"
}

print_class_times() {
    echo "== seconds by test class: processor, with children; elapsed"
    awk '{ processor[$3] += $1; elapsed[$3] += $2 } END { for (class in processor) printf "%7.1f %7.1f  %s\n", processor[class], elapsed[class], class }' \
        "$logs/times" | sort -n
}

finish() {
    echo "== all passed. Minutes by stage: processor; elapsed"
    awk '{ name = $0; sub(/^[0-9]+ [0-9]+ [0-9]+ /, "", name); printf "%7.1f %7.1f  %s\n", ($2 + $3) / 60, $1 / 60, name; processor += $2 + $3; elapsed += $1 }
        END { printf "%7.1f %7.1f  in all\n", processor / 60, elapsed / 60 }' "$logs/stages"
    rm -r "$logs"
}
