import { type KeyCommand, sendRouted } from '../../topology/connections/routed.ts'
import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'

type Sample = readonly [command: string, key: string, ...rest: string[]]

const PEOPLE = ['ada', 'grace', 'edsger', 'barbara', 'donald', 'leslie']

/** All ASCII, so each text is its own bytes. */
const SAMPLES: readonly Sample[] = [
  ['SET', 'tour:greeting', 'Hello from another node'],
  ['SET', 'tour:settings', '{"currency":"EUR","shipping":{"free_from":50,"countries":["DE","FR","NL"]}}'],
  ['LPUSH', 'tour:jobs', 'resize image 17', 'send mail to ada', 'print invoice 1042'],
  ['SADD', 'tour:tags', 'books', 'music', 'garden', 'tools'],
  ['ZADD', 'tour:ranking', ...PEOPLE.flatMap((name, index) => [String(980 - 70 * index), name])],
  ['XADD', 'tour:orders', '*', 'user', 'ada', 'item', 'teapot', 'count', '2'],
  ...PEOPLE.map((name, index): Sample => [
    'HSET',
    `tour:user:${index + 1}`,
    'name',
    name,
    'mail',
    `${name}@example.com`,
    'visits',
    String(3 + 7 * index),
  ]),
  ...PEOPLE.slice(0, 3).map((name, index): Sample => [
    'SET',
    `tour:session:${index + 1}`,
    name,
    'EX',
    String(3600 * (index + 1)),
  ]),
]

/** A script, so that nobody can make the key between the look and the write. */
const IF_MISSING =
  "if redis.call('EXISTS', KEYS[1]) == 1 then return 0 end redis.call(ARGV[1], KEYS[1], unpack(ARGV, 2)) return 1"

/** Adds those of the sample keys that are missing. `failure` is the first error, if some could not be added. */
export async function addSampleKeys(
  cluster: ClusterConnections,
): Promise<{ readonly addedCount: number; readonly failure: string | undefined }> {
  const commands = SAMPLES.map(([command, key, ...rest]): KeyCommand => ({
    key,
    args: ['EVAL', IF_MISSING, '1', key, command, ...rest],
  }))
  const replies = (await sendRouted(cluster, commands)).map(({ reply }) => reply)
  return {
    addedCount: replies.filter((reply) => reply.type === 'integer' && Number(reply.value) === 1).length,
    failure: replies.find((reply) => reply.type === 'error')?.message,
  }
}
