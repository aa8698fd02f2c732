import { expect, it } from 'vitest'
import { migrateCommand, type MigrateRequest } from '../../../../src-main/trib/mover/migrate-command.ts'

const REQUEST: MigrateRequest = { target: { host: '10.0.0.5', port: 7001 }, keys: ['a', ''], timeoutMs: 5000 }

it.each<[string, Partial<MigrateRequest>, string[]]>([
  ['no more than that', {}, ['0', '5000']],
  ['a database', { db: 3 }, ['3', '5000']],
  ['both keeping and replacing', { copy: true, replace: true }, ['0', '5000', 'COPY', 'REPLACE']],
  ['neither', { copy: false, replace: false }, ['0', '5000']],
  ['a password', { credentials: { password: 'sécret' } }, ['0', '5000', 'AUTH', 's\xc3\xa9cret']],
  [
    'a user and a password',
    { credentials: { username: 'ops', password: 'secret' }, replace: true },
    ['0', '5000', 'REPLACE', 'AUTH2', 'ops', 'secret'],
  ],
  ['a user without a password', { credentials: { username: 'ops' } }, ['0', '5000']],
])('MIGRATE says where keys go, and how, with %s', (_, more, words) => {
  expect(migrateCommand({ ...REQUEST, ...more })).toEqual([
    'MIGRATE',
    '10.0.0.5',
    '7001',
    '',
    ...words,
    'KEYS',
    'a',
    '',
  ])
})
