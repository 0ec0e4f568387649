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

  <artifactId>grove-chaos</artifactId>
  <name>Grove :: deploy :: chaos</name>
  <description>Campaigns of faults against running members, and the checker of their histories. Not part of the distribution.</description>

  <dependencies>
    <dependency>
      <groupId>io.grove</groupId>
      <artifactId>grove-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grove</groupId>
      <artifactId>grove-ensemble</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.code.gson</groupId>
      <artifactId>gson</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
  </dependencies>
</project>
