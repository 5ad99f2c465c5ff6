@echo off
rem Starts Regente. In a checkout it builds it on first use and after a new commit; after changing a source run: mvn -DskipTests package
rem
rem   JAVA_HOME          the JDK to use (25 or later); without it, the java on the PATH
rem   REGENTE_JAVA_OPTS  more options for the JVM; a heap size or a collector, also in JAVA_TOOL_OPTIONS, replaces ours
rem   REGENTE_CLASSPATH  more classes: kernels that a scenario of "sim" names, or a JDBC driver for "node" and "run"
rem   REGENTE_PRINT      when set, prints the JVM's command line, one word a line, in place of running it
rem
rem A path may contain parentheses, exclamation marks and ampersands. So a variable with a path is always in quotes, and there is no
rem delayed expansion, which would remove exclamation marks.
setlocal EnableExtensions DisableDelayedExpansion

rem a double click opens a window that closes with this program; only then the command line ends like this
set "clicked="
set "line=%CMDCMDLINE:"='%"
if "%~1"=="" if "%line:~-3%"=="' '" set "clicked=yes"

set "home=%~dp0"
set "home=%home:~0,-1%"
set "target=%home%\cli\target"
set "state=%home%\.regente"
set "lib=%target%\lib"
set "installed="
rem an unpacked archive, in which nobody may be allowed to write
if exist "%home%\cli" goto places
if not exist "%home%\..\lib" goto places
set "installed=yes"
for %%d in ("%home%\..\lib") do set "lib=%%~fd"
for %%d in ("%home%\..") do set "state=%LOCALAPPDATA%\regente\%%~nxd"
:places

if not defined JAVA_HOME goto path
set "JAVA_HOME=%JAVA_HOME:"=%"
set "java=%JAVA_HOME%\bin\java.exe"
if exist "%java%" goto java
echo regente: there is no bin\java.exe in JAVA_HOME, which is "%JAVA_HOME%">&2
goto fail
:path
set "java="
for %%j in (java.exe) do set "java=%%~$PATH:j"
if defined java goto java
echo regente: no java was found: install a JDK 25 or later, and put its java on the PATH, or set JAVA_HOME>&2
goto fail
:java

set "version="
for %%j in ("%java%") do set "release=%%~dpj..\release"
if exist "%release%" for /f "usebackq tokens=1,2 delims==" %%a in ("%release%") do if "%%a"=="JAVA_VERSION" set "version=%%b"
if defined version set "version=%version:"=%"
if defined version goto known
rem not every java has that file beside it; its answer goes through a file, because for would cut this command at a parenthesis
set "answer=%TEMP%\regente-%RANDOM%.txt"
"%java%" -version >"%answer%" 2>&1
for /f "usebackq tokens=2,3" %%a in ("%answer%") do if "%%a"=="version" set "version=%%~b"
del "%answer%"
:known
set "major=0"
for /f "delims=." %%m in ("%version%") do set "major=%%m"
if %major% GEQ 25 goto new
echo regente: needs Java 25 or later, but "%java%" is %version%: set JAVA_HOME to a newer JDK>&2
goto fail
:new

if not exist "%state%" mkdir "%state%" 2>nul
if defined installed goto ready

rem The commit that is checked out: git pull changes it. Sources without git have none.
set "commit=none"
if not exist "%home%\.git\HEAD" goto commit
set /p commit=<"%home%\.git\HEAD"
if not "%commit:~0,5%"=="ref: " goto commit
set "ref=%commit:~5%"
set "ref=%ref:/=\%"
if exist "%home%\.git\%ref%" set /p commit=<"%home%\.git\%ref%"
:commit
set "from="
if exist "%state%\commit" set /p from=<"%state%\commit"
if not exist "%target%\built" goto build
if not defined from goto stamp
if "%from%"=="%commit%" goto built
:build
echo regente: building Regente, only on first use and after a new commit; "%state%\build.log" shows the progress>&2
call :maven cli
if errorlevel 1 goto fail
rem Java makes them read-only
del /f /q "%state%\*.jsa" 2>nul
:stamp
>"%state%\commit" echo %commit%
:built

rem the simulator for browsers has a compiler of its own to fetch: it is built when it is first asked for
set "browser=%home%\simulator\playground\target\classes"
if not "%~1 %~2"=="sim playground" goto ready
if exist "%browser%\dev\regente\sim\playground\engine.js" goto ready
echo regente: compiling the simulator for browsers, first use only; "%state%\build.log" shows the progress>&2
call :maven simulator/playground
if errorlevel 1 goto fail
:ready

rem The user's options win: Java refuses two collectors, or heap sizes that contradict each other. A file of options may hold either.
setlocal EnableDelayedExpansion
set "theirs=options !JAVA_TOOL_OPTIONS! !JDK_JAVA_OPTIONS! !_JAVA_OPTIONS! !REGENTE_JAVA_OPTS!"
endlocal & set "theirs=%theirs:"=%"
set "theirs=%theirs: @= UseG1GC -Xmx%"
set "theirs=%theirs:VMOptionsFile=UseG1GC -Xmx%"
set "collector=-XX:+UseSerialGC"
if not "%theirs:UseG1GC=%"=="%theirs%" set "collector="
if not "%theirs:UseParallelGC=%"=="%theirs%" set "collector="
if not "%theirs:UseZGC=%"=="%theirs%" set "collector="
if not "%theirs:UseShenandoahGC=%"=="%theirs%" set "collector="

