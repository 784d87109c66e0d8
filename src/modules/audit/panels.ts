import type {Module} from '#core'
import {followUpPanels} from './finding/follow-up/follow-up.page.ts'
import {letterPanels} from './finding/others/others.panel.ts'
import {matrixPanels} from './matrix/matrix-panels.page.ts'
import {lateAnswerPanels} from './report/report-since.page.ts'
import {tortPanels} from './tort/tort-standing.page.ts'

/** What the module shows beside a record. */
export const panels: NonNullable<Module['panels']> = async (...args) => [
  ...(await letterPanels(...args)),
  ...(await followUpPanels(...args)),
  ...(await matrixPanels(...args)),
  ...(await tortPanels(...args)),
  ...(await lateAnswerPanels(...args)),
]
