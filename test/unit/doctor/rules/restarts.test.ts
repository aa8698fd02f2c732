import { expect, it } from 'vitest'
import { clusterRuleMessages } from '../../../../src-main/doctor/messages/cluster.ts'
import { doctorMessages } from '../../../../src-main/doctor/messages/doctor.ts'
import { readInputs } from '../../../../src-main/doctor/text/read-inputs.ts'
import { english } from '../../../../src-main/shared/message.ts'
import { fields, findingsOf, server, snapshot } from '../../../tools/support/snapshots.ts'

const START = 'oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo'
const READY = 'Ready to accept connections'
const BAD_AOF = 'Bad file format reading the append only file a.aof: make a backup'
const PANIC = '!!! Software Failure. Press left mouse button to continue'
const SERVED = 'Synchronization with replica 10.0.0.2:6379 succeeded'

it.each([
  ['server-exited', [START, BAD_AOF, START, BAD_AOF]],
  ['', [START, BAD_AOF, START, READY]],
  ['server-exited', [READY, 'Background saving error', PANIC]],
  ['', [READY, PANIC, START]],
  ['corrupt-nodes-conf', [START, PANIC, 'Guru Meditation: Unrecoverable error: corrupted cluster config file']],
  ['replicas-emptied', [START, READY, SERVED, START, READY, SERVED]],
  ['', [START, READY, SERVED]],
  ['', [SERVED, START, 'DB loaded from disk: 0.1 seconds', READY, SERVED]],
  ['', [SERVED, START, READY, 'MASTER <-> REPLICA sync: Finished with success', SERVED]],
])('finds "%s" in the log %j', async (expected, messages) => {
  const text = messages.map((message, i) => `1:M 01 Mar 2026 12:00:0${i}.000 # ${message}\n`).join('')
  const read = await readInputs([{ name: 'redis.log', chunks: [Buffer.from(text)] }])
  expect(
    findingsOf(read.snapshot)
      .map(({ rule }) => rule)
      .join(),
  ).toBe(expected)
})

it('warns against an empty restart of a primary that the sentinels cannot replace', () => {
  const row = (ip: string, role: string) =>
    fields({ name: 'g', ip, port: 1, quorum: 2, 'num-other-sentinels': 2, flags: `${role},s_down,disconnected` })
  const group = { primary: row('p', 'master'), replicas: [], sentinels: [row('a', 'sentinel'), row('b', 'sentinel')] }
  const finding = findingsOf(snapshot([server('s:1', { groups: [group] })])).find(
    ({ rule }) => rule === 'dead-sentinels',
  )
  expect(english(finding?.remedy[4].text)).toBe(
    [clusterRuleMessages.restartOnlyWithData, doctorMessages.checkFiles].map(english).join(' '),
  )
  // Logs do not show what the replicas hold.
  expect(finding?.remedy.flatMap(({ shell }) => shell)).toContainEqual(expect.stringMatching(/^# .*SENTINEL FAILOVER/))
})

it('warns of the default user’s rights before the start of a primary that is down', () => {
  const info = {
    role: 'slave',
    redis_version: '7.2.0',
    master_host: 'p',
    master_port: 1,
    master_link_status: 'down',
    db0: 'keys=1',
  }
  const group = {
    primary: fields({
      name: 'g',
      ip: 'p',
      port: 1,
      quorum: 2,
      'num-other-sentinels': 0,
      flags: 'master,s_down,disconnected',
    }),
    replicas: [fields({ ip: 'r', port: 1, flags: 'slave' })],
    sentinels: [],
  }
  const replica = { ...server('r:1', { info }), users: fields({ default: 'off -@all' }) }
  const { remedy } = findingsOf(snapshot([server('s:1', { groups: [group] }), replica])).find(
    ({ rule }) => rule === 'sentinel-quorum',
  )
  expect(remedy.map(({ text }) => english(text)).join()).toContain(english(doctorMessages.beforeAofLoad))
  expect(remedy.flatMap(({ shell }) => shell)).toContain('# slotscope cli -h s -p 1 SENTINEL FAILOVER g')
})

it.each([
  ['master,fail', true],
  ['master', false],
])('bars a former primary from elections if its successor is %s: %s', (flags, isBarred) => {
  const view = [
    `${'a'.repeat(40)} a:1@2 myself,master - 0 0 1 connected 0-99`,
    `${'b'.repeat(40)} b:1@2 master - 0 0 2 connected 100-199`,
    `${'c'.repeat(40)} c:1@2 master,fail - 0 0 3 disconnected`,
    `${'d'.repeat(40)} d:1@2 ${flags} - 0 0 4 connected 200-16383`,
  ]
  const { remedy } = findingsOf(snapshot([server('a:1', { view })])).find(({ rule }) => rule === 'node-down')
  expect(english(remedy.at(-1).text).includes('only with cluster-replica-no-failover yes')).toBe(isBarred)
})
