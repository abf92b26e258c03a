// SPDX-License-Identifier: GPL-2.0-or-later
// An application with the defaults of HikariCP and of the JDBC driver.
// usage: Shop URL WORKERS SECONDS; shop.py describes its work and its output.
import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;

public class Shop {
    static void report(String kind, String rest) {
        System.out.println(kind + " " + System.nanoTime() / 1000000 + " "
            + Thread.currentThread().getName() + " " + rest.replace('\n', ' '));
    }

    static boolean attempt(HikariDataSource pool, String key, String seconds) {
        try (Connection connection = pool.getConnection();
             PreparedStatement insert = connection.prepareStatement("insert into requests values (?)");
             PreparedStatement work = connection.prepareStatement("select pg_sleep(" + seconds + ")")) {
            connection.setAutoCommit(false);
            insert.setString(1, key);
            insert.execute();
            work.execute();
            connection.commit();
            return true;
        } catch (SQLException error) {
            String state = error.getSQLState();
            if ("23505".equals(state))
                return true;
            report("error", (state == null ? "none" : state) + " " + error);
            return false;
        }
    }

    static void serve(HikariDataSource pool, String seconds) {
        for (;;) {
            String key = UUID.randomUUID().toString();
            while (!attempt(pool, key, seconds))
                LockSupport.parkNanos(200_000_000);
            report("ok", key);
        }
    }

    public static void main(String[] arguments) {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(arguments[0]);
        pool.setUsername(System.getenv("PGUSER"));
        pool.setPassword(System.getenv("PGPASSWORD"));
        for (int i = 0; i < Integer.parseInt(arguments[1]); i++)
            new Thread(() -> serve(pool, arguments[2]), String.valueOf(i)).start();
    }
}
