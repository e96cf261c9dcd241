# Measures the CPU time of .ci/run. Every two minutes, it also times a fixed workload, which shows how fast the host is
# under that load.
# shellcheck shell=bash

costs=target/gate-costs.txt

# Runs a command, and records its CPU time under a name. tini adopts the command's daemons, such as PostgreSQL, so that
# their time counts too.
measured() (
	TIMEFORMAT="%U %S $1"
	shift
	{ time tini -s -g -- "$@" 2>&3; } 3>&2 2>> "$costs"
)

start_measuring() {
	started=$(date --utc +%FT%TZ)
	mkdir -p target
	: > "$costs"
	while sleep 30; do
		measured workload java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xms128m -Xmx128m .ci/gate/FixedWorkload.java
		sleep 90
	done > /dev/null 2>&1 &
}

print_costs() {
	java -cp workhorse-test-support/target/classes dev.workhorse.testsupport.GateCost . "$started" "$costs"
}
