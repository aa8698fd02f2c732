const testsOf = (folder: string): string[] => [`test/unit/${folder}`, `test/integration/${folder}`]
const MOVES = 'test/integration/trib/moves.test.ts'

/** The folders of the source where a fault costs data, and the tests nearest to each. */
export const FOLDERS: Readonly<Record<string, readonly string[]>> = {
  'trib/mover': [...testsOf('trib/mover'), MOVES],
  'trib/operation': [...testsOf('trib/operation'), MOVES],
  'trib/steps': [...testsOf('trib/steps'), MOVES],
  trib: testsOf('trib'),
  'engine/cluster': testsOf('engine/cluster'),
  'engine/replication': testsOf('engine/replication'),
  'engine/keyspace': testsOf('engine/keyspace'),
  'engine/persistence': testsOf('engine/persistence'),
  client: testsOf('client'),
  topology: testsOf('topology'),
  terminal: testsOf('terminal'),
}
