import { change } from './change.ts'
import { cli } from './cli.ts'
import { doctor } from './doctor.ts'
import { drills, writeLoss } from './drills.ts'
import { failover } from './failover.ts'
import { hundred } from './hundred.ts'
import { keys } from './keys.ts'
import { launch } from './launch.ts'
import { memory } from './memory.ts'
import { migrate } from './migrate.ts'
import { moves, reshard } from './moves.ts'
import { path } from './path.ts'
import { ping } from './ping.ts'
import { proxy } from './proxy.ts'
import { router } from './router.ts'
import { scale } from './scale.ts'
import { simulator } from './simulator.ts'
import { soak } from './soak.ts'
import { start } from './start.ts'
import { throughput } from './throughput.ts'
import { trace } from './trace.ts'
import { trib } from './trib.ts'
import { ui } from './ui.ts'

const BENCHES: Readonly<Record<string, (args: readonly string[]) => Promise<void>>> = {
  throughput,
  start,
  failover,
  hundred,
  trib,
  path,
  memory,
  router,
  trace,
  ui,
  change,
  launch,
  cli,
  ping,
  reshard,
  moves,
  migrate,
  scale,
  proxy,
  simulator,
  drills,
  'write-loss': writeLoss,
  soak,
  keys,
  doctor,
}

const [name, ...args] = process.argv.slice(2)
const bench = name === undefined ? undefined : BENCHES[name]
if (bench === undefined) {
  process.stderr.write(`Usage: npm run bench -- ${Object.keys(BENCHES).join('|')}\n`)
  process.exitCode = 2
} else {
  await bench(args)
}
