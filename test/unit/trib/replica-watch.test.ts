import { expect, it } from 'vitest'
import { ReplicaWatch } from '../../../src-main/trib/replica-watch.ts'

const NEVER = 'master_link_status:down master_link_down_since_seconds:-1'
const UP = 'master_link_status:up'
const down = (seconds: number): string => `master_link_status:down master_link_down_since_seconds:${seconds}`

/**
 * The offset that counts after the replica, which is at 7, has said each of these in turn.
 * @param known what its primary knows of it
 */
async function replicatedAfter(
  links: readonly string[],
  known: object = { role: 'replica', primaryId: 'p' },
  planned: object = {},
): Promise<number> {
  const lines = [{ nodeId: 'r', flags: new Set(), slotRanges: [], ...known }]
  const node = (nodeId: string, info: () => string) => ({
    view: () =>
      Promise.resolve({ myself: { nodeId, ...(nodeId === 'r' && { role: 'replica', primaryId: 'p' }) }, lines }),
    send: () => Promise.resolve({ type: 'bulk', bytes: `master_replid:1 ${info()}`.replaceAll(' ', '\r\n') }),
  })
  let link = ''
  const [primary, replica] = [
    node('p', () => 'role:master master_repl_offset:9'),
    node('r', () => `role:slave slave_repl_offset:7 master_repl_offset:7 ${link}`),
  ]
  const watch = await ReplicaWatch.of(
    primary as never,
    (await primary.view()) as never,
    { members: [{ nodeId: 'r', ...planned }], get: () => Promise.resolve(replica) } as never,
  )
  let offset = NaN
  for (link of links) offset = (await watch.look()).replicatedOffset
  return offset
}

it.each([
  ['lost its link', [UP, down(1)], 7],
  ['synced for the first time and lost its link between two looks', [NEVER, down(0)], 7],
  ['came back and lost its link again between two looks', [down(90), down(0)], 7],
  ['is promoted between its two answers', [UP, 'role:master'], -1],
  ['never had a link', [NEVER, NEVER], Infinity],
  ['has been without a link from the start', [down(90), down(90), down(91)], Infinity],
])('a replica that %s', async (_, links, offset) => expect(await replicatedAfter(links)).toBe(offset))

it.each([
  ['an empty primary', { role: 'primary' }, {}],
  ['a replica of another', { role: 'replica', primaryId: 'q' }, { primaryId: 'p' }],
])('a replica counts while its primary still takes it for %s', async (_, known, planned) =>
  expect(await replicatedAfter([UP], known, planned)).toBe(7),
)
