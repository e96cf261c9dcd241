# Shared by the scripts that prepare and publish a release. They run in the root of a checkout.
# shellcheck shell=bash

fail() {
	echo "$1" >&2
	exit 1
}

# Prints the first element of this name in pom.xml.
property() {
	sed -n "/<$1>/{s|.*<$1>\(.*\)</$1>.*|\1|p;q;}" pom.xml
}

copy() {
	mkdir -p "$2"
	tar -C "$1" --exclude=./.git --exclude=target -cf - . | tar -C "$2" -xf -
}

# replace <old> <new> <Perl pattern>...
# Replaces the old text in all files but the changelog, wherever one of the patterns matches it. A pattern says OLD for
# that text, and the rest of its match stays. Prints the files that it has changed.
replace() {
	grep -rlIF --null --exclude-dir=.git --exclude-dir=target --exclude-dir=node_modules --exclude=CHANGELOG.md -e "$1" . \
		| perl -0 -e '
			my ($old, $new, @patterns) = @ARGV;
			s/OLD(.*)/\\K\Q$old\E(?=$1)/ for @patterns;
			chomp(my @files = sort <STDIN>);
			undef $/;
			for my $file (@files) {
				open my $in, "<", $file or die "Could not read $file: $!\n";
				my $text = my $before = <$in>;
				$text =~ s/$_/$new/gm for @patterns;
				next if $text eq $before;
				open my $out, ">", $file or die "Could not write $file: $!\n";
				print $out $text;
				close $out or die "Could not write $file: $!\n";
				print substr($file, 2), "\n";
			}' -- "$@"
}

# Prints the checksum of each file in a folder.
checksums() {
	(cd "$1" && find . ! -type d -print0 | LC_ALL=C sort -z | xargs -0 sha256sum)
}

# try_application <folder> <repository URL> <Spring Boot version> <Maven option>...
# Builds .ci/application in the folder, with this checkout's version from the repository, and lets it run a job.
try_application() {
	local folder=$1 repository=$2 boot=$3 mvnw=$PWD/mvnw
	shift 3
	copy .ci/application "$folder"
	sed -i.template \
		-e "s|@version@|$(property version)|" \
		-e "s|@repository@|$repository|" \
		-e "s|@spring-boot.version@|$boot|" \
		-e "s|@embedded-postgres.version@|$(property embedded-postgres.version)|" \
		-e "s|@postgres.binaries.version@|$(property postgres.binaries.version)|" \
		"$folder/pom.xml"
	echo "== An application with version $(property version) on Spring Boot $boot"
	(cd "$folder" && "$mvnw" -q -B test "$@")
}
