import type {List} from '#services/lists'
import {fieldworkLists} from './fieldwork/lists.ts'
import {annualReportList} from './follow-up/annual-report/annual-report.list.ts'
import {findingList} from './follow-up/finding/board/board.list.ts'
import {engagementFindingList} from './follow-up/finding/finding.list.ts'
import {urgentFindingList} from './follow-up/finding/urgent/urgent.list.ts'
import {recoveryList} from './follow-up/recovery/recovery.list.ts'
import {followUpRoundList} from './follow-up/round/round.list.ts'
import {tortList} from './follow-up/tort/tort.list.ts'
import {auditorTrainingList} from './planning/auditor/training.list.ts'
import {charterList} from './planning/charter/audit-charter.list.ts'
import {coverageList} from './planning/coverage/coverage.list.ts'
import {longTermPlanList} from './planning/long-term-plan/long-term-audit-plan.list.ts'
import {planList} from './planning/plan/annual-audit-plan.list.ts'
import {planProgressList} from './planning/plan/plan-item.list.ts'
import {universeList} from './planning/universe/universe.list.ts'

export const lists: List[] = [
  ...fieldworkLists,
  findingList,
  recoveryList,
  tortList,
  coverageList,
  universeList,
  engagementFindingList,
  urgentFindingList,
  followUpRoundList,
  annualReportList,
  planList,
  planProgressList,
  longTermPlanList,
  charterList,
  auditorTrainingList,
]
