# Reads dashboard.json and scaling.md, and prints their queries as recording rules:
#   panel{id, selected}    a query of the dashboard, such as id="5B", with the application "shop" or "all" selected
#   panel_exists{id}       1 for each of these queries
#   offered{variable}      the series from which a variable takes its values, with "shop" selected
#   autoscale{metric}      a query of scaling.md

function record(name, labels, query) {
	printf "      - record: %s\n        labels: {%s}\n        expr: %s\n", name, labels, query
}

# A JSON string is also a valid YAML string, so it keeps its quotes.
function value(    text) {
	text = $0
	sub(/^[^:]*: /, "", text)
	sub(/,$/, "", text)
	return text
}

function filled(query, application) {
	gsub(/\$application/, application, query)
	gsub(/\$queue/, ".*", query)
	gsub(/\$__rate_interval/, "2m", query)
	return query
}

BEGIN { print "groups:\n  - name: queries\n    rules:" }

$1 == "\"id\":" { panel = value() }

$1 == "\"refId\":" { id = "id: " panel substr(value(), 2, 1) }

$1 == "\"expr\":" {
	record("panel_exists", id, "vector(1)")
	record("panel", id ", selected: shop", filled(value(), "shop"))
	record("panel", id ", selected: all", filled(value(), ".*"))
}

$1 == "\"query\":" && match($0, /label_values\(.*\)/) {
	series = label = substr($0, RSTART + 13, RLENGTH - 14)
	sub(/, [a-z]+$/, "", series)
	sub(/.*, /, "", label)
	record("offered", "variable: " label, filled("\"group by (" label ") (" series ")\"", "shop"))
}

FILENAME ~ /\.md$/ && match($0, /(sum|max)\([^`]*workhorse_[^`]*\)/) {
	query = substr($0, RSTART, RLENGTH)
	match(query, /workhorse_[a-z_]+/)
	record("autoscale", "metric: " substr(query, RSTART, RLENGTH), "'" query "'")
}
