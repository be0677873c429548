<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.althing</groupId>
    <artifactId>althing</artifactId>
    <version>0.1.0</version>
  </parent>
  <artifactId>routers</artifactId>
  <name>Althing :: routers</name>
  <description>Steers the proxies and clusters that teams already run</description>
  <dependencies>
    <dependency>
      <groupId>io.althing</groupId>
      <artifactId>region-agent</artifactId>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-httpclient-jdk</artifactId>
    </dependency>
    <dependency>
      <groupId>io.althing</groupId>
      <artifactId>support</artifactId>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>io.althing</groupId>
      <artifactId>model</artifactId>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>io.althing</groupId>
      <artifactId>gateway</artifactId>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
