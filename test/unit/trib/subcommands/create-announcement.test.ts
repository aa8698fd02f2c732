import { describe, expect, it } from 'vitest'
import { planCreate } from '../../../../src-main/trib/plan/create-plan.ts'
import { announcePlan } from '../../../../src-main/trib/subcommands/create-announcement.ts'
import { linesOf } from '../../../../src-main/trib/transcript/lines.ts'

/** What is said of a new cluster with a node on each of these hosts. */
function saidOf(hosts: string, replicas: number): string[] {
  const lines: string[] = []
  const nodes = [...hosts].map((host, i) => ({ nodeId: `id${i}`, host, port: 7001 + i }))
  announcePlan(planCreate(nodes, replicas), (event) => void lines.push(...linesOf(event)))
  return lines
}
const OPTIMIZING = '>>> Trying to optimize slaves allocation for anti-affinity'

describe('the plan for a new cluster', () => {
  it('names each node with its slots or its primary', () => {
    expect(saidOf('abc', 0)).toEqual([
      '>>> Performing hash slots allocation on 3 nodes...',
      'Using 3 masters:',
      'a:7001',
      'b:7002',
      'c:7003',
      'M: id0 a:7001',
      '   slots:0-5460 (5461 slots) master',
      'M: id1 b:7002',
      '   slots:5461-10922 (5462 slots) master',
      'M: id2 c:7003',
      '   slots:10923-16383 (5461 slots) master',
    ])
  })

  it('says which replicas are more than was asked for', () => {
    const lines = saidOf('abcdefg', 1)
    const at = lines.indexOf('Adding extra replicas...')
    expect(lines.slice(at - 4, at + 3).map((line) => line.slice(0, 15))).toEqual([
      'c:7003',
      'Adding replica ',
      'Adding replica ',
      'Adding replica ',
      'Adding extra re',
      'Adding replica ',
      'M: id0 a:7001',
    ])
    expect(saidOf('abcdefgh', 1)).not.toContain('Adding extra replicas...')
  })

  it('does not speak of hosts where replicas are spread well at once', () =>
    expect(saidOf('abcabc', 1)).not.toContain(OPTIMIZING))

  it.each([
    ['abbccb', 1, '[OK] Perfect anti-affinity obtained!'],
    ['aaaaaa', 1, '[WARNING] Some slaves are in the same host as their master'],
    ['abbb', 3, '[WARNING] Some slaves of the same master are in the same host'],
  ])('says how well replicas are spread over hosts: %s', (hosts, replicas, verdict) => {
    const lines = saidOf(hosts, replicas)
    expect(lines[lines.indexOf(OPTIMIZING) + 1]).toBe(verdict)
  })
})
