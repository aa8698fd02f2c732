import { expect, it } from 'vitest'
import { RenewingCredentials } from '../../../src-main/client/login/renewing-credentials.ts'
import { NodeConnection } from '../../../src-main/client/node-connection.ts'
import { MemoryNodes, nodeAt, OK } from './memory-nodes.ts'

it.each([
  ['logs in again if the password is renewed while its first login is on its way', true, ['first', 'second']],
  ['logs in once otherwise', false, ['first']],
])('a connection %s', async (_, isRenewed, logins) => {
  const passwords = ['first', 'second']
  const credentials = new RenewingCredentials('app', async () => ({ password: passwords.shift()! }))
  const nodes = new MemoryNodes(([name, , password]) => {
    if (isRenewed && name === 'AUTH' && password === 'first') void credentials.replace('first')
    return OK
  })
  const connection = await NodeConnection.open({ address: nodeAt(1), path: nodes.path(), credentials })
  await connection.send(['PING'])
  connection.close()
  expect(nodes.heard.filter((line) => line.includes('AUTH'))).toEqual(logins.map((each) => `1 AUTH app ${each}`))
})
