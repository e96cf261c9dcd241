package dev.workhorse.testsupport;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Ports}.
 */
@Tag(Kind.PROCESS)
class PortsIntegrationTests {

	@Test
	void reservedPortStaysFreeForItsServerWhileAnotherJvmAsksForIt() throws IOException {
		int port = Ports.reserve();
		try (ChildJvm other = ChildJvm.of(Reserver.class).args(Integer.toString(port)).start()) {
			assertThat(other.awaitLine("reserved ")).isNotEqualTo("reserved " + port);
		}
		try (ServerSocket server = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
			assertThat(server.isBound()).isTrue();
		}
	}

	public static final class Reserver {

		public static void main(String[] args) {
			System.out.println("reserved " + Ports.reserve(Integer.parseInt(args[0])));
		}

	}

}
