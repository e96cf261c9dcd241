package dev.workhorse.autoconfigure.internal.handler;

import java.util.List;

import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobFailure;
import dev.workhorse.handler.JobFailureHandler;
import dev.workhorse.handler.JobHandler;
import org.junit.jupiter.api.Test;

import org.springframework.aot.generate.GenerationContext;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.beans.factory.aot.AotServices;
import org.springframework.beans.factory.aot.BeanRegistrationAotContribution;
import org.springframework.beans.factory.aot.BeanRegistrationAotProcessor;
import org.springframework.beans.factory.aot.BeanRegistrationCode;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RegisteredBean;
import org.springframework.beans.factory.support.RootBeanDefinition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

class JobHandlerAotProcessorTests {

	private final RuntimeHints hints = new RuntimeHints();

	@Test
	void handlerMethodsPayloadsAndResultsAreKept() throws Exception {
		BeanRegistrationAotContribution contribution = process(Handler.class);
		GenerationContext context = mock(GenerationContext.class);
		given(context.getRuntimeHints()).willReturn(this.hints);
		contribution.applyTo(context, mock(BeanRegistrationCode.class));
		assertThat(RuntimeHintsPredicates.reflection()
			.onMethodInvocation(Handler.class.getDeclaredMethod("handle", List.class, JobContext.class)))
			.accepts(this.hints);
		assertThat(RuntimeHintsPredicates.reflection()
			.onMethodInvocation(Handler.class.getDeclaredMethod("giveUp", JobFailure.class))).accepts(this.hints);
		assertThat(RuntimeHintsPredicates.reflection().onType(Order.class)).accepts(this.hints);
		assertThat(RuntimeHintsPredicates.reflection().onType(Receipt.class)).accepts(this.hints);
		assertThat(RuntimeHintsPredicates.reflection().onType(JobContext.class)).rejects(this.hints);
	}

	@Test
	void otherBeansAreLeftAlone() {
		assertThat(process(String.class)).isNull();
	}

	private static BeanRegistrationAotContribution process(Class<?> beanClass) {
		DefaultListableBeanFactory beanFactory = new DefaultListableBeanFactory();
		beanFactory.registerBeanDefinition("bean", new RootBeanDefinition(beanClass));
		BeanRegistrationAotProcessor processor = AotServices.factories()
			.load(BeanRegistrationAotProcessor.class)
			.stream()
			.filter(JobHandlerAotProcessor.class::isInstance)
			.findFirst()
			.orElseThrow();
		return processor.processAheadOfTime(RegisteredBean.of(beanFactory, "bean"));
	}

	record Order(String id) {

	}

	record Receipt(String id) {

	}

	static class Handler {

		@JobFailureHandler("orders")
		void giveUp(JobFailure failure) {
		}

		@JobHandler("orders")
		Receipt handle(List<Order> orders, JobContext context) {
			return new Receipt(orders.get(0).id());
		}

	}

}
