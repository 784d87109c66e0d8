import type {Module} from '#core'
import {matrixPanels} from './fieldwork/matrix/matrix-panels.page.ts'
import {lateAnswerPanels} from './fieldwork/report/report-since.page.ts'
import {followUpPanels} from './follow-up/finding/follow-up/follow-up.page.ts'
import {sourceLetterPanels} from './follow-up/finding/others/others.panel.ts'
import {tortPanels} from './follow-up/tort/tort.page.ts'
import {carryOverPanels} from './planning/plan/carry-over.panel.ts'

/** Collects the panels that the audit module adds to a record's page. */
export const panels: NonNullable<Module['panels']> = async (...args) => [
  ...(await sourceLetterPanels(...args)),
  ...(await followUpPanels(...args)),
  ...(await matrixPanels(...args)),
  ...(await tortPanels(...args)),
  ...(await lateAnswerPanels(...args)),
  ...(await carryOverPanels(...args)),
]
