import type {Module} from '#core'
import {loadFindingMatrixPanels} from './fieldwork/matrix/matrix-panels.page.ts'
import {loadLateResponsePanels} from './fieldwork/report/report-since.page.ts'
import {followUpPanels} from './follow-up/finding/follow-up/follow-up.page.ts'
import {commonFindingPanels} from './follow-up/finding/multi-agency/multi-agency.panel.ts'
import {loadExternalFindingLetterPanels} from './follow-up/finding/others/others.panel.ts'
import {tortPanels} from './follow-up/tort/tort.page.ts'
import {carryOverPanels} from './planning/plan/carry-over.panel.ts'

/** Collects the panels that the audit module adds to a record's page. */
export const panels: NonNullable<Module['panels']> = async (...args) => [
  ...(await loadExternalFindingLetterPanels(...args)),
  ...(await followUpPanels(...args)),
  ...(await commonFindingPanels(...args)),
  ...(await loadFindingMatrixPanels(...args)),
  ...(await tortPanels(...args)),
  ...(await loadLateResponsePanels(...args)),
  ...(await carryOverPanels(...args)),
]
