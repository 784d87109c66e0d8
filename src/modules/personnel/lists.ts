import type {List} from '#services/lists'
import {certificateList} from './certificate/certificate.list.ts'
import {contractList} from './contract/contract.list.ts'
import {leaveList} from './leave/leave.list.ts'
import {leaveTotalList} from './leave/totals.list.ts'
import {leaveYearList} from './leave/year.list.ts'
import {comparisonList} from './liaison/comparison.list.ts'
import {keyingList} from './liaison/keying.list.ts'
import {commissionLetterList} from './liaison/letter.list.ts'
import {eligibilityList} from './movement/eligibility.list.ts'
import {movementList} from './movement/movement.list.ts'
import {promotionList} from './movement/promotion.list.ts'
import {secondmentList} from './movement/secondment.list.ts'
import {orderList} from './order/order.list.ts'
import {positionList} from './position/position.list.ts'
import {probationList} from './probation/probation.list.ts'
import {retirementList} from './retirement/retirements.list.ts'
import {staffList} from './roster/roster.list.ts'
import {staffDirectoryList} from './staff-directory/staff-directory.list.ts'
import {unitHeadList} from './staff-directory/unit-head.list.ts'

export const lists: List[] = [
  staffList,
  movementList,
  promotionList,
  eligibilityList,
  secondmentList,
  retirementList,
  contractList,
  probationList,
  staffDirectoryList,
  unitHeadList,
  leaveYearList,
  leaveList,
  leaveTotalList,
  orderList,
  positionList,
  certificateList,
  commissionLetterList,
  comparisonList,
  keyingList,
]
