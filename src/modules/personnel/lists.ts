import type {List} from '#services/lists'
import {certificateList} from './certificate/certificate.list.ts'
import {leaveList} from './leave/leave.list.ts'
import {leaveTotalList} from './leave/totals.list.ts'
import {leaveYearList} from './leave/year.list.ts'
import {comparisonList} from './liaison/comparison.list.ts'
import {commissionLetterList} from './liaison/letter.list.ts'
import {orderList} from './order/order.list.ts'
import {positionList} from './position/position.list.ts'

export const lists: List[] = [
  leaveYearList,
  leaveList,
  leaveTotalList,
  orderList,
  positionList,
  certificateList,
  commissionLetterList,
  comparisonList,
]
