<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.grove</groupId>
    <artifactId>grove</artifactId>
    <version>0.3.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>grove-tools</artifactId>
  <name>Grove :: server :: tools</name>
  <description>The main class, and the commands that need more than a client.</description>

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
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grove</groupId>
      <artifactId>grove-ratis-statemachine</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.grove</groupId>
      <artifactId>grove-test-log</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
