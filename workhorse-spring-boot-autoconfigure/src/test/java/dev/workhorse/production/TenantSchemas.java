package dev.workhorse.production;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;

import javax.sql.DataSource;

import dev.workhorse.docs.TenantInterceptor;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;
import org.hibernate.engine.jdbc.connections.spi.AbstractDataSourceBasedMultiTenantConnectionProviderImpl;

/**
 * Gives Hibernate the thread's tenant, and a connection in that tenant's schema.
 */
class TenantSchemas extends AbstractDataSourceBasedMultiTenantConnectionProviderImpl<String>
		implements CurrentTenantIdentifierResolver<String> {

	private final DataSource dataSource;

	TenantSchemas(DataSource dataSource) {
		this.dataSource = dataSource;
	}

	// tag::methods[]
	@Override
	public String resolveCurrentTenantIdentifier() {
		return Objects.requireNonNullElse(TenantInterceptor.tenant.get(), "public");
	}

	@Override
	public Connection getConnection(String tenant) throws SQLException {
		Connection connection = this.dataSource.getConnection();
		connection.setSchema(tenant);
		return connection;
	}

	@Override
	public void releaseConnection(String tenant, Connection connection) throws SQLException {
		try (connection) {
			connection.setSchema("public");
		}
	}
	// end::methods[]

	@Override
	public boolean validateExistingCurrentSessions() {
		return false;
	}

	@Override
	protected DataSource selectAnyDataSource() {
		return this.dataSource;
	}

	@Override
	protected DataSource selectDataSource(String tenant) {
		return this.dataSource;
	}

}
