<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- Without a parent, whose versions of other libraries would be forced on everybody who imports this. -->
  <groupId>io.grove</groupId>
  <artifactId>grove-bom</artifactId>
  <version>@VERSION@</version>
  <packaging>pom</packaging>
  <name>Grove :: BOM</name>
  <description>The versions of Grove's libraries that belong together.</description>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.grove</groupId>
        <artifactId>grove-api</artifactId>
        <version>@VERSION@</version>
      </dependency>
      <dependency>
        <groupId>io.grove</groupId>
        <artifactId>grove-client</artifactId>
        <version>@VERSION@</version>
      </dependency>
      <dependency>
        <groupId>io.grove</groupId>
        <artifactId>grove-spring-boot-starter</artifactId>
        <version>@VERSION@</version>
      </dependency>
      <dependency>
        <groupId>io.grove</groupId>
        <artifactId>grove-test</artifactId>
        <version>@VERSION@</version>
      </dependency>
    </dependencies>
  </dependencyManagement>
</project>
