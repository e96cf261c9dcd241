# Reads excused.txt, ignored.txt and the results of last-manual. Prints every result but a pass, and fails for a failure
# that neither list has. If all tests ran, it also fails for an excuse that nothing needs.
BEGIN { FS = "\t" }
/^(#|$)/ { next }
FILENAME ~ /excused\.txt$/ { sub(/ *\|.*/, ""); listed[$0] = "EXCUSED"; next }
FILENAME ~ /ignored\.txt$/ { listed[$0] = "IGNORED"; next }
$1 != "PASSED" {
	for (name in listed) {
		if (index($2, name) == 1 && substr($2, length(name) + 1) ~ /^($|[#$])/) {
			used[name] = 1
			if ($1 == "FAILED") $1 = listed[name]
		}
	}
	print $1, $2, substr($3, 1, 200)
}
{ count[$1]++ }
END {
	for (name in listed) {
		if (!pattern && listed[name] == "EXCUSED" && !(name in used)) {
			print "FAILED", name, "needs no excuse. Remove it from excused.txt."
			count["FAILED"]++
		}
	}
	printf "%d passed, %d failed, %d excused, %d ignored, %d skipped\n",
		count["PASSED"], count["FAILED"], count["EXCUSED"], count["IGNORED"], count["SKIPPED"]
	exit count["FAILED"] || !(count["PASSED"] + count["EXCUSED"])
}
