package dev.workhorse.testsupport;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/**
 * Reserves TCP ports for servers that bind them later, or stop and bind them again. The
 * ports lie below those that operating systems give to clients. This JVM holds the UDP
 * port of the same number until it ends, so no other test JVM chooses the port meanwhile.
 */
final class Ports {

	private static final int FIRST = 20_000;

	private static final int COUNT = 12_000;

	private static final List<DatagramSocket> RESERVATIONS = new ArrayList<>();

	private Ports() {
	}

	static int reserve() {
		// Clients of a JVM that has just ended may still call its ports.
		return reserve(FIRST + (int) (ProcessHandle.current().pid() % COUNT));
	}

	static synchronized int reserve(int preferred) {
		for (int tries = 0; tries < COUNT; tries++) {
			int port = FIRST + (preferred - FIRST + tries) % COUNT;
			if (tryToReserve(port)) {
				return port;
			}
		}
		throw new IllegalStateException("No port from %d to %d is free".formatted(FIRST, FIRST + COUNT - 1));
	}

	private static boolean tryToReserve(int port) {
		try {
			RESERVATIONS.add(new DatagramSocket(port, InetAddress.getLoopbackAddress()));
			new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
			return true;
		}
		catch (IOException ex) {
			return false;
		}
	}

}
