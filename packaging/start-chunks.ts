import type { Rolldown } from 'vite'

type ModuleGraph = Pick<Rolldown.ChunkingContext, 'getModuleInfo'>

/**
 * Node takes 0.2 ms to load a file, however small, and the bundler by itself cuts what one command imports into seventy.
 * So modules share a chunk if the same of these starts import them. Whatever a module imports is needed by at least the same starts,
 * which is why the chunks form no cycle. Other commands load such a chunk whole, so a start must be small.
 * @param starts the modules whose time to load counts, by short names
 */
export function startChunks(starts: Readonly<Record<string, string>>): Rolldown.CodeSplittingGroup {
  let imported: (readonly [name: string, ids: ReadonlySet<string>])[] | undefined
  return {
    debugName: 'starts',
    name(id, graph) {
      imported ??= Object.entries(starts).map(([name, start]) => [name, importedBy(start, graph)] as const)
      const names = imported.filter(([, ids]) => ids.has(id)).map(([name]) => name)
      return names.length === 0 ? null : `for-${names.join('-')}`
    },
    includeDependenciesRecursively: false,
  }
}

function importedBy(start: string, graph: ModuleGraph): Set<string> {
  const ids = new Set(graph.getModuleInfo(start)!.importedIds)
  for (const id of ids) for (const next of graph.getModuleInfo(id)?.importedIds ?? []) ids.add(next)
  return ids
}
