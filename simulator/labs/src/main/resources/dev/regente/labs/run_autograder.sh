#!/bin/sh
# Gradescope copies this to /autograder, and runs it as root for each submission.
set -e
home=$(cd "$(dirname "$0")" && pwd)
# Submissions run as the user nobody, who must reach neither the tests nor the results, but needs the libraries.
chmod go= "$home"
lib=$(mktemp -d)
trap 'rm -rf "$lib"' EXIT
cp "$home"/source/lib/*.jar "$lib"
chmod -R a+rX "$lib"
LC_ALL=C.UTF-8 java -Xmx384m -XX:+UseSerialGC -cp "$lib/*" dev.regente.labs.Autograder "$home"
