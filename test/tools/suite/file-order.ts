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
  const longPlaceOf = (path: string): number => longNames.findIndex((name) => path.endsWith(`/${name}.test.ts`))
  const folderOf = (path: string): string | undefined => /.*\/test\/(e2e|\w+\/\w+)/.exec(path)?.[1]
  const sorted = paths.toSorted((a, b) => longPlaceOf(a) - longPlaceOf(b) || a.localeCompare(b))
  return [...Map.groupBy(sorted, (path) => (longPlaceOf(path) === -1 ? folderOf(path) : LONG))]
    .flatMap(([folder, files]) =>
      files.map((path, index) => ({
        path,
        share: folder === LONG ? (LONG_SHARE * index) / files.length : (index + 0.5) / (files.length + 1),
      })),
    )
    .sort((a, b) => a.share - b.share)
    .map(({ path }) => path)
}

export function mixedOrder(...longNames: readonly string[]): TestSequencerConstructor {
  return class extends BaseSequencer {
    override sort(files: TestSpecification[]): Promise<TestSpecification[]> {
      const byPath = new Map(files.map((file) => [file.moduleId, file]))
      return Promise.resolve(inMixedOrder([...byPath.keys()], longNames).map((path) => byPath.get(path)!))
    }
  }
}
