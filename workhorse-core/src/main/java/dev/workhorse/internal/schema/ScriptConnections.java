package dev.workhorse.internal.schema;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

import javax.sql.DataSource;

import dev.workhorse.internal.sql.DriverStatements;

import org.springframework.jdbc.datasource.DelegatingDataSource;

/**
 * Provides connections that can run a script of several statements, whatever the driver's
 * settings. With {@code prepareThreshold=-1}, the driver would prepare all statements
 * before running the first, and fail on a table that the script has yet to create. With
 * {@code defaultRowFetchSize}, it would keep a cursor open for each query, and PostgreSQL
 * would refuse to alter the queried tables.
 */
public final class ScriptConnections extends DelegatingDataSource {

	public ScriptConnections(DataSource dataSource) {
		super(dataSource);
	}

	@Override
	public Connection getConnection() throws SQLException {
		Connection connection = super.getConnection();
		InvocationHandler handler = (proxy, method, arguments) -> {
			if (method.getName().equals("equals")) {
				return proxy == arguments[0];
			}
			try {
				Object result = (method.getName().equals("createStatement") && arguments == null)
						? DriverStatements.unprepared(connection) : method.invoke(connection, arguments);
				if (result instanceof Statement statement) {
					statement.setFetchSize(0);
				}
				return result;
			}
			catch (InvocationTargetException ex) {
				throw ex.getTargetException();
			}
		};
		return (Connection) Proxy.newProxyInstance(ScriptConnections.class.getClassLoader(),
				new Class<?>[] { Connection.class }, handler);
	}

}
