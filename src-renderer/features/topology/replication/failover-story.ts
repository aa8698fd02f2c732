import type { HistoryEntry, SentinelEvent, SentinelNote } from '../../../../src-main/contract/model.ts'

/** One sentinel's part in a step. */
export interface Action {
  readonly sentinel: string
  readonly atMs: number
  /** Whom it votes for, chooses, promotes or names: `host:port`. */
  readonly whom: string
}

/** The steps of a failover, in their order. */
export const FAILOVER_STEPS = ['suspect', 'agree', 'vote', 'lead', 'choose', 'promote', 'switch'] as const
export type FailoverStep = (typeof FAILOVER_STEPS)[number]

/** A failover as the sentinels told it. */
export interface FailoverStory {
  readonly startedAtMs: number
  /** `host:port` of the primary that failed. */
  readonly primary: string
  readonly actions: Readonly<Record<FailoverStep, readonly Action[]>>
  /** done: clients are sent to a new primary. recovered: the old one answered again in time. gaveUp: the leader could not finish. */
  readonly outcome: 'running' | 'done' | 'recovered' | 'gaveUp'
  readonly endedAtMs: number | undefined
  /** The event with which the leader gave up. */
  readonly gaveUp: SentinelNote | undefined
}

type Draft = { -readonly [K in keyof FailoverStory]: FailoverStory[K] } & { actions: Record<FailoverStep, Action[]> }

const STEP_OF: Readonly<Record<string, FailoverStep>> = {
  '+sdown': 'suspect',
  '+odown': 'agree',
  '+vote-for-leader': 'vote',
  '+elected-leader': 'lead',
  '+selected-slave': 'choose',
  '+promoted-slave': 'promote',
  '+switch-master': 'switch',
}

/** The newest failover of the primary that sentinels watch under `group`; undefined if there was none. */
export function latestFailover(entries: readonly HistoryEntry[], group: string): FailoverStory | undefined {
  let story: Draft | undefined
  for (const { changes } of entries) {
    for (const change of changes)
      if (change.kind === 'sentinel' && isAbout(change.event, group)) story = next(story, change)
  }
  return story
}

/** Votes and epochs name no primary. They belong to the failover that is under way. */
function isAbout({ name, group }: SentinelEvent, wanted: string): boolean {
  return group === wanted || (group === undefined && name === '+vote-for-leader')
}

function next(story: Draft | undefined, note: SentinelNote): Draft | undefined {
  const { name, about } = note.event
  const isOfPrimary = about?.role === 'primary'
  const begins =
    isOfPrimary && (name === '+sdown' || name === '+try-failover') && (story === undefined || isOver(story, note))
  if (begins) story = begin(note, story)
  if (story === undefined) return undefined
  const step = STEP_OF[name]
  if (step !== undefined && (isOfPrimary || !['suspect', 'agree'].includes(step))) addAction(story, step, note)
  if (name === '-sdown' && isOfPrimary) takeBack(story, note)
  if (name === '+switch-master' && story.outcome !== 'done') end(story, 'done', note)
  if (
    name.startsWith('-failover-abort') &&
    story.outcome === 'running' &&
    story.actions.lead.every(({ sentinel }) => sentinel === note.sentinel)
  ) {
    story.gaveUp = note
    end(story, 'gaveUp', note)
  }
  return story
}

/** Sentinels tell of the same failure one after the other, and the last may do so when the first has already found a new primary. */
function isOver({ outcome, primary }: Draft, { event }: SentinelNote): boolean {
  return outcome === 'recovered' || outcome === 'gaveUp' || (outcome === 'done' && event.about?.address !== primary)
}

/** After a leader gave up, the primary is still down, and the next attempt begins with the votes. */
function begin({ atMs, event }: SentinelNote, before: Draft | undefined): Draft {
  const { suspect, agree } = before?.outcome === 'gaveUp' ? before.actions : { suspect: [], agree: [] }
  const actions = { suspect, agree, vote: [], lead: [], choose: [], promote: [], switch: [] }
  return {
    startedAtMs: atMs,
    primary: event.about?.address ?? '',
    actions,
    outcome: 'running',
    endedAtMs: undefined,
    gaveUp: undefined,
  }
}

function addAction({ actions }: Draft, step: FailoverStep, { sentinel, atMs, event }: SentinelNote): void {
  const whom = event.successor ?? event.leader ?? event.about?.address ?? ''
  actions[step] = [...actions[step].filter((action) => action.sentinel !== sentinel), { sentinel, atMs, whom }]
}

/** A sentinel gets answers again. If no sentinel suspects the primary any more, it has recovered. */
function takeBack(story: Draft, note: SentinelNote): void {
  if (story.outcome !== 'running') return
  story.actions.suspect = story.actions.suspect.filter(({ sentinel }) => sentinel !== note.sentinel)
  if (story.actions.suspect.length === 0) end(story, 'recovered', note)
}

function end(story: Draft, outcome: Draft['outcome'], { atMs }: SentinelNote): void {
  story.outcome = outcome
  story.endedAtMs = atMs
}
