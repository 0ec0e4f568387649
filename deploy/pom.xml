<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.grove</groupId>
    <artifactId>grove</artifactId>
    <version>0.3.0</version>
  </parent>

  <artifactId>grove-deploy</artifactId>
  <name>Grove :: deploy</name>
  <description>The distribution. Its own jar contains only the name of the commit and the logging configuration.</description>

  <dependencies>
    <dependency>
      <groupId>io.grove</groupId>
      <artifactId>grove-server</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grove</groupId>
      <artifactId>grove-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grove</groupId>
      <artifactId>grove-ensemble</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grove</groupId>
      <artifactId>grove-migration</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grove</groupId>
      <artifactId>grove-tools</artifactId>
    </dependency>
    <!-- Built with the rest and not installed; the launcher of a source checkout adds it for `grove chaos`. -->
    <dependency>
      <groupId>io.grove</groupId>
      <artifactId>grove-chaos</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Runs during the build, and is not installed either. -->
    <dependency>
      <groupId>io.grove</groupId>
      <artifactId>grove-openapi</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- Records the commit for SourceCommit, unless -Dgrove.commit names it. An equal file stays untouched. -->
            <id>commit</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target xmlns:if="ant:if">
                <available property="git.checkout" file="${project.basedir}/../.git"/>
                <!-- A checkout may come from an IDE's own Git, with no git on the PATH. -->
                <exec if:set="git.checkout" executable="git" dir="${project.basedir}/.."
                      outputproperty="git.said" errorproperty="git.error" resultproperty="git.exit"
                      failifexecutionfails="false">
                  <arg line="--git-dir=.git describe --always --dirty --abbrev=12 --exclude=*"/>
                </exec>
                <condition property="grove.commit" value="${git.said}" else="unknown">
                  <equals arg1="${git.exit}" arg2="0"/>
                </condition>
                <echo file="${project.build.directory}/commit.txt" message="${grove.commit}"/>
                <copy todir="${project.build.outputDirectory}/io/grove/deploy" overwrite="true">
                  <fileset file="${project.build.directory}/commit.txt">
                    <different targetdir="${project.build.outputDirectory}/io/grove/deploy"/>
                  </fileset>
                </copy>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- The assembly only adds files. After a library update, both versions would be on the class path. -->
            <id>outdated-jars</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <pathconvert property="current.jars" refid="maven.runtime.classpath" pathsep=",">
                  <flattenmapper/>
                </pathconvert>
                <delete>
                  <fileset dir="${project.build.directory}/grove-${project.version}/lib" erroronmissingdir="false"
                           includes="*.jar" excludes="grove-*.jar,${current.jars}"/>
                </delete>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <!-- Describes the calls with JSON; goes into the distribution. -->
            <id>openapi</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <classpathScope>test</classpathScope>
              <arguments>
                <argument>-classpath</argument>
                <classpath/>
                <argument>io.grove.deploy.openapi.OpenApiDocument</argument>
                <argument>${project.build.directory}/openapi.json</argument>
                <argument>${project.version}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-assembly-plugin</artifactId>
        <configuration>
          <finalName>grove-${project.version}</finalName>
          <appendAssemblyId>false</appendAssemblyId>
          <attach>false</attach>
        </configuration>
        <executions>
          <execution>
            <id>directory</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>
                <descriptor>src/main/assembly/directory.xml</descriptor>
              </descriptors>
            </configuration>
          </execution>
          <execution>
            <id>archive</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <tarLongFileMode>posix</tarLongFileMode>
              <descriptors>
                <descriptor>src/main/assembly/archive.xml</descriptor>
              </descriptors>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- target/bom.json: the libraries of the distribution, for deploy/release/build. -->
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>parts</id>
                <goals>
                  <goal>makeBom</goal>
                </goals>
                <configuration>
                  <projectType>application</projectType>
                  <includeBomSerialNumber>false</includeBomSerialNumber>
                  <includeProvidedScope>false</includeProvidedScope>
                  <outputFormat>json</outputFormat>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
