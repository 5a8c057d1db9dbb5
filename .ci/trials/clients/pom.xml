<?xml version="1.0" encoding="UTF-8"?>
<!-- Names what Jetcd.java needs. The client brings its own gRPC and Netty, which must not meet those of the product. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.parley</groupId>
  <artifactId>parley-try-jetcd</artifactId>
  <version>1</version>
  <dependencies>
    <dependency>
      <groupId>io.etcd</groupId>
      <artifactId>jetcd-core</artifactId>
      <version>0.8.7</version>
    </dependency>
  </dependencies>
</project>
