import type {Operation} from '#services/api'
import {readLedgerResult} from './analytics/analysis/result.api.ts'
import {calculatorOperations} from './analytics/sampling/calculator.api.ts'
import {engagementOperations} from './fieldwork/engagement/engagement.api.ts'
import {drawSampleFromFile} from './fieldwork/paper/sample.api.ts'
import {listFindings} from './follow-up/finding/board/board.api.ts'
import {findingOperations} from './follow-up/finding/finding.api.ts'
import {recurringStepOperations} from './follow-up/finding/recurring-steps.api.ts'
import {importOperations} from './imports.api.ts'
import {readScheduleProposal} from './planning/schedule/proposal/proposal.api.ts'

export const operations: Operation[] = [
  ...engagementOperations,
  listFindings,
  ...findingOperations,
  ...recurringStepOperations,
  ...calculatorOperations,
  drawSampleFromFile,
  readLedgerResult,
  readScheduleProposal,
  ...importOperations,
]
