import { type GroupOptions, VirtualSentinels } from './virtual-sentinels.ts'

/** A group whose sentinels have found each other and all replicas. */
export function settledGroup(options: GroupOptions = {}): VirtualSentinels {
  const group = new VirtualSentinels(options)
  const all = [...group.sentinels.values()]
  group.until('all know each other', () =>
    all.every(
      (each) =>
        group.primaryOf(each).sentinels.size === all.length - 1 &&
        group.primaryOf(each).replicas.size === group.servers.size - 1,
    ),
  )
  group.run(3000)
  return group
}

/** The types of events, without their texts. */
export function typesOf(events: readonly string[]): string[] {
  return events.map((event) => event.split(' ')[0]!)
}
