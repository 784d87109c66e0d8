// Draws a chart as a picture, or into a workbook. Both use WebAssembly, which only a worker thread loads.
import {createWorkerQueue} from '#lib/sheets'
import type {ChartSlide} from './chart.ts'
import type {ChartWorkerTask} from './chart.worker.ts'
import type {WorkbookWithChart} from './workbook.ts'

export {
  type ChartFigure,
  type ChartMark,
  type ChartSlide,
  chartShades,
  getSeriesShade,
  placeChartBars,
  type SeriesChart,
} from './chart.ts'
export type {WorkbookChart} from './workbook.ts'

/** Charts have a queue of their own, so that they do not wait for a long import. */
const runInChartQueue = createWorkerQueue()

const runChartTask = (task: ChartWorkerTask) =>
  runInChartQueue<ChartWorkerTask, never, Uint8Array>(new URL('./chart.worker.ts', import.meta.url), task, undefined, {
    maxMs: 120_000,
    idleMs: 30_000,
  })

/** Returns a PNG of 1920 by 1080 pixels. */
export const drawChartPicture = (slide: ChartSlide): Promise<Uint8Array> => runChartTask({slide})

/** Returns an `.xlsx` file with a table on its first sheet, and an editable chart on its second. */
export const writeWorkbookWithChart = (workbook: WorkbookWithChart): Promise<Uint8Array> => runChartTask({workbook})
