import { type TestNode } from '../../tools/support/redis-nodes.ts'
import { until } from '../../tools/support/until.ts'

export const ALONE = ['--save', '', '--repl-diskless-sync-delay', '0']

/** Redis keeps the fields that run out first in front, others as they were set. */
export const ask = async (node: TestNode, line: string): Promise<unknown> => {
  const reply = await node.call(...line.split(' '))
  return line.startsWith('HGETALL')
    ? (reply as string[]).map((text, at, all) => (at % 2 === 1 ? `${all[at - 1]}=${text}` : '')).sort()
    : reply
}

export async function untilInSync(primary: TestNode, replica: TestNode): Promise<void> {
  const offset = async (node: TestNode): Promise<string | undefined> =>
    /^master_repl_offset:(\d+)/m.exec(await node.text('info', 'replication'))?.[1]
  await until(
    'the link is up',
    async () => (await replica.text('info', 'replication')).includes('master_link_status:up'),
    20_000,
  )
  await until('offsets meet', async () => (await offset(primary)) === (await offset(replica)), 20_000)
}
