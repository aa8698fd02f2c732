import { replyBytes, replyItems, type RespValue } from '../../../resp/reply-value.ts'
import { importMessages } from '../../messages/import.ts'
import { TribRefusal } from '../../refusal.ts'
import { keyText } from '../../transcript/key-text.ts'

/** The names in a reply to SENTINEL MASTERS, each with a primary that the sentinel watches. */
export function watchedNames(masters: RespValue): string[] {
  return (replyItems(masters) ?? []).flatMap((master) => {
    const fields = (replyItems(master) ?? []).map((field) => replyBytes(field) ?? '')
    const at = fields.findIndex((field, i) => i % 2 === 0 && field === 'name')
    return at === -1 ? [] : [fields[at + 1] ?? '']
  })
}

/**
 * Which of them is meant: the one that was named, or else the only one.
 * @throws TribRefusal that names them all
 */
export function chooseName(sentinel: string, names: readonly string[], wanted: string | undefined): string {
  if (names.length === 0) throw new TribRefusal('BAD_ARGUMENT', [importMessages.watchesNone(sentinel)])
  const listed = names.map(keyText).join(', ')
  if (wanted === undefined && names.length > 1)
    throw new TribRefusal('BAD_ARGUMENT', [importMessages.watchesSeveral(sentinel, listed)])
  const chosen = names.find((name) => name === (wanted ?? names[0]))
  if (chosen === undefined)
    throw new TribRefusal('BAD_ARGUMENT', [importMessages.watchesOthers(sentinel, keyText(wanted!), listed)])
  return chosen
}
