// Finds the personnel order that set a value in an official's file. Spreadsheet imports and edit forms use this to
// avoid overwriting such values.
import type {Problem} from '#lib'
import type {OfficialCorrectionPlan} from '../official/change/index.ts'
import {fieldsByOfficialHistoryKind} from '../official/official-correction.ts'
import type {OfficialHistoryRows} from '../official/official-file.store.ts'
import {type OfficialRow, type OfficialValues, readOfficialField} from '../official/official-row.ts'
import {pickValuesSetByOrderLine} from './line-values.ts'
import type {AppliedOrderLine} from './list/list.store.ts'
import {formatOrderNumber} from './order.ts'

type ValueChange = {field: keyof OfficialValues; before: unknown; after: unknown}

/**
 * Finds the personnel order line that gave a field its current value, `before`. Returns null if the value has changed
 * since the order. `lines` must be newest first. A secondment that has ended is skipped, unless the proposed value,
 * `after`, is the one that the secondment had set.
 */
export function findOrderThatSetValue(
  {field, before, after}: ValueChange,
  lines: readonly AppliedOrderLine[],
): AppliedOrderLine | null {
  for (const line of lines) {
    const input = pickValuesSetByOrderLine(line, line.effectiveOn)[field]
    if (input === undefined) continue
    if (input === before) return line
    if (line.action !== 'second') return null
    if (input === after) return line
  }
  return null
}

/**
 * Rejects a correction that would overwrite a posting, salary or status set by a personnel order. A change that starts
 * on a later date is allowed, because it overwrites nothing.
 */
export function validateAgainstAppliedOrders(
  lines: readonly AppliedOrderLine[],
  row: OfficialRow,
  rows: OfficialHistoryRows,
  steps: OfficialCorrectionPlan['steps'],
) {
  return steps
    .filter(({step}) => step.supersedes.length > 0)
    .flatMap(({kind, step, values}) => {
      const replaced = rows[kind].find(({id}) => step.supersedes.includes(id))
      return fieldsByOfficialHistoryKind[kind].flatMap((field): Problem[] => {
        const writer = kind === 'salary' ? lines.find(({id}) => id === (replaced?.lineId ?? replaced?.id)) : undefined
        const order =
          writer ?? findOrderThatSetValue({field, before: readOfficialField(row, field), after: values[field]}, lines)
        if (!order || (!writer && order.effectiveOn !== replaced?.validFrom)) return []
        const isChanged = values[field] !== readOfficialField(row, field) || step.isOvertaken
        if (!isChanged && step.validFrom === order.effectiveOn) return []
        // Leave a secret order's number out of the error message, because the user who edits the personnel file may not
        // be allowed to know of that order.
        const number = order.secret === 1 ? null : formatOrderNumber(order)
        const key = `official.file.${number === null ? 'orderedSecret' : 'ordered'}`
        return [
          {
            field: isChanged ? field : `${kind}Since`,
            message: {key, values: {number: number ?? '', day: order.effectiveOn}},
          },
        ]
      })
    })
    .filter(({field}, at, all) => all.findIndex((other) => other.field === field) === at)
}
