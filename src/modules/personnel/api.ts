import type {Operation} from '#services/api'
import {importOperations} from './imports.api.ts'
import {leaveOperations} from './leave/leave.api.ts'
import {listOfficials} from './official/list/list.api.ts'
import {officialOperations} from './official/official.api.ts'
import {listOrdersOperation} from './order/list/list.api.ts'
import {orderOperations} from './order/order.api.ts'
import {listPositionsOperation} from './position/position.api.ts'
import {listUnits} from './unit/unit.api.ts'

export const operations: Operation[] = [
  listOfficials,
  ...officialOperations,
  listUnits,
  listPositionsOperation,
  listOrdersOperation,
  ...orderOperations,
  ...leaveOperations,
  ...importOperations,
]
