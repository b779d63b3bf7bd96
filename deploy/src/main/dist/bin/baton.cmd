@echo off
rem Starts the coordinator ("baton server ...") or the CLI (any other subcommand) on Windows.
rem BATON_HEAP sets the coordinator's maximum heap size (default: 512m). BATON_JAVA_OPTS adds JVM options.
rem Java 25 or later is required. It is looked up in BATON_JAVA_HOME, JAVA_HOME and PATH, in that order.
setlocal

set "BATON_JAVA=java.exe"
if defined JAVA_HOME set "BATON_JAVA=%JAVA_HOME%\bin\java.exe"
if defined BATON_JAVA_HOME set "BATON_JAVA=%BATON_JAVA_HOME%\bin\java.exe"
if "%BATON_JAVA%"=="java.exe" for %%j in (java.exe) do set "BATON_JAVA=%%~$PATH:j"
if not exist "%BATON_JAVA%" goto no_java

set "BATON_LIB=%~dp0..\lib"
set "BATON_OPTIONS=--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -XX:TieredStopAtLevel=1 -Dio.grpc.netty.shaded.io.netty.jfr.enabled=false -Dslf4j.internal.verbosity=WARN"
if "%~1"=="server" goto server
if "%~1"=="run" goto no_run

"%BATON_JAVA%" %BATON_OPTIONS% -Djdk.console=java.base -Dio.grpc.netty.shaded.io.netty.transport.noNative=true -Dslf4j.provider=org.slf4j.simple.SimpleServiceProvider -Dorg.slf4j.simpleLogger.defaultLogLevel=off %BATON_JAVA_OPTS% -cp "%BATON_LIB%\*;%BATON_LIB%\certs\*;%BATON_LIB%\kubernetes\*" io.baton.cli.Main %*
exit /b %ERRORLEVEL%

:server
if not defined BATON_HEAP set "BATON_HEAP=512m"
"%BATON_JAVA%" %BATON_OPTIONS% -Xmx%BATON_HEAP% -XX:+ExitOnOutOfMemoryError -Dslf4j.provider=ch.qos.logback.classic.spi.LogbackServiceProvider -Dorg.apache.ratis.thirdparty.io.netty.allocator.useCacheForAllThreads=false %BATON_JAVA_OPTS% -cp "%BATON_LIB%\*" io.baton.coordinator.Main %*
exit /b %ERRORLEVEL%

:no_java
echo baton: no Java found: install Java 25 or later, or set JAVA_HOME 1>&2
exit /b 2

:no_run
echo baton: "baton run" is not available on Windows; use it in WSL or in a Linux container 1>&2
exit /b 2
