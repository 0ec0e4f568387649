<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- The project of a user, for the checks `libraries` and `clone`. -->
  <groupId>example</groupId>
  <artifactId>user</artifactId>
  <version>1</version>

  <properties>
    <!-- Only read, to save downloads. -->
    <downloaded>file://${user.home}/.m2/repository</downloaded>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.grove</groupId>
      <artifactId>grove-client</artifactId>
      <version>${grove.version}</version>
    </dependency>
  </dependencies>

  <pluginRepositories>
    <pluginRepository>
      <id>downloaded</id>
      <url>${downloaded}</url>
    </pluginRepository>
  </pluginRepositories>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.9.0</version>
        <configuration>
          <includeScope>runtime</includeScope>
          <outputFile>classpath</outputFile>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>from-a-folder</id>
      <activation>
        <property>
          <name>grove.folder</name>
        </property>
      </activation>
      <repositories>
        <repository>
          <id>grove</id>
          <url>file://${grove.folder}</url>
        </repository>
        <repository>
          <id>downloaded</id>
          <url>${downloaded}</url>
          <snapshots>
            <enabled>false</enabled>
          </snapshots>
        </repository>
      </repositories>
    </profile>
    <profile>
      <id>with-bom</id>
      <dependencyManagement>
        <dependencies>
          <dependency>
            <groupId>io.grove</groupId>
            <artifactId>grove-bom</artifactId>
            <version>${grove.version}</version>
            <type>pom</type>
            <scope>import</scope>
          </dependency>
        </dependencies>
      </dependencyManagement>
      <dependencies>
        <dependency>
          <groupId>io.grove</groupId>
          <artifactId>grove-test</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.grove</groupId>
          <artifactId>grove-spring-boot-starter</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
