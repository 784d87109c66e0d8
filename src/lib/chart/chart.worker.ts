import {serveWorkerTasks} from '#lib/sheets'
import type {ChartSlide} from './chart.ts'
import type {WorkbookWithChart} from './workbook.ts'

export type ChartWorkerTask = {slide: ChartSlide} | {workbook: WorkbookWithChart}

await serveWorkerTasks<ChartWorkerTask, never, Uint8Array>(async (task) =>
  'slide' in task
    ? (await import('./picture.ts')).drawPng(task.slide)
    : (await import('./workbook.ts')).writeTableAndChart(task.workbook),
)
