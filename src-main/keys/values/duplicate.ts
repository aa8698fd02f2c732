import { valueMessages } from '../messages/value.ts'
import { copyByElements } from './copy-by-elements.ts'
import { readHead } from './key-head.ts'
import { type KeyLine, ValueRefusal } from './key-line.ts'
import type { EditOutcome } from './value-data.ts'

/** COPY takes only one slot, and holds a server up for as long as a large key takes. Never overwrites a key. @throws ValueRefusal */
export async function duplicate(source: KeyLine, target: KeyLine): Promise<EditOutcome> {
  const { type } = await readHead(source)
  if (type === 'none') return 'gone'
  if ((await readHead(target)).type !== 'none') return 'exists'
  const outcome = await copyByElements(source, target, valueMessages.notDuplicated)
  if (outcome !== 'done') return outcome
  const copy = await readHead(target).catch((error: unknown) => {
    // A refusal would say that nothing was written.
    if (!(error instanceof ValueRefusal)) throw error
  })
  return copy?.type === type ? 'done' : 'unknown'
}
