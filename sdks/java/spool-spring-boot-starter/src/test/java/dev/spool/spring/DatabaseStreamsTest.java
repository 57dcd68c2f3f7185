package dev.spool.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.spool.client.FakeSpool;
import dev.spool.client.NewTask;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.h2.tools.Server;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.support.TransactionTemplate;

/** What becomes of a task whose handler returns the rows of a cursor as a stream. */
class DatabaseStreamsTest {
  @Entity(name = "Parcel")
  static class Parcel {
    @Id int id;
    @ElementCollection List<String> labels = new ArrayList<>();
  }

  private static final String NUMBERS = "SELECT * FROM SYSTEM_RANGE(1, 10)";
  private static final String PARCELS = "from Parcel order by id";
  private static final DataSource DATABASE = databaseAt("jdbc:h2:mem:streams;DB_CLOSE_DELAY=-1");
  private static EntityManagerFactory sessions;

  @BeforeAll
  static void startHibernate() {
    var vendor = new HibernateJpaVendorAdapter();
    vendor.setGenerateDdl(true);
    var factory = new LocalContainerEntityManagerFactoryBean();
    factory.setDataSource(DATABASE);
    factory.setJpaVendorAdapter(vendor);
    factory.setManagedTypes(PersistenceManagedTypes.of(Parcel.class.getName()));
    factory.afterPropertiesSet();
    sessions = factory.getObject();
    new JdbcTemplate(DATABASE).update("INSERT INTO Parcel (id) " + NUMBERS);
  }

  @AfterAll
  static void stopHibernate() {
    sessions.close();
  }

  private static DataSource databaseAt(String url) {
    var database = new JdbcDataSource();
    database.setURL(url);
    return database;
  }

  /** Has a middleware, as every worker of the starter does. */
  private static FakeSpool.Run run(Callable<Object> handler) {
    var spool = new FakeSpool();
    spool
        .worker("q")
        .handleOthers(Integer.class, task -> handler.call())
        .middleware((task, next) -> next.call())
        .start();
    return spool.run("q", NewTask.of(1));
  }

  private static void expectNoResult(Callable<Object> handler) {
    var run = run(handler);
    assertThat(run.error()).isEmpty();
    assertThatThrownBy(() -> run.result(Object.class)).hasMessageContaining("result is missing");
  }

  private static Stream<Integer> numbersOf(JdbcTemplate jdbc) {
    return jdbc.queryForStream(NUMBERS, (row, index) -> row.getInt(1));
  }

  private static Integer nextOf(ResultSet cursor) {
    try {
      return cursor.next() ? cursor.getInt(1) : 0;
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Stream<Parcel> parcelsOf(EntityManager session) {
    return session.createQuery(PARCELS, Parcel.class).getResultStream();
  }

  @Test
  void storesTheRowsOfAnOpenCursor() {
    assertThat(run(() -> numbersOf(new JdbcTemplate(DATABASE))).result(int[].class)).hasSize(10);
    try (var session = sessions.createEntityManager()) {
      assertThat(run(() -> parcelsOf(session).map(parcel -> parcel.id)).result(int[].class))
          .hasSize(10);
    }
  }

  @Test
  void completesIfTheHandlerHasClosedItsCursor() {
    expectNoResult(() -> {
      try (var connection = DATABASE.getConnection();
          var statement = connection.createStatement();
          var cursor = statement.executeQuery(NUMBERS)) {
        return Stream.generate(() -> nextOf(cursor)).takeWhile(number -> number > 0);
      }
    });
    expectNoResult(() -> {
      try (var numbers = numbersOf(new JdbcTemplate(DATABASE))) {
        return numbers.map(number -> -number);
      }
    });
    var transaction = new TransactionTemplate(new DataSourceTransactionManager(DATABASE));
    expectNoResult(() -> transaction.execute(status -> numbersOf(new JdbcTemplate(DATABASE))));
  }

  @Test
  void completesIfTheSessionOfAResultStreamHasEnded() {
    expectNoResult(() -> {
      try (var session = sessions.createEntityManager()) {
        return parcelsOf(session).map(parcel -> parcel.id);
      }
    });
    var transaction = new TransactionTemplate(new JpaTransactionManager(sessions));
    var shared = SharedEntityManagerCreator.createSharedEntityManager(sessions);
    expectNoResult(() -> transaction.execute(status -> parcelsOf(shared).map(parcel -> parcel.id)));
  }

  @Test
  void completesAtAnyItemThatNeedsAnEndedSession() {
    for (int loaded : List.of(0, 5)) {
      expectNoResult(() -> {
        try (var session = sessions.createEntityManager()) {
          List<Parcel> parcels = session.createQuery(PARCELS, Parcel.class).getResultList();
          parcels.subList(0, loaded).forEach(parcel -> assertThat(parcel.labels).isEmpty());
          return parcels.stream().map(parcel -> parcel.labels.size());
        }
      });
    }
  }

  @Test
  void retriesIfTheCursorIsClosedAfterTheFirstRow() {
    try (var session = sessions.createEntityManager()) {
      var transaction = session.getTransaction();
      transaction.begin();
      var run = run(() -> parcelsOf(session).map(parcel -> commitAtTheFifth(session, parcel)));
      assertThat(run.error()).isPresent();
    }
  }

  private static int commitAtTheFifth(EntityManager session, Parcel parcel) {
    if (parcel.id == 5) {
      session.getTransaction().commit();
    }
    return parcel.id;
  }

  @Test
  void retriesIfTheDatabaseGoesAwayInTheMiddleOfTheRows() throws SQLException {
    Server server = Server.createTcpServer("-tcpPort", "0").start();
    try {
      var jdbc =
          new JdbcTemplate(
              databaseAt("jdbc:h2:tcp://localhost:" + server.getPort() + "/mem:streams"));
      jdbc.setFetchSize(5);
      Stream<Integer> numbers = numbersOf(jdbc);
      server.stop();
      assertThat(run(() -> numbers).error()).isPresent();
    } finally {
      server.stop();
    }
  }
}