rem in quotes, because a list of words would be cut at the equals sign too
set common=%collector% -XX:-UsePerfData -Xshare:auto -XX:+UnlockDiagnosticVMOptions "-XX:ArchiveRelocationMode=0" -Xlog:disable
rem SQLite is a native library, and Java warns of those that nobody allowed
set common=%common% "--enable-native-access=ALL-UNNAMED"
set "kind=full"
set "jars=%lib%\*"
set "more="
set flags="-XX:TieredStopAtLevel=1"
set "heap=-Xmx256m"
rem what measures for long is worth a better compiler; the rest is over before that has paid, or must be ready soon;
rem the young generation of a server is no larger than it has to be: the less there is to free, the sooner the others notice that it was killed
if "%~1"=="server" set "heap=-Xmn80m -Xmx256m"
if "%~1"=="server" set "flags="
if "%~1"=="bench" set "flags="
if "%~1"=="sales" if "%~2"=="import" set flags="-XX:FreqInlineSize=60" "-XX:InlineSmallCode=800"
rem force-alone may read the database and the log of a sales server
if "%~1"=="node" if "%~2"=="force-alone" goto archive
if "%~1"=="node" goto node
if "%~1"=="run" goto node
if "%~1"=="sim" goto sim
goto archive
:node
set "kind=node"
set "heap=-Xms8m -Xmn2m -Xmx32m"
set flags="-XX:TieredStopAtLevel=1" -Xss512k "-XX:ReservedCodeCacheSize=8m" "-XX:MaxMetaspaceSize=48m"
if defined REGENTE_CLASSPATH set "more=;%REGENTE_CLASSPATH%"
goto archive
:sim
set "kind=sim"
set "flags="
set "heap=-Xmx2g"
rem these follow the jars: the archive of classes is made from the jars alone, and fits with and without them
if not defined installed set "more=;%browser%"
if defined REGENTE_CLASSPATH set "more=%more%;%REGENTE_CLASSPATH%"

:archive
rem A server without memory may look healthy and do nothing: it ends with status 3, and says so, for a supervisor to restart it.
set "end="
for %%c in (node server atm mail clinic) do if "%~1"=="%%c" set "end=-XX:+ExitOnOutOfMemoryError -XX:+DisplayVMOutputToStderr"
if not "%theirs:-Xm=%"=="%theirs%" set "heap="
if not "%theirs:HeapSize=%"=="%theirs%" set "heap="
if not "%theirs:RAMPercentage=%"=="%theirs%" set "heap="
set flags=%flags% %heap% %end%
set "archive=%state%\%kind%-%version%.jsa"
if exist "%archive%" goto archived
echo regente: caching classes to speed up later starts, first use only...>&2
mkdir "%archive%.making" 2>nul
"%java%" %common% %flags% -XX:ArchiveClassesAtExit="%archive%.new" -cp "%jars%" dev.regente.cli.Main train %kind% "%archive%.making" >nul 2>&1 <nul
if exist "%archive%.new" move /y "%archive%.new" "%archive%" >nul 2>&1
rmdir /s /q "%archive%.making" 2>nul
:archived
if exist "%archive%" set common=%common% "-XX:SharedArchiveFile=%archive%"

:run
rem Programs that start nodes themselves ask for the command instead, one word a line.
if not defined REGENTE_PRINT goto begin
call :print "%java%"
for %%w in (%common% %flags% %REGENTE_JAVA_OPTS%) do call :print %%w
echo -cp
call :print "%jars%%more%"
echo dev.regente.cli.Main
for %%w in (%*) do call :print %%w
exit /b 0

:begin
if defined clicked goto clicked
if "%~1"=="run" goto typed
endlocal & "%java%" %common% %flags% "-Dregente.launcher=%home%\regente.cmd" %REGENTE_JAVA_OPTS% -cp "%jars%%more%" dev.regente.cli.Main %*
exit /b %ERRORLEVEL%

rem java.exe would replace a pattern such as *.yaml with the names of files, so these arguments are passed in a variable
:typed
endlocal & setlocal DisableDelayedExpansion & set REGENTE_STARTS="%java%" %common% %flags% "-Dregente.launcher=%home%\regente.cmd" %REGENTE_JAVA_OPTS% -cp "%jars%%more%"
set REGENTE_TYPED=%*
%REGENTE_STARTS% dev.regente.cli.Main run
exit /b %ERRORLEVEL%

:clicked
"%java%" %common% %flags% -cp "%jars%" dev.regente.cli.Main
echo.
echo Regente is a command-line program. To use it, right-click this folder, choose "Open in Terminal", and type:  .\regente demo
pause
exit /b 0

:fail
if defined clicked pause
exit /b 2

rem Prints a word without its quotes, whatever is in it.
:print
for /f "delims=" %%w in ("%~1") do echo %%w
exit /b 0

rem Builds a module and what it needs.
:maven
set "maven="
for %%m in (mvn.cmd mvn.bat) do if not "%%~$PATH:m"=="" set "maven=%%~$PATH:m"
if not defined maven (
    echo regente: Maven is needed to build Regente: install it, and put mvn on the PATH>&2
    exit /b 2
)
pushd "%home%"
call "%maven%" -B -T1C -Dstyle.color=never -pl %1 -am -Parchives -Dregente.lean -Dmaven.test.skip=true package >"%state%\build.log" 2>&1
set "status=%ERRORLEVEL%"
popd
if "%status%"=="0" exit /b 0
findstr ERROR "%state%\build.log" >&2
echo regente: the build failed; all of its output is in "%state%\build.log">&2
exit /b 2
