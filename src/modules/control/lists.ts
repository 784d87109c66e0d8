import type {List} from '#services/lists'
import {controlAssessmentList} from './assessment/assessment.list.ts'
import {plannedRiskList} from './plan/risk.list.ts'

export const lists: List[] = [controlAssessmentList, plannedRiskList]
