import { BAR_WORDS, barredFaultsOf } from '../sandbox/faults/barred.ts'
import type { FaultKind } from '../sandbox/faults/fault-data.ts'
import type { RunReport, RunSettings } from './drill-data.ts'
import { isHealthUrl } from './application/health.ts'
import { BadDrill, hasApplicationLimits, readDrill } from './drill/drill-file.ts'
import { DrillPlay } from './drill/drill-play.ts'
import { drillMessages } from './messages.ts'
import { ReshardingPlay } from './resharding/resharding-play.ts'
import type { Play } from './stage/play.ts'
import { StopwatchPlay } from './stopwatch/stopwatch-play.ts'
import { WriteLossPlay } from './write-loss/write-loss-play.ts'

/** @throws BadDrill */
export function playOf(settings: RunSettings): Play {
  switch (settings.kind) {
    case 'stopwatch':
      return new StopwatchPlay(settings)
    case 'write-loss':
      return new WriteLossPlay(settings)
    case 'resharding':
      return new ReshardingPlay(settings)
    case 'drill': {
      const drill = readDrill(settings.yaml)
      const barred = barredFaultsOf({ engine: settings.engine, relay: true })
      for (const [index, step] of drill.steps.entries()) {
        const bar = barred[step.do as FaultKind]
        if (bar !== undefined) throw new BadDrill(drillMessages.inStep(index + 1, BAR_WORDS[bar]))
      }
      if (settings.application === undefined && hasApplicationLimits(settings.yaml))
        throw new BadDrill(drillMessages.needsApplication)
      const { healthUrl } = settings.application ?? {}
      if (healthUrl !== undefined && !isHealthUrl(healthUrl)) throw new BadDrill(drillMessages.badHealthUrl)
      return new DrillPlay(drill, settings)
    }
  }
}

/** Whether the cluster has done what it should. Writes that are lost within a window are what it should. */
export function hasPassed(report: RunReport): boolean {
  switch (report.kind) {
    case 'drill':
      return report.metCount === report.checkCount
    case 'stopwatch':
      return report.withoutServiceMs !== undefined
    case 'write-loss':
      return report.outcome?.windows.every(({ window }) => window !== 'unexplained') ?? false
    case 'resharding':
      return report.wrongKeys === 0 && report.errorKinds['WRONGVALUE'] === undefined
  }
}
