import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import type { BulkOrder, JobReport } from '../../../../src-main/contract/bulk.ts'
import type { ConnectionDraft } from '../../../../src-main/contract/connections.ts'
import type { KeyFilter, Keyspace } from '../../../../src-main/contract/model.ts'
import { BridgePage } from '../../services/bridge-page.ts'
import { type Running, slotscope, startSlotscope } from '../../../tools/support/program.ts'
import { type TestNode } from '../../../tools/support/redis-nodes.ts'
import { type RealKind } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { fillDatabase, KeyspaceServers } from './keyspace-lab.ts'

/** Valkey 9 is the only kind whose clusters have databases. SLOTSCOPE_KIND names another for the rest. */
export const KIND = (process.env['SLOTSCOPE_KIND'] ?? 'valkey-9') as RealKind
export const ALL = { pattern: '' }
export const POLL = { timeout: 25_000 }
export const CREATE = { kind: 'create', member: { type: 'string', value: { text: 'v', as: 'text' } } } as const

export let servers: KeyspaceServers
let app: Running
export let page: BridgePage
export let env: Record<string, string>
let fileCount = 0

/** Starts the app with the saved connections of an earlier release. */
export async function openApp(): Promise<void> {
  servers = new KeyspaceServers(KIND)
  env = {
    SLOTSCOPE_HOME: servers.folder,
    XDG_DATA_HOME: servers.folder,
    SLOTSCOPE_HISTFILE: '/dev/null',
    DISPLAY: '',
    WAYLAND_DISPLAY: '',
  }
  writeFileSync(
    join(servers.folder, 'connections.json'),
    readFileSync('test/tools/fixtures/earlier-release/home/connections.json'),
  )
  app = startSlotscope([], { env })
  page = await BridgePage.open(
    await until('a URL is printed', () => /http:\/\/127\.0\.0\.1:\d+\/#token=\S+/.exec(app.output())?.[0]),
  )
}

export async function closeApp(): Promise<void> {
  page?.close()
  await app?.stop()
  await servers.close()
}

export const at = (port: number) => ({ host: '127.0.0.1', port })
export const connect = async (port: number, more: Partial<ConnectionDraft> = {}): Promise<string> =>
  (await page.value('connection.open', { ...at(port), ...more })).connectionId
export const exportAll = (): BulkOrder & { path: string } => ({
  kind: 'export',
  filter: ALL,
  format: 'jsonl',
  path: join(servers.folder, `${++fileCount}.jsonl`),
})
export const copyTo = (targetId: string, more: Partial<Extract<BulkOrder, { kind: 'copy' }>> = {}): BulkOrder => ({
  kind: 'copy',
  filter: ALL,
  targetId,
  oldPrefix: '',
  newPrefix: '',
  replaces: false,
  ...more,
})
export const cli = (args: readonly (string | number)[], input = '') =>
  slotscope(['cli', '--no-auth-warning', ...args.map(String)], { env, input })
export const refusalOf = async (result: Promise<{ ok: boolean; message?: string }>) =>
  (await result).message ?? 'it was not refused'

export function ended(jobId: string): Promise<JobReport> {
  return until(
    'the job ends',
    async () => (await page.value('bulk.jobs', {})).find((job) => job.jobId === jobId && job.endedAtMs !== undefined),
    60_000,
  )
}

export async function run(connectionId: string, order: BulkOrder, keyspace?: Keyspace): Promise<JobReport> {
  return ended((await page.value('bulk.start', { connectionId, keyspace, order, speed: 'fast' })).jobId)
}

export async function search(connectionId: string, filter: KeyFilter, keyspace?: Keyspace) {
  const { searchId } = await page.value('keys.search', { connectionId, keyspace, filter, speed: 'fast' })
  return until('the search ends', () =>
    page
      .value('keys.rows', { searchId, first: 0, count: 0, speed: 'fast' })
      .then((view) => view.state === 'ended' && view),
  )
}

export async function typeInTerminal(
  open: { connectionId: string; db?: number },
  line: string,
  answer: RegExp,
): Promise<void> {
  const { terminalId } = await page.value('terminal.open', open)
  await until('there is a prompt', () => page.printed(terminalId).includes('> '))
  await page.value('terminal.input', { terminalId, data: `${line}\r` })
  await expect.poll(() => page.printed(terminalId), POLL).toMatch(answer)
}

/** 7 keys in database 0, and 50 in database 3. */
export async function twoDatabases(...settings: string[]): Promise<TestNode> {
  const node = await servers.server(...settings)
  await fillDatabase(node, 0, 'session:', 7)
  await fillDatabase(node, 3, 'session:', 50)
  return node
}
