# Shared by the scripts beside it, which find PostgreSQL through PGHOST, PGPORT, PGUSER and PGPASSWORD. Each works in a
# database of its own, and keeps its logs in $work.
# shellcheck shell=bash

export PGHOST=${PGHOST:-localhost} PGPORT=${PGPORT:-5432} PGUSER=${PGUSER:-postgres}
export PGOPTIONS='-c client_min_messages=warning'

database=workhorse_compatibility_$$
password=$(jq -rn '$ENV.PGPASSWORD // "" | @uri')
export jdbc_url="jdbc:postgresql://$PGHOST:$PGPORT/$database?user=$PGUSER&password=$password"
export JDK_JAVA_OPTIONS='-Xmx400m -XX:+UseSerialGC -XX:TieredStopAtLevel=1'
work=target/compatibility/$(basename "$0")
rm -rf "$work"
mkdir -p "$work"

clean_up() {
	jobs -pr | xargs -r kill -9
	dropdb --if-exists --force "$database"
}
trap clean_up EXIT

new_database() {
	dropdb --if-exists --force "$database"
	createdb "$database"
}

sql() {
	psql -XqAt -v ON_ERROR_STOP=1 -d "$database" "$@"
}

is_true() {
	[ "$(sql -c "select $1")" = t ]
}

fail() {
	echo "FAILED: $1 (see $work)" >&2
	exit 1
}

# await <description> <command>...
await() {
	local description=$1 deadline=$((SECONDS + 240))
	shift
	until "$@"; do
		[ $SECONDS -lt $deadline ] || fail "timed out waiting for $description"
		sleep 1
	done
}

# expect <description> <expected> <actual>
expect() {
	[ "$2" = "$3" ] || fail "$1: expected '$2', but was '$3'"
	echo "ok: $1"
}
