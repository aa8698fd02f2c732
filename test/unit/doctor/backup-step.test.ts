import { expect, it } from 'vitest'
import { fields, findingsOf, server, snapshot } from '../../tools/support/snapshots.ts'

const HISTORY = { master_replid: 'a'.repeat(40), master_repl_offset: 10, db0: 'keys=1' }
const send = (...args: string[]) => ({ text: args.join(' '), commands: [{ node: 'r:1', args }] })

function rule(problem: object = {}, more: object = {}) {
  const base = { severity: 'warning', nodes: ['r:1'], evidence: [], remedy: [{ text: 'Restart it.' }] }
  return { name: 'any', needs: [], check: () => [{ ...base, ...problem }], ...more }
}

function textsOf(rules: object[], link = 'up'): string[] {
  const replica = { role: 'slave', master_host: 'p', master_port: 1, master_link_status: link, slave_repl_offset: 10 }
  const servers = [
    server('p:1', { info: { role: 'master', ...HISTORY } }),
    server('r:1', { info: { ...replica, ...HISTORY } }),
  ]
  return findingsOf(snapshot(servers), rules)[0].remedy.map(({ text }) => String(text))
}

it('begins a remedy in words with a backup of the shard, files first, although the copies look equal', () => {
  expect(textsOf([rule()])).toEqual([
    expect.stringMatching(/^Back up p:1 and any replicas.* data directory .* BGSAVE each that has keys/),
    'Restart it.',
  ])
})

it.each([
  ['names no node', { nodes: [] }],
  ['names a node of no known shard', { nodes: ['r:1', 'x:1'] }],
  ['changes the topology', { remedy: [send('CLUSTER', 'MEET', 'x', '1')] }],
  ['is a note that starts a server', { severity: 'info', remedy: [{ text: 'Start it.', startsServer: true }] }],
])('backs up all nodes for a finding that %s', (_, problem) => {
  expect(textsOf([rule(problem)])[0]).toMatch(/^Back up all data nodes/)
})

it('leaves it out at a rule’s request only while all replicas have their link', () => {
  const rules = [rule({}, { backup: 'needless' })]
  expect(textsOf(rules)).toEqual(['Restart it.'])
  expect(textsOf(rules, 'down')[0]).toMatch(/^Back up/)
})

it.each([
  ['forces a failover', { remedy: [send('REPLICAOF', 'NO', 'ONE')] }],
  ['leaves an error to the user', { severity: 'error', remedy: [{ text: 'Decide.', needsDecision: true }] }],
])('stops the writes after the backup if the remedy %s', (_, problem) => {
  expect(textsOf([rule(problem)]).join('\n')).toMatch(/^Back up all data nodes.*\n.*stop your applications’ writes/)
})

it('bars a replica from elections before the backup takes its time', () => {
  const remedy = [send('CONFIG', 'SET', 'replica-priority', '0'), { text: 'Restart it.' }]
  expect(textsOf([rule({ remedy })])).toEqual([remedy[0].text, expect.stringMatching(/^Back up/), 'Restart it.'])
})

it('warns in the remedies of other findings where a save does harm', () => {
  const rules = [rule({ severity: 'error' }), rule({}, { name: 'fork', backup: 'harmful' })]
  expect(textsOf(rules)[0]).toContain('Do not save at the nodes of the finding fork')
})

it('offers only the repair of errors while a change is under way', () => {
  const running = rule({ severity: 'info', remedy: [] }, { name: 'running', defersRemedies: true })
  expect(textsOf([rule(), running])).toEqual([expect.stringContaining('is under way')])
  expect(textsOf([rule({ severity: 'error' }), running])).toContain('Restart it.')
})

it.each([
  ['master,s_down', true],
  ['master', undefined],
])('holds a repair of the sentinels if one of them lists a running primary as %s: %s', (flags, isHeld) => {
  const sentinel = (address: string, own: string) =>
    server(address, {
      groups: [{ primary: fields({ name: 'm', ip: 'p', port: 1, flags: own }), replicas: [], sentinels: [] }],
    })
  const servers = [
    server('p:1', { info: { role: 'master', ...HISTORY } }),
    sentinel('s:1', 'master'),
    sentinel('s:2', flags),
    sentinel('s:3', 'master'),
  ]
  const remedy = [{ text: 'Lower it.', commands: [{ node: 's:1', args: ['SENTINEL', 'SET', 'm', 'quorum', '2'] }] }]
  const [finding] = findingsOf(snapshot(servers), [rule({ nodes: ['s:1'], remedy })])
  expect(finding.remedy.at(-1).isHeld).toBe(isHeld)
  expect(String(finding.remedy[0].text)).toContain('stop its clients’ writes')
})

it('puts the finding first whose remedy cannot wait for a backup', () => {
  const urgent = rule({ remedy: [send('CONFIG', 'SET', 'replica-priority', '0'), { text: 'Sync it.' }] })
  expect(textsOf([rule(), urgent]).at(-1)).toBe('Sync it.')
})

it.each([`slave,fail ${'a'.repeat(40)}`, 'master,fail -'])(
  'has a second primary ruled out before a lost node returns: %s',
  (role) => {
    const view = [
      `${'a'.repeat(40)} a:1@2 myself,master - 0 0 2 connected 0-16383`,
      `${'b'.repeat(40)} b:1@2 ${role} 0 0 1 disconnected`,
    ]
    const { remedy } = findingsOf(snapshot([server('a:1', { view })])).find(({ rule }) => rule === 'node-down')
    expect(String(remedy[1].text)).toMatch(
      /b:1 may be a second primary.*stop your applications’ writes.*back up each primary again/,
    )
  },
)

it.each([
  ['r:1', true],
  ['p:1', false],
])('lets a replica stand for election only after a fault at %s: %s', (node, isHeld) => {
  const allow = rule(
    { severity: 'error', remedy: [send('CONFIG', 'SET', 'replica-priority', '100')] },
    { name: 'replica-not-promotable' },
  )
  expect(
    textsOf([allow, rule({ nodes: [node] })])
      .join()
      .includes('Deal with any first'),
  ).toBe(isHeld)
})
