import { Option, type Command } from 'commander'
import { formatAddress } from '../shared/address.ts'
import { controlSandbox, type ControlRequest } from '../sandbox/control.ts'
import { listSandboxes, nodesIn, type SandboxListing } from '../sandbox/data-folder.ts'
import { SandboxRefusal } from '../sandbox/refusal.ts'
import type { SandboxNode } from '../sandbox/snapshot.ts'
import type { CliIo } from './io.ts'
import { accessFacts, accessFlags } from './sandbox-access.ts'
import { addFault } from './sandbox-fault.ts'
import { refusing } from './sandbox-refusals.ts'
import { wholeNumber } from './whole-number.ts'

/** Adds the subcommands that ask a running sandbox for something. `done` gets the exit code of the one that was called. */
export function addRequests(program: Command, io: CliIo, done: (exitCode: number) => void): void {
  program
    .command('add-nodes [name]')
    .description('start empty nodes beside those of a running cluster, for slotscope trib grow')
    .addOption(new Option('--count <n>', 'how many').argParser(wholeNumber(1, 100)).default(1))
    .option('--json', 'print one JSON object per line', false)
    .action(async (name: string | undefined, { count, json }: { count: number; json: boolean }) =>
      done(await addNodes(name, count, json, io)),
    )
  program
    .command('remove-node <name> <node>')
    .description(
      'end a node that has not joined the cluster or has left it, and delete its data; the node is given by its port or id',
    )
    .action(async (name: string, node: string) => done(await ask(name, { verb: 'remove', node }, io)))
  addFault(program, io, done)
  program
    .command('stop <name>')
    .description('stop a running sandbox, even if another process runs it')
    .action(async (name: string) => done(await ask(name, { verb: 'stop' }, io)))
}

function ask(name: string, request: ControlRequest, io: CliIo): Promise<number> {
  return refusing(io, () => controlSandbox(name, request))
}

function addNodes(name: string | undefined, count: number, json: boolean, io: CliIo): Promise<number> {
  return refusing(io, async () => {
    const sandbox = chosenSandbox(name)
    const nodes = await controlSandbox(sandbox.name, { verb: 'add-nodes', count })
    if (json) return nodes.forEach(({ host, port }) => io.stdout.write(`${JSON.stringify({ host, port })}\n`))
    const addresses = nodes.map(formatAddress).join(' ')
    io.stdout.write(`Started ${addresses}\n`)
    const members =
      sandbox.description === undefined
        ? []
        : nodesIn(sandbox.description).filter(({ membership }) => membership === 'member')
    const seed = members.find(({ status }) => status === 'running')
    if (seed !== undefined)
      io.stdout.write(
        `To let ${count === 1 ? 'it' : 'them'} join: slotscope trib grow${accessFlags(accessFacts(sandbox.path))}${replicasOption(members, count)} ${formatAddress(seed)} ${addresses}\n`,
      )
  })
}

/** As many replicas for each new primary as the others have, if that comes out even. */
function replicasOption(members: readonly SandboxNode[], count: number): string {
  const replicaCount = members.filter(({ role }) => role === 'replica').length
  const each = Math.round(replicaCount / (members.length - replicaCount))
  return each > 0 && count % (each + 1) === 0 ? ` --replicas ${each}` : ''
}

/** The sandbox of that name, or the only one that runs. @throws SandboxRefusal NOT_FOUND */
function chosenSandbox(
  name: string | undefined,
): Pick<SandboxListing, 'name' | 'description'> & { readonly path?: string } {
  const running = listSandboxes().filter(({ pid }) => pid !== undefined)
  if (name !== undefined) return running.find((one) => one.name === name) ?? { name, description: undefined }
  if (running.length === 1) return running[0]!
  const names = running.map((one) => `"${one.name}"`).join(', ')
  throw new SandboxRefusal(
    'NOT_FOUND',
    running.length === 0 ? 'no sandbox is running' : `several sandboxes are running, so say which: ${names}`,
  )
}
