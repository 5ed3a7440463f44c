# The lottery's commands. They are a library, which the program with the planted bugs and the property tests link too.
drawproof_library(lottery_commands traces/lottery INTO lottery_cli
  ROOMS aim bugs commands commands/operators prove trail DEPS commands exhaustive purchases)
drawproof_words(lottery_cli traces/lottery/witness/words.js traces/lottery/witness/narration.h witness::words_script)
drawproof_link(drawproof_lottery_cli PUBLIC cli)  # for traces/version.h
drawproof_compile_quickly(drawproof_lottery_cli)
drawproof_common_headers(drawproof_lottery_cli)
