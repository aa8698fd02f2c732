import type { RedirectedApplication } from '../../../src-main/contract/model.ts'

const TOO_OFTEN = 20

/**
 * Whether an application keeps asking the wrong node after a MOVED. Some repeats are normal: commands that were already sent, and
 * clients that keep a slot table per connection.
 */
export function doesNotLearn({ moved, repeated, connections }: RedirectedApplication): boolean {
  return repeated >= TOO_OFTEN && repeated > moved / 2 && repeated > connections * 2
}
