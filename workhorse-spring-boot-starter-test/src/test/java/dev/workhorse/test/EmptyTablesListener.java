package dev.workhorse.test;

import org.springframework.core.annotation.Order;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;
import org.springframework.test.context.transaction.TransactionalTestExecutionListener;

/**
 * Empties the tables of {@link BuildDatabase} before each test. This happens outside the
 * test's transaction, whose rollback would bring the rows back.
 */
@Order(TransactionalTestExecutionListener.ORDER - 1)
final class EmptyTablesListener implements TestExecutionListener {

	@Override
	public void beforeTestMethod(TestContext test) {
		new JdbcTemplate(BuildDatabase.DATABASE.dataSource())
			.execute("delete from invoice; delete from note; delete from trail; delete from bill");
	}

}
