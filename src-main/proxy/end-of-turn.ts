let due: (() => void)[] = []

/** As `setImmediate`, with one timer for all work of a turn of the event loop. */
export function atEndOfTurn(work: () => void): void {
  if (due.push(work) === 1) setImmediate(runDue)
}

function runDue(): void {
  const all = due
  due = []
  for (const work of all) work()
}
