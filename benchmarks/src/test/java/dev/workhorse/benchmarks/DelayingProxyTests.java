package dev.workhorse.benchmarks;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Random;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class DelayingProxyTests {

	private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

	@Test
	void delaysBothDirectionsAndDeliversEverythingBeforeTheEnd() throws IOException {
		// about 300 chunks, whose delays would add up to a minute if they did not overlap
		byte[] answer = new byte[20_000_000];
		new Random(1).nextBytes(answer);
		try (ServerSocket listener = new ServerSocket(0, 1, LOOPBACK);
				DelayingProxy proxy = new DelayingProxy(listener.getLocalPort());
				Socket client = new Socket(LOOPBACK, proxy.port());
				Socket server = listener.accept()) {
			client.setSoTimeout(60_000);
			server.setSoTimeout(60_000);
			proxy.delayBy(400);
			long start = System.nanoTime();
			client.getOutputStream().write(7);
			assertThat(server.getInputStream().read()).isEqualTo(7);
			server.getOutputStream().write(answer);
			server.shutdownOutput();
			byte[] received = client.getInputStream().readAllBytes();
			assertThat(Duration.ofNanos(System.nanoTime() - start)).isBetween(Duration.ofMillis(400),
					Duration.ofSeconds(30));
			assertThat(Arrays.mismatch(received, answer)).isEqualTo(-1);
		}
	}

}
