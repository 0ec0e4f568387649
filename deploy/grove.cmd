@echo off
rem Grove's launcher for Windows, for development only. Like the script "grove", it reads JAVA_HOME, GROVE_HEAP,
rem GROVE_JAVA_OPTS and GROVE_SERVER_JAVA_OPTS. In a source checkout, it runs the distribution that Maven has built.
rem This file avoids parenthesized blocks, because an expanded path such as "Program Files (x86)" would end the block.
setlocal DisableDelayedExpansion
set "GROVE_LAUNCHER=%~f0"
for %%d in ("%~dp0..") do set "_grove_home=%%~fd"
if exist "%_grove_home%\lib\grove-*.jar" goto find_java

for /f "delims=" %%d in ('dir /b /ad "%~dp0target\grove-*" 2^>nul') do set "_grove_home=%~dp0target\%%d"
set "GROVE_LAUNCHER=%_grove_home%\bin\grove.cmd"
if exist "%GROVE_LAUNCHER%" goto find_java
>&2 echo grove: build the distribution first, with: mvn -B -DskipTests package
exit /b 2

:find_java
set "_grove_java=java.exe"
if defined JAVA_HOME set "_grove_java=%JAVA_HOME:"=%\bin\java.exe"
rem "java -fullversion" is fast, because it starts no JVM. It prints a line such as: openjdk full version "25.0.3+9"
set "_grove_version=0"
for /f "tokens=2-4" %%a in ('call "%_grove_java%" -fullversion 2^>^&1') do if "%%a"=="full" set "_grove_version=%%~c"
for /f "delims=.+-" %%a in ("%_grove_version%") do if %%a GEQ 25 goto run
>&2 echo grove: Java 25 or newer is needed; set JAVA_HOME, or put java on the PATH
exit /b 2

:run
if not defined GROVE_HEAP set "GROVE_HEAP=512m"
set _grove_flags="-Dlogback.configurationFile=%_grove_home%\conf\logback-client.xml" %GROVE_JAVA_OPTS%
rem WindowsJvm.java adds the same flags for the members of "grove up".
if "%~1"=="server" set _grove_flags=-XX:+ExitOnOutOfMemoryError ^
  "-Dlogback.configurationFile=%_grove_home%\conf\logback.xml" %GROVE_JAVA_OPTS% %GROVE_SERVER_JAVA_OPTS%
rem WindowsArguments.java compares this variable with the arguments, to detect characters that Java could not decode.
set GROVE_COMMAND_LINE=%*
"%_grove_java%" -XX:+IgnoreUnrecognizedVMOptions --sun-misc-unsafe-memory-access=allow ^
  --enable-native-access=ALL-UNNAMED --enable-final-field-mutation=ALL-UNNAMED -XX:TieredStopAtLevel=1 ^
  -Xmx%GROVE_HEAP% -ea:io.grove... ^
  "-Djava.util.logging.config.file=%_grove_home%\conf\logging.properties" %_grove_flags% ^
  -cp "%_grove_home%\lib\*" io.grove.tools.GroveMain %*
exit /b %ERRORLEVEL%
