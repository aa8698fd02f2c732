import type { Config } from '../config/config.ts'
import type { EncodingLimits } from './encoding-limits.ts'

/** The configuration directive that sets each limit. */
const DIRECTIVES: readonly (readonly [string, keyof EncodingLimits, 'integer' | 'memoryBytes'])[] = [
  ['hash-max-listpack-entries', 'hashEntries', 'integer'],
  ['hash-max-listpack-value', 'hashValueBytes', 'memoryBytes'],
  ['set-max-intset-entries', 'setIntegers', 'integer'],
  ['set-max-listpack-entries', 'setEntries', 'integer'],
  ['set-max-listpack-value', 'setValueBytes', 'integer'],
  ['list-max-listpack-size', 'listSize', 'integer'],
  ['zset-max-listpack-entries', 'sortedSetEntries', 'integer'],
  ['zset-max-listpack-value', 'sortedSetValueBytes', 'memoryBytes'],
  ['stream-node-max-bytes', 'streamNodeBytes', 'memoryBytes'],
  ['stream-node-max-entries', 'streamNodeEntries', 'integer'],
]

/** Keeps the encoding limits of these databases in step with the configuration, now and after each CONFIG SET. */
export function followEncodingConfig(
  config: Config,
  databases: readonly { readonly encodingLimits: EncodingLimits }[],
): void {
  for (const [directive, limit, kind] of DIRECTIVES) {
    const apply = (): void => {
      for (const { encodingLimits } of databases) encodingLimits[limit] = config[kind](directive)
    }
    apply()
    config.onChange(directive, apply)
  }
}
