import { expect, it } from 'vitest'
import { clientPortOf, defaultClusterConfig } from '../../../../src-main/engine/cluster/config.ts'

it.each([
  [true, 6379, 6380],
  [false, 6379, 6379],
  [false, 0, 6380],
])('in a cluster with TLS, a client with TLS (%s) and a plain port %i is sent to %i', (isTls, plainPort, port) => {
  const config = { ...defaultClusterConfig(6380), isTls: true }
  expect(clientPortOf(config, { port: 6380, plainPort }, isTls)).toBe(port)
})
