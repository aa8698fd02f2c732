import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Credentials } from '../../../src-main/client/credentials.ts'
import { NodeConnection } from '../../../src-main/client/node-connection.ts'
import { evidenceText, readEvidence } from '../../../src-main/doctor/evidence-file.ts'
import type { Finding, FindingStep } from '../../../src-main/doctor/finding.ts'
import { collectSnapshot, type CollectOptions } from '../../../src-main/doctor/live/collect.ts'
import type { Snapshot } from '../../../src-main/doctor/snapshot.ts'
import { readInputs } from '../../../src-main/doctor/text/read-inputs.ts'
import { replyBytes } from '../../../src-main/resp/reply-value.ts'
import { parseAddress } from '../../../src-main/shared/address.ts'
import { argumentsFor } from '../../../src-main/trib/change/change-arguments.ts'
import { slotscope } from './program.ts'
import { findingsOf } from './snapshots.ts'
import { until } from './until.ts'

/* The three ways to a diagnosis of real servers. Addresses are `host:port`. */

export interface DoctorOptions extends CollectOptions {
  readonly credentials?: Credentials
  /** The text of each log, by the address of its server. */
  readonly logs?: Record<string, string>
}

export async function liveSnapshot(addresses: readonly string[], options: DoctorOptions = {}): Promise<Snapshot> {
  const [seed, ...moreSeeds] = addresses.map((address) => parseAddress(address)!)
  const snapshot = await collectSnapshot({ seed, moreSeeds, credentials: options.credentials }, options)
  return options.logs ? { ...snapshot, logs: (await readInputs(logInputs(options))).snapshot.logs } : snapshot
}

export async function diagnoseLive(addresses: readonly string[], options?: DoctorOptions): Promise<Finding[]> {
  return findingsOf(await liveSnapshot(addresses, options))
}

export async function diagnoseCollected(addresses: readonly string[], options?: DoctorOptions): Promise<Finding[]> {
  const snapshot = await liveSnapshot(addresses, options)
  return findingsOf({ ...readEvidence(evidenceText(snapshot)), logs: snapshot.logs })
}

/** From what redis-cli prints at each of these servers, as a user would paste it. */
export async function diagnoseText(addresses: readonly string[], options: DoctorOptions = {}): Promise<Finding[]> {
  return diagnoseTexts(await Promise.all(addresses.map((address) => transcriptOf(address, options))), options)
}

export async function diagnoseTexts(texts: readonly string[], options: DoctorOptions = {}): Promise<Finding[]> {
  const inputs = texts.flatMap((text, i) => (text === '' ? [] : [input(`node-${i}.txt`, text)]))
  return findingsOf((await readInputs([...inputs, ...logInputs(options)])).snapshot)
}

/** Empty if the server does not answer. */
export async function transcriptOf(address: string, { credentials, sampleMs = 1000 }: DoctorOptions = {}) {
  const { host, port } = parseAddress(address)!
  const user = credentials?.username ? ['--user', credentials.username] : []
  const login = credentials ? [...user, '-a', credentials.password, '--no-auth-warning'] : []
  const typed = (line: string) =>
    new Promise<string>((resolve) => {
      const args = ['-h', host, '-p', String(port), ...login, '--no-raw', ...line.split(' ')]
      execFile('redis-cli', args, { timeout: 5000 }, (_, output) =>
        resolve(output && `${address}> ${line}\n${output}\n`),
      )
    })
  let text = await typed('info all')
  if (text === '') return text
  await sleep(sampleMs)
  const groups = [...text.matchAll(/^master\d+:name=([^,]+)/gm)].map(([, name]) => name)
  const lines = /_mode:sentinel/.test(text)
    ? ['sentinel masters', ...groups.flatMap((name) => [`sentinel replicas ${name}`, `sentinel sentinels ${name}`])]
    : [...(/cluster_enabled:1/.test(text) ? ['cluster info', 'cluster nodes'] : []), 'config get *', 'slowlog get']
  for (const line of ['info all', ...lines]) text += await typed(line)
  return text
}

function logInputs({ logs = {} }: DoctorOptions) {
  return Object.entries(logs).map(([address, text]) => input(`${address.replace(':', '_')}.log`, text))
}

function input(name: string, text: string) {
  return { name, chunks: [Buffer.from(text)] }
}

export interface RemedyOptions {
  readonly credentials?: Credentials
  /** For what only the user knows: `{ '<password>': 'secret' }`. */
  readonly values?: Record<string, string>
  /** Takes the fallback steps instead of the others. */
  readonly fallback?: boolean
}

/** Runs the commands of a remedy, and its plans with the built program. @throws if one of them fails */
export async function applyRemedy({ remedy }: Pick<Finding, 'remedy'>, options: RemedyOptions = {}): Promise<void> {
  for (const step of remedy) if (!step.isFallback === !options.fallback) await applyStep(step, options)
}

async function untilSaveEnds(node: string, credentials: Credentials | undefined): Promise<void> {
  const connection = await NodeConnection.open({ address: parseAddress(node)!, credentials })
  const hasEnded = async () => replyBytes(await connection.send(['INFO']))?.includes('rdb_bgsave_in_progress:0')
  await until('the save has ended', hasEnded).finally(() => connection.close())
}

export async function applyStep({ commands = [], plan, seed }: FindingStep, options: RemedyOptions = {}) {
  const { credentials, values = {} } = options
  for (const { node, args } of commands) {
    const connection = await NodeConnection.open({ address: parseAddress(node)!, credentials })
    const reply = await connection.send(args.map((arg) => values[arg] ?? arg)).finally(() => connection.close())
    if (reply.type === 'error') throw new Error(`${node} ${args.join(' ')}: ${reply.message}`)
    if (args[0] === 'BGSAVE') await untilSaveEnds(node, credentials)
  }
  if (plan === undefined) return
  const home = mkdtempSync(join(tmpdir(), 'slotscope-remedy-'))
  const args = [
    'trib',
    ...argumentsFor(plan, seed!),
    '--cluster-yes',
    ...(credentials ? ['-a', credentials.password] : []),
  ]
  const { code, stdout, stderr } = await slotscope(args, { env: { SLOTSCOPE_HOME: home }, timeoutMs: 100_000 })
  rmSync(home, { recursive: true })
  if (code !== 0) throw new Error(`${args.join(' ')} ended with ${code}:\n${stdout}${stderr}`)
}
