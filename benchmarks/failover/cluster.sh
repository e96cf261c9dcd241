# The servers of benchmarks/failover/run: etcd, three members of Patroni, and HAProxy. They all listen on loopback.
# The caller sets bin, port, work and logs.
# shellcheck shell=bash disable=SC2154

# Patroni's defaults, in seconds
ttl=30 loop_wait=10 retry_timeout=10
checks='inter 3s fall 3 rise 2 on-marked-down shutdown-sessions'

# Member n has the ports port + n for SQL, and port + 3 + n for Patroni. Member 1 begins as the primary.
members=(1 2 3)
etcd_url=http://127.0.0.1:$((port + 7))
etcd_peer_url=http://127.0.0.1:$((port + 8))
declare -A pid

# Prints the addresses of the given members.
addresses() {
	local member
	for member; do echo "127.0.0.1:$((port + member))"; done | paste -sd,
}

# Runs psql on whichever of the given addresses is the primary.
sql() {
	timeout 30 "$bin/psql" -XAtq -v ON_ERROR_STOP=1 \
		"postgresql://postgres@$1/postgres?target_session_attrs=read-write&connect_timeout=2" "${@:2}"
}

patroni_api() { curl -fsS --noproxy '*' --max-time 60 "http://127.0.0.1:$((port + 3 + $1))/$2" "${@:3}"; }

# Repeats a command until it succeeds. The arguments are the max seconds, what is awaited, and the command.
await() {
	local deadline=$((SECONDS + $1))
	until "${@:3}" >> "$logs/waits.log" 2>&1; do
		[ $SECONDS -lt $deadline ] || { echo "Waited $1 seconds for $2; see $logs" >&2; return 1; }
		sleep 0.25
	done
}

require_free_ports() {
	local each
	for each in $(seq "$port" $((port + 8))); do
		if grep -qsE ":$(printf %04X "$each") 0+:0000 0A " /proc/net/tcp /proc/net/tcp6; then
			echo "Port $each is in use. Set PORT to the first of nine free ones." >&2
			exit 1
		fi
	done
}

# Starts a server under a name. PostgreSQL refuses to run as root.
start_server() {
	local user=()
	[ "$EUID" != 0 ] || user=(setpriv --reuid nobody --regid nogroup --clear-groups)
	env -C "$work/cluster" HOME="$work/cluster" "${user[@]}" "${@:2}" > "$logs/$1.log" 2>&1 &
	pid[$1]=$!
	disown
}

start_member() {
	cat > "$work/cluster/member$1.yml" <<- END
		scope: shop
		name: member$1
		etcd3: {url: "$etcd_url"}
		restapi: {listen: "$(addresses $((3 + $1)))", connect_address: "$(addresses $((3 + $1)))"}
		watchdog: {mode: "off"}
		bootstrap:
		  initdb: [{encoding: UTF8}, {auth: trust}]
		  dcs:
		    ttl: $ttl
		    loop_wait: $loop_wait
		    retry_timeout: $retry_timeout
		    synchronous_mode: true
		    synchronous_mode_strict: true
		    # An asynchronous standby can be ahead of the promoted one. Commits would then wait until it is rewound.
		    synchronous_node_count: 2
		postgresql:
		  listen: "$(addresses "$1")"
		  connect_address: "$(addresses "$1")"
		  bin_dir: "$bin"
		  data_dir: "$work/cluster/member$1"
		  pgpass: "$work/cluster/member$1.pgpass"
		  authentication: {superuser: {username: postgres}, replication: {username: replicator}}
		  basebackup: {checkpoint: fast}
		  # With mmap, a killed server leaves no files in /dev/shm.
		  parameters: {unix_socket_directories: "$work/cluster", dynamic_shared_memory_type: mmap}
	END
	start_server "member$1" patroni "member$1.yml"
}

start_haproxy() {
	local member
	cat > "$work/cluster/haproxy.cfg" <<- END
		global
		  maxconn 200
		listen primary
		  bind 127.0.0.1:$port
		  mode tcp
		  timeout connect 5s
		  timeout client 1h
		  timeout server 1h
		  option httpchk OPTIONS /primary
		  default-server check $checks
	END
	for member in "${members[@]}"; do
		echo "  server member$member $(addresses "$member") port $((port + 3 + member))"
	done >> "$work/cluster/haproxy.cfg"
	start_server haproxy haproxy -db -f haproxy.cfg
	await 60 HAProxy sql "127.0.0.1:$port" -c select
}

standbys_are_synchronous() { patroni_api 2 synchronous && patroni_api 3 synchronous; }

start_cluster() {
	mkdir "$work/cluster"
	[ "$EUID" != 0 ] || chown nobody "$work/cluster"
	start_server etcd etcd --data-dir etcd --listen-client-urls "$etcd_url" --advertise-client-urls "$etcd_url" \
		--listen-peer-urls "$etcd_peer_url" --initial-advertise-peer-urls "$etcd_peer_url" \
		--initial-cluster "default=$etcd_peer_url"
	await 60 etcd curl -fsS --noproxy '*' --max-time 5 "$etcd_url/health"
	start_member 1
	await 120 'the primary' patroni_api 1 primary
	start_member 2
	start_member 3
	await 180 'the standbys' standbys_are_synchronous
}

# Stops a named process, its descendants and its PostgreSQL, which Patroni detaches, and prints their ids.
# Parents come first, so that they start no further child.
freeze() {
	local lock=$work/cluster/$1/postmaster.pid processes=("${pid[$1]}")
	[ ! -s "$lock" ] || processes+=("$(sed -n '1s/^-\?//p' "$lock")")
	while [ ${#processes[@]} -gt 0 ]; do
		kill -STOP "${processes[@]}" 2> /dev/null || true
		printf '%s\n' "${processes[@]}"
		mapfile -t processes < <(IFS=, && pgrep -P "${processes[*]}")
	done
}

destroy() {
	local lock=$work/cluster/$1/postmaster.pid processes
	mapfile -t processes < <(freeze "$1")
	kill -KILL "${processes[@]}" 2> /dev/null || true
	# A killed server leaves the segment of shared memory that its lock file names.
	[ ! -f "$lock" ] || ipcrm -m "$(awk 'NR == 7 { print $2 }' "$lock")" 2> /dev/null || true
	unset "pid[$1]"
}

destroy_all() {
	local name
	for name in "${!pid[@]}"; do destroy "$name"; done
	# The kernel needs a moment to release their ports and files.
	sleep 1
	rm -rf "$work/cluster"
}
