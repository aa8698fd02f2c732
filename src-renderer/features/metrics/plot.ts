import uPlot from 'uplot'
import 'uplot/dist/uPlot.min.css'
import type { NodeLabel } from '../../../src-main/contract/model.ts'
import { formatAxisValue, formatTimeOfDay, type ChartKind } from './metric-charts.ts'
import type { Lines } from './metric-rounds.ts'
import { shardColor } from '../../ui/shard-colors.ts'
import type { TimeRange } from './time-chart.ts'

export interface Picture {
  readonly nodes: readonly NodeLabel[]
  readonly lines: Lines
  readonly range: TimeRange
  readonly widthPx: number
  readonly heightPx: number
  /** The room around the lines, for the axes. */
  readonly edgesPx: { readonly top: number; readonly right: number; readonly bottom: number; readonly left: number }
  readonly theme: string
}

const BYTE_STEPS = Array.from({ length: 70 }, (_, power) => 2 ** power)
const TIME_STEPS_MS = [15, 30, 60, 120, 300, 600, 900, 1800, 3600].map((seconds) => seconds * 1000)
/** More lines than this are drawn thin. */
const FEW_LINES = 20

/** Draws one chart with uPlot. The cursor is the page's own, since all charts and the table share it. */
export class Plot {
  readonly #element: HTMLElement
  readonly #kind: ChartKind
  #plot: uPlot | undefined
  #look = ''
  #range: TimeRange = { fromMs: 0, toMs: 1 }

  constructor(element: HTMLElement, kind: ChartKind) {
    this.#element = element
    this.#kind = kind
  }

  draw(picture: Picture): void {
    const { nodes, lines, range, widthPx, heightPx, theme } = picture
    const data: uPlot.AlignedData = [lines.timesMs, ...lines.values]
    const look = JSON.stringify([widthPx, heightPx, theme, nodes.map(({ role, colorIndex }) => [role, colorIndex])])
    this.#range = range
    if (look === this.#look) return this.#plot?.setData(data)
    this.destroy()
    this.#look = look
    this.#plot = new uPlot(this.#options(picture), data, this.#element)
  }

  destroy(): void {
    this.#plot?.destroy()
    this.#plot = undefined
    this.#look = ''
  }

  #options({ nodes, widthPx, heightPx, edgesPx }: Picture): uPlot.Options {
    const { unit, leastTop, id } = this.#kind
    const style = getComputedStyle(this.#element)
    const token = (name: string): string => style.getPropertyValue(name.replace(/^var\((.*)\)$/, '$1'))
    const axis: uPlot.Axis = {
      stroke: token('--ink-faint'),
      font: `11px ${token('--sans')}`,
      grid: { stroke: token('--line'), width: 1 },
      ticks: { show: false },
      gap: 4,
    }
    const lineOf = ({ role, colorIndex }: NodeLabel): uPlot.Series => {
      const stroke = token(shardColor(colorIndex))
      const dash = role === 'replica' ? [4, 3].map((length) => length * devicePixelRatio) : []
      return {
        stroke,
        dash,
        width: nodes.length > FEW_LINES ? 1 : 1.5,
        points: { show: false, filter: loneValues, size: 4, fill: stroke },
      }
    }
    return {
      width: widthPx,
      height: heightPx,
      padding: [edgesPx.top, edgesPx.right, 0, 0],
      legend: { show: false },
      cursor: { show: false },
      scales: {
        x: { time: false, range: () => [this.#range.fromMs, this.#range.toMs] },
        y: { range: (_plot, _least, most) => [0, id === 'hits' ? 1 : Math.max(leastTop, (most ?? 0) * 1.1)] },
      },
      axes: [
        {
          ...axis,
          size: edgesPx.bottom,
          space: 56,
          incrs: TIME_STEPS_MS,
          values: (_plot, times, _axis, _space, stepMs) =>
            times.map((atMs) => formatTimeOfDay(atMs).slice(0, stepMs < 60_000 ? 8 : 5)),
        },
        {
          ...axis,
          size: edgesPx.left,
          space: 22,
          ...(unit === 'bytes' ? { incrs: BYTE_STEPS } : {}),
          values: (_plot, values) => values.map((value) => formatAxisValue(value, unit)),
        },
      ],
      series: [{}, ...nodes.map(lineOf)],
    }
  }
}

/** A value between two gaps has no line, so it gets a dot. */
function loneValues({ data }: uPlot, series: number): number[] | null {
  const values = data[series] as readonly (number | null)[]
  const lone = [...values.keys()].filter(
    (at) => values[at] !== null && (values[at - 1] ?? null) === null && (values[at + 1] ?? null) === null,
  )
  return lone.length > 0 ? lone : null
}
