# Drafted by `replank import`. A comment names the file and line of a value.
# Replace each text that begins with three question marks, then run `replank check`.
