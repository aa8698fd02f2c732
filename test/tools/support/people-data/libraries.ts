import { hasFunctions } from '../kind-data.ts'
import type { TestNode } from '../redis-nodes.ts'

/** Gives a function library to those of the primaries that can have one. */
export async function loadLibrary(primaries: readonly TestNode[], name: string): Promise<void> {
  for (const node of primaries.filter(({ kind }) => hasFunctions(kind)))
    await node.call('function', 'load', 'replace', codeOf(name))
}

/** Those of the libraries that a node lacks, or has with other code, although it can have them. */
export async function missingLibraries(node: TestNode, names: readonly string[]): Promise<string[]> {
  if (!hasFunctions(node.kind)) return []
  const listed = JSON.stringify(await node.call('function', 'list', 'withcode'))
  return names.filter((name) => !listed.includes(JSON.stringify(codeOf(name))))
}

function codeOf(name: string): string {
  return `#!lua name=${name}\nredis.register_function('${name}_read', function(keys) return redis.call('GET', keys[1]) end)`
}
