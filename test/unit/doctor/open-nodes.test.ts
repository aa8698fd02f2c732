import { expect, it } from 'vitest'
import { english } from '../../../src-main/shared/message.ts'
import { isMoreOpen } from '../../../src-main/topology/replication/open-access.ts'
import { fields, findingsOf, server, snapshot } from '../../tools/support/snapshots.ts'

const OPEN = 'on nopass ~* &* +@all'
const REPLICA = { role: 'slave', master_host: 'a', master_port: 1, master_link_status: 'down' }

it.each([
  [OPEN, {}, OPEN, undefined],
  ['on nopass ~* -@all', {}, OPEN, 'b:1'],
  ['on nopass ~* -@all +ping', {}, OPEN, 'b:1'],
  ['on nopass ~public:* +@all', {}, OPEN, 'b:1'],
  [OPEN, { port: 0, 'tls-auth-clients': 'yes' }, OPEN, 'b:1'],
  [OPEN, {}, 'on ~* &* +@all', 'a:1'],
])('before it links a primary with %j and %j to a replica with %j, it closes %s', (own, config, theirs, exposed) => {
  const servers = [
    { ...server('a:1', { info: { role: 'master' }, config }), users: fields({ default: own }) },
    { ...server('b:1', { info: REPLICA, config: { port: 1 } }), users: fields({ default: theirs }) },
  ]
  const texts = findingsOf(snapshot(servers)).flatMap(({ remedy }) => remedy.map(({ text }) => english(text)))
  expect(/no login is needed at (\S+),/.exec(texts.join())?.[1]).toBe(exposed)
})

it('takes a certificate for no substitute for a password', () => {
  const config = fields({ port: 0, 'tls-auth-clients': 'yes' })
  const [open, closed] = [OPEN, 'on ~* +@all'].map((rules) => ({ config, users: fields({ default: rules }) }))
  expect([isMoreOpen(open, closed), isMoreOpen(closed, open)]).toEqual([true, false])
})

it('copies no user down a chain of replicas', () => {
  const node = (address: string, info: object, app: string) => ({
    ...server(address, { info }),
    users: fields({ app }),
  })
  const linked = { ...REPLICA, master_link_status: 'up' }
  const servers = [
    node('a:1', { role: 'master' }, 'on +get'),
    node('b:1', linked, 'on +@all'),
    node('c:1', { ...linked, master_host: 'b' }, 'on +get'),
  ]
  expect(findingsOf(snapshot(servers)).find(({ rule }) => rule === 'users-differ').nodes).toEqual(['b:1'])
})

it.each([
  [{ default: OPEN }, { default: 'on nopass ~* +@read' }],
  [{ default: OPEN }, { default: `${OPEN} db=0` }],
  [{ default: `${OPEN} db=0,1` }, { default: `${OPEN} db=0` }],
  [{ default: 'on nopass ~* +get' }, { default: 'on nopass ~public:* +get' }],
  [
    { default: 'off', app: OPEN },
    { default: 'off', app: 'on ~* +@all' },
  ],
])('takes %j for more open than %j', (...users) => {
  const [wide, narrow] = users.map((each) => ({ users: fields(each) }))
  expect([isMoreOpen(wide, narrow), isMoreOpen(narrow, wide), isMoreOpen(wide, wide)]).toEqual([true, false, false])
})

it.each([
  ['on', '<secret-2>', true],
  ['off', '<secret-1>', true],
  ['on', '<secret-1> <secret-2>', false],
])(
  'holds the repair of a link for a revoked login, if the primary’s user is %s with %s: %s',
  (state, passwords, isHeld) => {
    const withUser = (node, rule, app) => ({
      ...node,
      users: fields({ app: `${rule} ~* +@all` }),
      passwords: fields({ app }),
    })
    const servers = [
      withUser(server('a:1', { info: { role: 'master' } }), state, passwords),
      withUser(server('b:1', { info: REPLICA }), 'on', '<secret-1>'),
    ]
    const texts = findingsOf(snapshot(servers)).flatMap(({ remedy }) => remedy.map(({ text }) => english(text)))
    expect(texts.join().includes('a login that the primary refuses: app')).toBe(isHeld)
  },
)

it('takes a password for no substitute for a certificate', () => {
  const users = fields({ default: 'on ~* +@all' })
  const [plain, tls] = [1, 0].map((port) => ({ users, config: fields({ port, 'tls-auth-clients': 'yes' }) }))
  expect([isMoreOpen(plain, tls), isMoreOpen(tls, plain)]).toEqual([true, false])
})

it('names a revoked login beside a replica that needs none', () => {
  const servers = [
    server('a:1', { info: { role: 'master' }, config: { requirepass: '<secret-1>' } }),
    server('b:1', { info: REPLICA, config: { requirepass: '' } }),
    server('c:1', { info: REPLICA, config: { requirepass: '<secret-2>' } }),
  ]
  const texts = findingsOf(snapshot(servers)).flatMap(({ remedy }) => remedy.map(({ text }) => english(text)))
  expect(texts.join()).toMatch(/no login is needed at b:1,.*At c:1, these users/)
})

it.each([
  [0, 'warning'],
  [1, 'info'],
])('rates a sync with %i bytes, whose login may be refused, as %s', (bytes, severity) => {
  const info = { ...REPLICA, master_sync_in_progress: 1, master_sync_read_bytes: bytes }
  const findings = findingsOf({ ...snapshot([server('b:1', { info })]), source: 'text' })
  expect(findings.find(({ rule }) => rule === 'replica-link-down').severity).toBe(severity)
})
