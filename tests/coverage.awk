# For tests/coverage: sums an lcov file by folder, and writes each line that was not reached, or that has a branch
# which was never taken, to the file `list`.
BEGIN { FS = "[:,]"; printf "" >list }

function add(what, count) { sum[folder, what] += count; sum["all", what] += count }
function percent(name, hit, found) { return sum[name, found] ? 100 * sum[name, hit] / sum[name, found] : 0 }
function row(name) {
  return sprintf("%-9s %6.2f %% of %5d lines  %6.2f %% of %4d branches", name, percent(name, "LH", "LF"), sum[name, "LF"],
    percent(name, "BRH", "BRF"), sum[name, "BRF"])
}

$1 == "SF" {
  file = substr($0, 4)
  depth = split(file, parts, "/")
  folder = parts[depth - 1]
  folders[folder]
  split("", left)
  for (count = 0; (getline text[count + 1] <file) > 0;) ++count
  close(file)
}
# llvm-cov lists the declarations behind this macro as unreached, but does not count them.
$1 == "DA" { is_declaration = $3 == 0 && (text[$2] ~ /^BOOST_DESCRIBE/ || (is_declaration && $2 == last + 1)); last = $2 }
$1 == "DA" && $3 == 0 && !is_declaration { left[$2] = "line  " }
$1 == "BRDA" && $5 + 0 == 0 && !($2 in left) { left[$2] = "branch" }
$1 ~ /^(LH|LF|BRH|BRF)$/ { add($1, $2) }
$1 == "end_of_record" {
  for (line = 1; line <= count; ++line) {
    if (line in left) print left[line], substr(file, length(root) + 1) ":" line ":", text[line] >list
  }
}

END {
  for (name in folders) print row(name) | "sort"
  close("sort")
  print row("all") "\nNot reached: " list
  exit percent("all", "LH", "LF") < lines_least || percent("all", "BRH", "BRF") < branches_least
}
