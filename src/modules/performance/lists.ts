import type {List} from '#services/lists'
import {agreementList} from './agreement/agreement.list.ts'
import {appraisalsToAssessList, appraisalsToReviewList} from './appraisal/tasks.list.ts'
import {unitAssessorList} from './assessor/unit-assessor.list.ts'
import {appraisalScoreList} from './calibration/scores/index.ts'
import {pendingAppraisalList} from './calibration/waiting/index.ts'
import {officeIndicatorList, ownIndicatorList} from './indicator/indicator.list.ts'

export const lists: List[] = [
  agreementList,
  officeIndicatorList,
  ownIndicatorList,
  appraisalScoreList,
  pendingAppraisalList,
  appraisalsToAssessList,
  appraisalsToReviewList,
  unitAssessorList,
]
