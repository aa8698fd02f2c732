/** Where a fault costs data, and the tests that stand nearest to each room. Names end where a folder or a file does. */
export const ROOMS: Readonly<Record<string, readonly string[]>> = {
  'trib/mover': ['test/unit/trib/mover', 'test/integration/trib/moves.test.ts'],
  'trib/operation': ['test/trib/operation', 'test/integration/trib/moves.test.ts'],
  'trib/steps': ['test/trib/steps', 'test/integration/trib/moves.test.ts'],
  trib: ['test/trib'],
  'engine/cluster': ['test/unit/engine/cluster'],
  'engine/replication': ['test/engine/replication'],
  'engine/keyspace': ['test/unit/engine/keyspace'],
  'engine/persistence': ['test/engine/persistence'],
  explorer: ['test/explorer'],
  terminal: ['test/terminal'],
}
