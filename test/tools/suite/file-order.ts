import { BaseSequencer, type TestSequencerConstructor, type TestSpecification } from 'vitest/node'

const LONG = 'long'
/** By then the last long file has begun, or it would keep a single worker busy at the end. */
const LONG_SHARE = 0.7

/**
 * Spreads each folder evenly over the run. The files of one folder are alike: side by side, those of the exports would leave the processor
 * idle, and those of the page would starve each other.
 * @param longNames how the files that take minutes end, without `.test.ts`. They begin in this order
 */
export function inMixedOrder(paths: readonly string[], longNames: readonly string[]): string[] {
  const folderOf = (path: string): string | undefined => /.*\/test\/(e2e|\w+\/\w+)/.exec(path)?.[1]
  const groupOf = (path: string): string | undefined => (placeAmong(longNames, path) === -1 ? folderOf(path) : LONG)
  return [...Map.groupBy(sorted(paths, longNames), groupOf)]
    .flatMap(([folder, files]) =>
      files.map((path, index) => ({
        path,
        share: folder === LONG ? (LONG_SHARE * index) / files.length : (index + 0.5) / (files.length + 1),
      })),
    )
    .sort((a, b) => a.share - b.share)
    .map(({ path }) => path)
}

/** Deals the files out in turn, so that each part gets its share of the long ones. @param part from 1 */
export function partOf(paths: readonly string[], longNames: readonly string[], part: number, count: number): string[] {
  return sorted(paths, longNames).filter((_, index) => index % count === part - 1)
}

function placeAmong(longNames: readonly string[], path: string): number {
  return longNames.findIndex((name) => path.endsWith(`/${name}.test.ts`))
}

function sorted(paths: readonly string[], longNames: readonly string[]): string[] {
  return paths.toSorted((a, b) => placeAmong(longNames, a) - placeAmong(longNames, b) || a.localeCompare(b))
}

/** Several projects may run the same file. */
function chosenBy(files: TestSpecification[], choose: (paths: string[]) => string[]): Promise<TestSpecification[]> {
  const byPath = new Map(files.map((file) => [`${file.project.name}:${file.moduleId}`, file]))
  return Promise.resolve(choose([...byPath.keys()]).map((path) => byPath.get(path)!))
}

export function mixedOrder(...longNames: readonly string[]): TestSequencerConstructor {
  return class extends BaseSequencer {
    override shard(files: TestSpecification[]): Promise<TestSpecification[]> {
      const { index, count } = this.ctx.config.shard!
      return chosenBy(files, (paths) => partOf(paths, longNames, index, count))
    }

    override sort(files: TestSpecification[]): Promise<TestSpecification[]> {
      return chosenBy(files, (paths) => inMixedOrder(paths, longNames))
    }
  }
}
