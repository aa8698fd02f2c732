import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { untilAgreed } from '../../../src-main/sandbox/modes/agreement.ts'
import { ScriptedServer } from '../trib/backup/scripted-server.ts'

const PRIMARY = 'a'.repeat(40)
const REPLICA = 'b'.repeat(40)
const signal = new AbortController().signal

let servers: readonly ScriptedServer[]
/** What the replica says in place of the truth. */
let said: (answer: string) => string

beforeEach(async () => {
  said = (answer) => answer
  servers = [
    await ScriptedServer.start((command) => bulk(answerOf(command, PRIMARY))),
    await ScriptedServer.start((command) => bulk(said(answerOf(command, REPLICA)))),
  ]
})

afterEach(() => {
  for (const server of servers) server.stop()
})

/** As a node of a cluster answers that is ready. */
function answerOf(command: readonly string[], self: string): string {
  if (command[0] === 'INFO') return self === PRIMARY ? 'role:master\r\n' : 'role:slave\r\nmaster_link_status:up\r\n'
  if (command[1] === 'INFO') return 'cluster_state:ok\r\n'
  const [primary, replica] = servers.map(({ port }) => `127.0.0.1:${port}@${port + 10_000}`)
  const heard = (nodeId: string): string => (nodeId === self ? '0 0' : '0 1700000000000')
  const mine = (nodeId: string): string => (nodeId === self ? 'myself,' : '')
  return `${PRIMARY} ${primary} ${mine(PRIMARY)}master - ${heard(PRIMARY)} 1 connected 0-16383\n${REPLICA} ${replica} ${mine(REPLICA)}slave ${PRIMARY} ${heard(REPLICA)} 1 connected\n`
}

function bulk(text: string): string {
  return `$${text.length}\r\n${text}\r\n`
}

const agreed = (timeoutMs: number, onAgreed?: (nodes: number) => void) =>
  untilAgreed(
    servers.map(({ port }) => ({ host: '127.0.0.1', port })),
    { timeoutMs, signal, onAgreed },
  )

describe('a sandbox is not ready', () => {
  it.each([
    ['while a node has not heard from another', '0 1700000000000', '0 0', `has not heard from ${PRIMARY} yet`],
    [
      'while a replica lacks its primary’s data',
      'master_link_status:up',
      'master_link_status:down',
      "does not have its primary's data yet",
    ],
    ['while a node says that the cluster is down', 'cluster_state:ok', 'cluster_state:fail', 'says cluster_state:fail'],
    ['while a node suspects another', 'master -', 'master,fail? -', `sees ${PRIMARY} as master,fail?`],
    ['while slots are served by nobody', '0-16383', '0-16382', 'sees 16383 of 16384 slots served'],
    [
      'while a node knows one that is not of the sandbox',
      '0-16383\n',
      `0-16383\n${'c'.repeat(40)} 127.0.0.1:1@2 slave ${PRIMARY} 0 1700000000000 1 connected\n`,
      'knows 3 of 2 nodes',
    ],
    ['while two nodes tell different roles', 'myself,slave', 'myself,master', 'tell different slot tables'],
  ])('%s', async (_, truth, instead, reason) => {
    said = (answer) => answer.replace(truth, instead)
    await expect(agreed(0)).rejects.toMatchObject({
      code: 'TIMEOUT',
      message: expect.stringContaining(reason) as string,
    })
  })
})

it('a sandbox is ready as soon as the last doubt is gone, and tells who is who', async () => {
  let looks = 0
  said = (answer) => (answer.startsWith('role:') && ++looks <= 2 ? answer.replace('up', 'down') : answer)
  const steps: number[] = []
  const nodes = await agreed(20_000, (count) => steps.push(count))
  expect(steps).toEqual([1, 1, 2])
  expect(nodes).toEqual([
    { port: servers[0]!.port, nodeId: PRIMARY, role: 'primary' },
    { port: servers[1]!.port, nodeId: REPLICA, role: 'replica' },
  ])
})
