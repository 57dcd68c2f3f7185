/** Which frames are not the application's. Java and .NET print no telling path, so their libraries are known by name. */

const startsWithOneOf = (names: string): RegExp =>
  new RegExp(`^(?:${names.trim().replaceAll('.', '\\.').split(/\s+/).join('|')})[./]`);

export const libraryPackage = startsWithOneOf(`
  java javax jakarta jdk sun com.sun kotlin kotlinx scala groovy clojure akka reactor feign okhttp3 okio retrofit2
  dev.spool.client dev.spool.spring dev.failsafe ch.qos freemarker net.bytebuddy oracle redis.clients
  software.amazon tools.jackson
  com.amazonaws com.azure com.datastax com.fasterxml com.github.benmanes com.google com.microsoft com.mongodb
  com.mysql com.oceanbase com.rabbitmq com.squareup com.stripe com.zaxxer
  io.github.resilience4j io.grpc io.ktor io.lettuce io.micrometer io.micronaut io.netty io.opentelemetry io.quarkus
  io.r2dbc io.reactivex io.smallrye io.undertow io.vertx
  org.apache org.aspectj org.bouncycastle org.codehaus org.eclipse org.elasticsearch org.glassfish org.h2
  org.hibernate org.jboss org.jdbi org.jooq org.json org.junit org.mariadb org.mybatis org.postgresql org.redisson
  org.slf4j org.springframework org.sqlite org.thymeleaf org.yaml
  System Microsoft Interop Amazon AutoMapper Azure Castle Confluent Dapper FluentValidation Google Grpc MailKit
  MediatR MongoDB MySql MySqlConnector Newtonsoft Npgsql Oracle Polly RabbitMQ Refit RestSharp StackExchange Stripe
`);

/** Proxies and bridges, whose names differ from one start to the next. */
export const generatedCode =
  /\$\$(?:Lambda|Enhancer|FastClass|Spring)|\$(?:Proxy\d|HibernateProxy|ByteBuddy)|_ClientProxy|\.access\$\d|^lambda_method|^InvokeStub_/;

/** A linked copy of Spool's client is outside `node_modules`. */
export const nodeLibraryPath =
  /^(?:node:|internal\/|native$|<anonymous>$|index \d)|node_modules[\\/]|libs[\\/]client[\\/]dist[\\/]/;

export const pythonLibraryPath =
  /^<frozen |(?:site|dist)-packages[\\/]|[\\/]lib(?:64)?[\\/]python\d|\\Lib\\|[\\/]spool[\\/]_|\.pyx$/;

export const goLibraryPath = /\/pkg\/mod\/|\/vendor\/|@v\d/;

export const goStandardPackage = startsWithOneOf(`
  archive bufio bytes compress container context crypto database/sql encoding errors fmt html image internal io iter
  log maps math mime net os path reflect regexp runtime slices sort strconv strings sync syscall testing text time
`);
