@echo off
rem The revtree command of an installation on Windows. Put this folder on the PATH. It needs Java 25 or newer.
rem REVTREE_JAVA_OPTS has options for the JVM.
setlocal DisableDelayedExpansion

set "revtree_java=%JAVA_HOME%\bin\java.exe"
if not exist "%revtree_java%" for %%f in (java.exe) do set "revtree_java=%%~$PATH:f"
if not defined revtree_java (
    echo revtree: no java found: install Java 25 or newer, or set JAVA_HOME to it 1>&2
    exit /b 127
)
if not defined REVTREE_PROTOC set "REVTREE_PROTOC=%~dp0..\lib\protoc.exe"

rem java.exe would change arguments: it knows only the ANSI code page, and expands wildcards. A variable arrives whole.
rem Quotes around the assignment would turn the quoted parts of the arguments into unquoted ones.
set revtree_arguments=%*
"%revtree_java%" -XX:-UsePerfData -Dsun.misc.unsafe.memory.access=allow -Drevtree.argumentsVariable=revtree_arguments %REVTREE_JAVA_OPTS% -jar "%~dp0..\lib\revtree.jar"
exit /b %ERRORLEVEL%
