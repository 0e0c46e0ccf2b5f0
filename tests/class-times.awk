# Sums the times in the output of dotnet test by class. A line is: "  Passed Namespace.Class.Test(arguments) [1 m 2 s]".
/^  (Passed|Failed) .*\]$/ {
  class = $2
  sub(/\(.*/, "", class)
  sub(/\.[^.]*$/, "", class)
  time = $0
  sub(/.*\[/, "", time)
  for (i = split(time, parts, /[] ]/) - 1; i > 1; i -= 2)
    seconds[class] += parts[i - 1] * (parts[i] == "ms" ? 0.001 : parts[i] == "m" ? 60 : 1)
}
END { for (class in seconds) printf "%5d s  %s\n", seconds[class], class }
