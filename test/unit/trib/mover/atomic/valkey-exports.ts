import type { DataServer } from '../data/data-server.ts'
import { array, OK } from '../data/replies.ts'

interface Export {
  readonly name: string
  readonly words: readonly string[]
  readonly targetId: string
  asked: number
}

/**
 * Lets a server move slots as a whole as Valkey 9 does. Whenever it is asked, each migration has come one state further; with the last one the
 * slots are the target's.
 * @param whoKnows those that know the new owner then
 */
export function serveExports(
  source: DataServer,
  whoKnows: readonly DataServer[],
  states: readonly string[] = ['connecting', 'snapshotting', 'success'],
  message = '',
): void {
  const all: Export[] = []
  source.when(
    /^CLUSTER MIGRATESLOTS/,
    (command) => {
      all.unshift({ name: `m${all.length + 1}`, words: command.slice(3, -2), targetId: command.at(-1)!, asked: 0 })
      return OK
    },
    Infinity,
  )
  source.when(
    /^CLUSTER GETSLOTMIGRATIONS/,
    () =>
      array(
        all.map((one) => {
          const state = states[Math.min(one.asked++, states.length - 1)]!
          if (state === 'success')
            for (const slot of slotsIn(one.words)) for (const { owners } of whoKnows) owners.set(slot, one.targetId)
          return [
            'operation',
            'EXPORT',
            'name',
            one.name,
            'target_node',
            one.targetId,
            'slot_ranges',
            rangesOf(one.words)
              .map((range) => range.join('-'))
              .join(' '),
            'state',
            state,
            'message',
            message,
          ]
        }),
      ),
    Infinity,
  )
}

function rangesOf(words: readonly string[]): [number, number][] {
  return words.flatMap((word, i): [number, number][] => (i % 2 === 0 ? [[Number(word), Number(words[i + 1])]] : []))
}

function slotsIn(words: readonly string[]): number[] {
  return rangesOf(words).flatMap(([first, last]) => Array.from({ length: last - first + 1 }, (_, i) => first + i))
}
