import type {Day} from '#thai'
import type {OfficialValues} from '../official/official-row.ts'
import {historiesChangedByOrderAction, statusAfterOrderAction} from './order.ts'
import type {OrderLineTable} from './tables.ts'

/** Returns the official's values that an order entry sets explicitly, omitting the fields that it leaves unchanged. */
export function pickValuesSetByOrderLine(line: OrderLineTable, on: Day): Partial<OfficialValues> {
  const {action, toUnitId, toSalary} = line
  const isPosting = historiesChangedByOrderAction[action].includes('posting')
  // A seconded official works in another unit but keeps their position.
  const keepsPost = !isPosting || action === 'second'
  const input = {
    status: statusAfterOrderAction[action] ?? null,
    salary: action === 'second' ? null : toSalary,
    unitId: isPosting ? toUnitId : null,
    positionNumber: keepsPost ? null : line.toPositionNumber,
    positionTitle: keepsPost ? null : line.toPositionTitle,
    positionType: keepsPost ? null : line.toPositionType,
    positionLevel: keepsPost ? null : line.toPositionLevel,
    positionSince: keepsPost ? null : on,
  }
  return Object.fromEntries(Object.entries(input).filter(([, value]) => value !== null))
}
