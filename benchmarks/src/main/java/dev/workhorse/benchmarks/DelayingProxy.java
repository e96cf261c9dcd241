package dev.workhorse.benchmarks;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;

/**
 * A proxy on loopback that delays each direction by half of its delay. As on a network,
 * bytes keep their order, and their delays overlap.
 */
final class DelayingProxy implements AutoCloseable {

	private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

	private static final int BACKLOG = 400;

	private final ExecutorService threads = Executors.newCachedThreadPool();

	private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();

	private final ServerSocket listener;

	private final int serverPort;

	private volatile double delayMillis;

	DelayingProxy(int serverPort) throws IOException {
		this.serverPort = serverPort;
		this.listener = new ServerSocket(0, BACKLOG, LOOPBACK);
		this.threads.execute(this::accept);
	}

	int port() {
		return this.listener.getLocalPort();
	}

	/**
	 * Set the time that the proxy adds to a round trip, also on open connections.
	 */
	void delayBy(double millis) {
		this.delayMillis = millis;
	}

	private void accept() {
		try {
			while (true) {
				connect(this.listener.accept());
			}
		}
		catch (IOException ex) {
			if (!this.listener.isClosed()) {
				throw new UncheckedIOException("The proxy accepts no more connections", ex);
			}
		}
	}

	private synchronized void connect(Socket client) throws IOException {
		if (this.listener.isClosed()) {
			client.close();
			return;
		}
		try {
			Socket server = new Socket(LOOPBACK, this.serverPort);
			forward(client, server);
			forward(server, client);
		}
		catch (IOException ex) {
			// the client then reports that the server is gone
			client.close();
		}
	}

	private void forward(Socket from, Socket to) {
		BlockingQueue<Chunk> inFlight = new LinkedBlockingQueue<>();
		this.sockets.add(to);
		this.threads.execute(() -> receive(from, inFlight));
		this.threads.execute(() -> deliver(inFlight, to));
	}

	private void receive(Socket from, BlockingQueue<Chunk> inFlight) {
		byte[] buffer = new byte[65_536];
		try {
			InputStream input = from.getInputStream();
			for (int length = input.read(buffer); length > 0; length = input.read(buffer)) {
				long due = System.nanoTime() + (long) (this.delayMillis * 1e6 / 2);
				inFlight.add(new Chunk(due, Arrays.copyOf(buffer, length)));
			}
		}
		catch (IOException ex) {
			// a broken connection ends as a closed one does
		}
		inFlight.add(Chunk.END);
	}

	private void deliver(BlockingQueue<Chunk> inFlight, Socket to) {
		try (to) {
			to.setTcpNoDelay(true);
			for (Chunk chunk = inFlight.take(); chunk != Chunk.END; chunk = inFlight.take()) {
				while (chunk.due - System.nanoTime() > 0) {
					LockSupport.parkNanos(chunk.due - System.nanoTime());
				}
				to.getOutputStream().write(chunk.bytes);
			}
		}
		catch (IOException ex) {
			// closing this socket also ends the other direction
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		this.sockets.remove(to);
	}

	@Override
	public synchronized void close() throws IOException {
		this.listener.close();
		this.threads.shutdown();
		for (Socket socket : this.sockets) {
			socket.close();
		}
	}

	private static final class Chunk {

		static final Chunk END = new Chunk(0, new byte[0]);

		private final long due;

		private final byte[] bytes;

		Chunk(long due, byte[] bytes) {
			this.due = due;
			this.bytes = bytes;
		}

	}

}
