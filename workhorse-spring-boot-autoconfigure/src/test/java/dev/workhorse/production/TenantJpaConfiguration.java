package dev.workhorse.production;

import javax.sql.DataSource;

import jakarta.persistence.EntityManagerFactory;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;

@Configuration(proxyBeanMethods = false)
class TenantJpaConfiguration {

	// tag::beans[]
	@Bean
	LocalContainerEntityManagerFactoryBean entityManagerFactory(DataSource dataSource) {
		LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
		// Hibernate works without these two lines, but jobs do not join its transactions
		factory.setDataSource(dataSource);
		factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
		factory.setPackagesToScan(LedgerEntry.class.getPackageName());
		TenantSchemas schemas = new TenantSchemas(dataSource);
		factory.getJpaPropertyMap().put("hibernate.multi_tenant_connection_provider", schemas);
		factory.getJpaPropertyMap().put("hibernate.tenant_identifier_resolver", schemas);
		return factory;
	}

	@Bean
	JpaTransactionManager transactionManager(EntityManagerFactory factory) {
		return new JpaTransactionManager(factory);
	}
	// end::beans[]

}
