import type {List} from '#services/lists'
import {assessmentList} from './assessment/assessment.list.ts'
import {assessorList} from './assessor/assessor.list.ts'
import {improvementList} from './improvement/improvement.list.ts'

export const lists: List[] = [assessmentList, assessorList, improvementList]
