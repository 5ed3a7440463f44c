services:
  bank:
    command: ${BANK_OPTION:---seed=1}
    x-drawproof: {builtin: bank}
  shop:
    depends_on: [bank]
