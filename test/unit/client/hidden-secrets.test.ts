import { describe, expect, it } from 'vitest'
import { withHiddenSecrets } from '../../../src-main/client/commands/hidden-secrets.ts'

const shown = (line: string): string | undefined => withHiddenSecrets(line.split(' '))?.join(' ')

describe('a command with passwords', () => {
  it.each([
    ['AUTH x', 'AUTH (hidden)'],
    ['auth u p', 'auth (hidden)'],
    ['acl SetUser u on >p', 'acl SetUser u (hidden)'],
    ['config set requirepass p', 'config set requirepass (hidden)'],
    ['config set maxmemory 1 masterauth p', 'config set maxmemory 1 masterauth (hidden)'],
    ['config set primaryauth p', 'config set primaryauth (hidden)'],
    ['config set maxmemory 1 PrimaryUser u', 'config set maxmemory 1 PrimaryUser (hidden)'],
    ['config set ldap.bind_passwd p', 'config set ldap.bind_passwd (hidden)'],
    ['hello 3 auth u p', 'hello 3 auth (hidden) (hidden)'],
    ['hello 3 setname auth auth u p', 'hello 3 setname auth (hidden) (hidden) (hidden)'],
    ['sentinel set m quorum 2 AUTH-PASS p', 'sentinel set m quorum 2 AUTH-PASS (hidden)'],
    ['sentinel set m auth-user u', 'sentinel set m auth-user (hidden)'],
    ['SENTINEL CONFIG SET sentinel-pass p', 'SENTINEL CONFIG SET sentinel-pass (hidden)'],
    ['migrate h 1 k 0 1 copy auth p', 'migrate h 1 k 0 1 copy auth (hidden)'],
    ['migrate h 1 auth 0 1 auth p', 'migrate h 1 auth 0 1 auth (hidden)'],
    ['migrate h 1 "" 0 1 auth2 u keys keys auth a', 'migrate h 1 "" 0 1 auth2 (hidden) (hidden) keys auth a'],
  ])('is shown without them: %s', (line, text) => {
    expect(shown(line)).toBe(text)
  })

  it.each([
    'get auth',
    'acl list',
    'config get requirepass',
    'config set maxmemory requirepass',
    'config set tls-auth-clients no',
    'hello 3',
    'migrate h 1 "" 0 1 keys auth auth2',
    'set requirepass p',
    'sentinel set m quorum 2',
    'sentinel master auth-pass',
    'sentinel config get sentinel-pass x',
    '',
  ])('is not mistaken for one without: %s', (line) => {
    expect(shown(line)).toBeUndefined()
  })
})
