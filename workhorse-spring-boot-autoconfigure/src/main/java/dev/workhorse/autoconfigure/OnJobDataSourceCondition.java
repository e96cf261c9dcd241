package dev.workhorse.autoconfigure;

import java.util.Arrays;
import java.util.Objects;

import javax.sql.DataSource;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Matches if the application has a {@link DataSource} for jobs. {@link ConditionalOnBean}
 * alone misses a bean that is annotated with {@link WorkhorseDataSource} but is not a
 * default candidate.
 */
final class OnJobDataSourceCondition extends AnyNestedCondition {

	OnJobDataSourceCondition() {
		super(ConfigurationPhase.REGISTER_BEAN);
	}

	/**
	 * The application has an ordinary {@code DataSource}.
	 */
	@ConditionalOnBean(DataSource.class)
	static final class OnOrdinaryDataSource {

	}

	/**
	 * The application has a {@link WorkhorseDataSource}.
	 */
	@Conditional(AnnotatedDataSourceCondition.class)
	static final class OnAnnotatedDataSource {

	}

	/**
	 * Matches if a {@code DataSource} bean has the {@link WorkhorseDataSource}
	 * annotation. The check creates no bean.
	 */
	static final class AnnotatedDataSourceCondition implements Condition {

		@Override
		public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
			ListableBeanFactory beans = Objects.requireNonNull(context.getBeanFactory());
			return Arrays.stream(beans.getBeanNamesForType(DataSource.class, true, false))
				.anyMatch((name) -> beans.findAnnotationOnBean(name, WorkhorseDataSource.class, false) != null);
		}

	}

}
