# Installs the programs that .ci/run needs.
# shellcheck shell=bash

install_packages() {
	local missing=() sudo
	if grep -qsx ID=debian /etc/os-release; then
		command -v chromium-headless-shell > /dev/null || missing+=(chromium-headless-shell fonts-dejavu-core)
	else
		command -v chromium > /dev/null || missing+=(chromium fonts-dejavu-core)
	fi
	command -v shellcheck > /dev/null || missing+=(shellcheck)
	command -v npm > /dev/null || missing+=(npm)
	command -v curl > /dev/null || missing+=(curl)
	command -v gpg-agent > /dev/null || missing+=(gnupg)
	command -v tini > /dev/null || missing+=(tini)
	command -v zip > /dev/null || missing+=(zip)
	[ -x /usr/sbin/pgbouncer ] || missing+=(pgbouncer)
	[ -x /usr/sbin/pgpool ] || missing+=(pgpool2)
	# for pg_dump and psql, with a server that they can dump
	compgen -G '/usr/lib/postgresql/1[5-9]/bin/initdb' > /dev/null || missing+=(postgresql)
	if [ ${#missing[@]} -gt 0 ]; then
		sudo=$([ "$(id -u)" -eq 0 ] || echo sudo)
		$sudo apt-get update -qq
		$sudo apt-get install -y -qq --no-install-recommends "${missing[@]}"
	fi
}

# The binaries from Maven Central are optimized for size, and conda-forge's for speed. So the tests get conda-forge's
# build of the same major version, if micromamba is there and the arguments name no version.
install_quick_postgres() {
	local major directory
	if [[ -n ${WORKHORSE_TEST_POSTGRES_BIN:-} || $* == *postgres.binaries.version* ]] || ! command -v micromamba > /dev/null; then
		return
	fi
	major=$(sed -n 's|.*<postgres.binaries.version>\([0-9]*\)\..*|\1|p' pom.xml)
	directory=$PWD/target/postgresql-$major
	if [ -x "$directory/bin/initdb" ] \
		|| micromamba create --quiet --yes --prefix "$directory" --override-channels --channel conda-forge "postgresql=$major"; then
		export WORKHORSE_TEST_POSTGRES_BIN=$directory/bin
	else
		echo "PostgreSQL $major was not installed from conda-forge, so the tests use the slower binaries from Maven Central."
	fi
}
