import { describe, expect, it } from 'vitest'
import { performStep, undoStep } from '../../../../src-main/trib/steps/step-specs.ts'
import { PaperCluster } from './paper/paper-cluster.ts'
import type { PaperNode } from './paper/paper-node.ts'

const codeOf = (name: string, text = 'one'): string =>
  `#!lua name=${name}\nredis.register_function('${name}', function() return '${text}' end)`
const libraries = (...names: readonly string[]): Map<string, string> =>
  new Map(names.map((name) => [name, codeOf(name)]))
const UNKNOWN = "ERR unknown command 'FUNCTION'"

/** A member with functions, and a new primary. */
function withNewcomer(...names: readonly string[]) {
  const cluster = new PaperCluster(2)
  const [member, newcomer] = cluster.nodes as [PaperNode, PaperNode]
  member.libraries = libraries(...names)
  return {
    cluster,
    member,
    newcomer,
    step: { do: 'copy-functions', sourceId: member.nodeId, targetId: newcomer.nodeId } as const,
  }
}

describe('a new primary', () => {
  it("has the cluster's functions before clients reach it", async () => {
    const { cluster, member, newcomer, step } = withNewcomer('carts', 'library_code', 'users')
    await performStep(step, cluster.context())
    expect(newcomer.libraries).toEqual(member.libraries)
    expect(cluster.texts).toEqual([
      'step: Getting functions from cluster',
      'step: Send FUNCTION LIST to 127.0.0.1:7002 to verify there is no functions in it',
      'step: Send FUNCTION LOAD to 127.0.0.1:7002',
    ])
  })

  it('is given what an earlier process had not come to, and nothing twice', async () => {
    const { cluster, newcomer, step } = withNewcomer('carts', 'users')
    newcomer.libraries = libraries('carts')
    await performStep(step, cluster.context())
    await performStep(step, cluster.context())
    expect(newcomer.heard).toEqual([`FUNCTION LOAD ${codeOf('users')}`])
    expect(cluster.texts.slice(3)).toEqual([
      'step: Getting functions from cluster',
      'step: Send FUNCTION LIST to 127.0.0.1:7002 to verify there is no functions in it',
    ])
  })

  it.each([
    ['another name', libraries('own')],
    ['another code', new Map([['carts', codeOf('carts', 'two')]])],
  ])('keeps functions of its own, and is refused: %s', async (_, own) => {
    const { cluster, newcomer, step } = withNewcomer('carts')
    newcomer.libraries = new Map(own)
    await expect(performStep(step, cluster.context())).rejects.toMatchObject({
      code: 'NOT_EMPTY',
      lines: [
        '[ERR] New node 127.0.0.1:7002 already contains functions and can not be added to the cluster. Use FUNCTION FLUSH and try again.',
      ],
    })
    expect(newcomer.libraries).toEqual(own)
  })

  it('needs none where the cluster is older than functions', async () => {
    const { cluster, member, newcomer, step } = withNewcomer()
    member.libraries = undefined
    newcomer.libraries = libraries('own')
    await performStep(step, cluster.context())
    expect(cluster.texts).toEqual([
      'step: Getting functions from cluster',
      `step: Failed retrieving Functions from the cluster, skip this step as Redis version do not support function command (error = '${UNKNOWN}')`,
    ])
  })

  it('may be too old for functions only while there are none', async () => {
    const { cluster, member, newcomer, step } = withNewcomer()
    newcomer.libraries = undefined
    await performStep(step, cluster.context())
    member.libraries = libraries('carts', 'users')
    await expect(performStep(step, cluster.context())).rejects.toMatchObject({
      code: 'COMMAND_FAILED',
      lines: [
        `[ERR] New node 127.0.0.1:7002 has no functions (${UNKNOWN}), and the cluster uses some: carts, users.`,
        '      Give it the version of the other nodes, or delete the functions (FUNCTION DELETE) if nobody calls them.',
      ],
    })
  })

  it('says which library it cannot take', async () => {
    const { cluster, newcomer, step } = withNewcomer('carts')
    newcomer.next(/FUNCTION LOAD/, new Error('ERR Engine not found'))
    await expect(performStep(step, cluster.context())).rejects.toMatchObject({
      code: 'COMMAND_FAILED',
      lines: [
        "[ERR] New node 127.0.0.1:7002 cannot take the cluster's function library carts: ERR Engine not found",
        '      Give the node the version of the others, or delete the library (FUNCTION DELETE) if nobody calls it.',
      ],
    })
  })

  it('does not pass for one without functions when it may not tell of them', async () => {
    const { cluster, newcomer, step } = withNewcomer('carts')
    newcomer.next(/FUNCTION LIST/, new Error('NOPERM no'))
    await expect(performStep(step, cluster.context())).rejects.toMatchObject({
      code: 'COMMAND_FAILED',
      lines: ['[ERR] Node 127.0.0.1:7002 replied to FUNCTION LIST: NOPERM no'],
    })
  })
})

describe('taking functions back', () => {
  it('leaves those that were not copied', async () => {
    const { cluster, member, newcomer, step } = withNewcomer('carts', 'users', 'missing')
    newcomer.libraries = new Map([...libraries('carts', 'own'), ['users', codeOf('users', 'two')]])
    newcomer.knows.clear()
    newcomer.slots.clear()
    await undoStep(step, cluster.context())
    expect([...newcomer.libraries.keys()]).toEqual(['own', 'users'])
    expect([...member.libraries!.keys()]).toEqual(['carts', 'users', 'missing'])
  })

  it.each(['member', 'newcomer'] as const)('has nothing to do where the %s is older than functions', async (who) => {
    const { cluster, step, ...nodes } = withNewcomer('carts')
    nodes.newcomer.libraries = libraries('carts')
    nodes[who].libraries = undefined
    await undoStep(step, cluster.context())
    expect(nodes.newcomer.heard).toEqual([])
  })
})
