import { expect, it } from 'vitest'
import { findingsOf, server, snapshot } from '../../tools/support/snapshots.ts'

const CACHE = { role: 'master', maxmemory: 2 ** 30, maxmemory_policy: 'volatile-lru' }

function remedyOf(change: string, info: object) {
  const remedy = [{ text: 'Set it.', commands: [{ node: 'p:1', args: ['CONFIG', 'SET', ...change.split(' ')] }] }]
  const check = () => [{ severity: 'warning', nodes: ['p:1'], evidence: [], remedy }]
  return findingsOf(snapshot([server('p:1', { info })]), [{ name: 'any', backup: 'needless', needs: [], check }])[0]
    .remedy
}

it.each([
  'lazyfree-lazy-eviction yes',
  'lazyfree-lazy-user-del yes',
  'maxmemory 512mb',
  'maxmemory-policy allkeys-lru',
  'cluster-link-sendbuf-limit 10mb',
  'a-setting-of-tomorrow yes',
])('holds %s at a server that evicts, after a backup', (change) => {
  expect(remedyOf(change, CACHE)).toMatchObject([{ isRoutine: true }, { needsDecision: true }, { isHeld: true }])
})

it.each([
  ['maxmemory 2048mb', CACHE],
  ['maxmemory 0', CACHE],
  ['maxmemory-policy noeviction', CACHE],
  ['lazyfree-lazy-user-del yes', { ...CACHE, maxmemory: 0 }],
])('prints %s ready to run where it drops nothing', (change, info) => {
  expect(remedyOf(change, info)).toMatchObject([{ shell: [expect.stringMatching(/^slotscope /)] }])
})
