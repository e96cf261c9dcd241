package dev.workhorse.test;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

import org.junit.jupiter.api.Test;
import org.mockito.InOrder;

import org.springframework.util.function.ThrowingConsumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.inOrder;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;

class CrashableConnectionTests {

	private final Connection target = mock();

	private final List<String> points = new ArrayList<>();

	@Test
	void commitThroughTwoDataSourcesHasItsPointsOnce() {
		call(false, (connection) -> CrashableConnection.of(connection).commit());
		assertThat(this.points).containsExactly("before the commit", "after the commit");
	}

	@Test
	void restoringAutoCommitAfterACrashCommitsNothing() throws SQLException {
		call(true, (connection) -> {
			try {
				connection.commit();
			}
			finally {
				connection.setAutoCommit(true);
			}
		});
		InOrder order = inOrder(this.target);
		then(this.target).should(order).rollback();
		then(this.target).should(order).setAutoCommit(true);
		then(this.target).should(never()).commit();
	}

	@Test
	void connectionThatOutlivesItsHandlerWorksAgain() throws SQLException {
		AtomicReference<Connection> kept = new AtomicReference<>();
		call(true, (connection) -> {
			kept.set(connection);
			connection.commit();
		});
		kept.get().commit();
		then(this.target).should().commit();
	}

	private void call(boolean dies, ThrowingConsumer<Connection> handler) {
		CrashableHandlerCall call = new CrashableHandlerCall("job", "handler", new CallSites(getClass()),
				(point) -> this.points.add(point.event()) && dies);
		assertThat(call.survives(() -> handler.accept(CrashableConnection.of(this.target)))).isEqualTo(!dies);
	}

}
