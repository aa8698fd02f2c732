import { describe, expect, it } from 'vitest'
import { evidenceText, readEvidence } from '../../../src-main/doctor/evidence-file.ts'
import type { Finding } from '../../../src-main/doctor/finding.ts'
import { MEMBERSHIP_RULES } from '../../../src-main/doctor/rules/membership/index.ts'
import { diagnoseTexts, liveSnapshot, transcriptOf } from '../../tools/support/doctor.ts'
import { lacksNamespaces } from '../../tools/support/network-namespace.ts'
import { PodCluster, type Pod } from '../../tools/support/pod-cluster.ts'
import { slotscope } from '../../tools/support/program.ts'
import { isKindMissing } from '../../tools/support/server-kinds.ts'
import { findingsOf } from '../../tools/support/snapshots.ts'
import { variants } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'

const KINDS = variants(['redis-server', 'redis-6.2', 'redis-8.8', 'valkey-9'], 'redis-server')
const WHAT = 'pods that restart'

export const addresses = (pods: readonly Pod[]) => pods.map(({ address }) => address)
export const causes = (findings: readonly Finding[]) =>
  findings.map(({ rule }) => rule).filter((rule) => MEMBERSHIP_RULES.some(({ name }) => name === rule))

/** The live finding, which must be the only cause also in the collected file and in text. */
export async function diagnosed(rule: string, pods: readonly Pod[]): Promise<Finding> {
  const [snapshot, ...texts] = await Promise.all([
    liveSnapshot(addresses(pods)),
    ...pods.map(({ address }) => transcriptOf(address)),
  ])
  const live = findingsOf(snapshot)
  const collected = findingsOf(readEvidence(evidenceText(snapshot)))
  expect([live, collected].map(causes)).toEqual([[rule], [rule]])
  await expectCauseIn(texts, rule)
  const finding = live.find((each) => each.rule === rule)!
  const otherErrors = live.filter((each) => each.severity === 'error' && ![finding, ...finding.symptoms].includes(each))
  expect(otherErrors.map(({ summary }) => String(summary))).toEqual([])
  return finding
}

/** A failure shows the prompts and node lines, since the servers are gone by then. */
export async function expectCauseIn(texts: readonly string[], rule: string): Promise<void> {
  const shown = texts.flatMap((text) => text.match(/^.*(?:\d> |connected\b|cluster_stat).*/gm) ?? []).join('\n')
  expect(causes(await diagnoseTexts(texts)), shown).toEqual([rule])
}

export async function untilListed(viewers: readonly Pod[], pattern: RegExp, count = 1): Promise<void> {
  for (const pod of viewers)
    await until(
      `${pod.address} lists ${pattern}`,
      async () => (await pod.call('CLUSTER', 'NODES')).split('\n').filter((line) => pattern.test(line)).length >= count,
    )
}

export async function untilPingsStayOpen(viewers: readonly Pod[]): Promise<void> {
  for (const pod of viewers)
    await until(`a ping of ${pod.address} stays open`, async () => {
      const lines = await pod.view()
      const nowMs = Math.max(...lines.map(({ pongAtMs }) => pongAtMs))
      return lines.some(({ pingSentAtMs }) => pingSentAtMs > 0 && nowMs - pingSentAtMs > 2000)
    })
}

export async function restartAt(pods: readonly Pod[], ips: readonly string[], ...settings: string[]): Promise<void> {
  await Promise.all(pods.map((pod) => pod.kill()))
  await Promise.all(pods.map((pod, i) => pod.moveTo(ips[i])))
  await Promise.all(pods.map((pod) => pod.start(...settings)))
}

export async function swap(a: Pod, b: Pod, others: readonly Pod[]): Promise<void> {
  // Gossip corrects the address of a node that is suspected.
  await restartAt([a, b], [b.ip, a.ip], '--cluster-node-timeout', '15000')
  await untilListed([a, b], /noaddr/)
  await untilListed(others, new RegExp(`${a.id} ${a.ip}|${b.id} ${b.ip}`), 2)
}

export async function trib(subcommand: string, seed: Pod, ...args: string[]) {
  const { code, stdout, stderr } = await slotscope(
    ['trib', subcommand, '--yes', '--journal-dir', seed.folder, seed.address, ...args],
    { timeoutMs: 100_000 },
  )
  return { code, text: stdout + stderr }
}

type Story = (name: string, run: (pods: Pod[], cluster: PodCluster) => Promise<void>) => void

/** Each story gets a cluster of its own, for each kind of server. */
export function describePods(define: (story: Story, kind: (typeof KINDS)[number]) => void): void {
  describe.skipIf(lacksNamespaces(WHAT)).each(KINDS)('pods of %s', (kind) => {
    const story: Story = (name, run) =>
      it.skipIf(isKindMissing(kind, WHAT)).concurrent(name, { timeout: 240_000 }, async () => {
        const cluster = new PodCluster(kind)
        try {
          await run(await cluster.create(), cluster)
        } finally {
          await cluster.close()
        }
      })

    define(story, kind)
  })
}
