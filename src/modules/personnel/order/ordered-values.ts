// Finds the order behind a value in an official's file, so that neither a workbook nor a form writes over it.
import type {Reader} from '#core'
import type {Problem} from '#lib'
import type {OfficialCorrectionPlan} from '../official/change/index.ts'
import {fieldsByDatedKind} from '../official/official-correction.ts'
import type {OfficialHistoryRows} from '../official/official-file.store.ts'
import {type OfficialRow, type OfficialValues, readOfficialField} from '../official/official-row.ts'
import {pickValuesSetByOrderLine} from './line-values.ts'
import {type AppliedOrderLine, listAppliedOrderLines} from './list/list.store.ts'
import {formatOrderNumber} from './order.ts'

type ValueChange = {field: keyof OfficialValues; before: unknown; after: unknown}

/**
 * Finds the line of a personnel order that set a field's current value, or null if the value has changed since. `lines`
 * must be newest first. An ended secondment no longer determines the value, so its line is returned only if the
 * proposed change would bring back the secondment's value.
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
 * Rejects corrections that would overwrite dated rows written by an order. A change from a later date overwrites
 * nothing and is allowed.
 */
export async function validateAgainstAppliedOrders(
  db: Reader,
  row: OfficialRow,
  rows: OfficialHistoryRows,
  steps: OfficialCorrectionPlan['steps'],
) {
  const replacing = steps.filter(({step}) => step.supersedes.length > 0)
  const lines = replacing.length > 0 ? await listAppliedOrderLines(db, [row.id]) : []
  return replacing
    .flatMap(({kind, step, values}) => {
      const replaced = rows[kind].find(({id}) => step.supersedes.includes(id))
      return fieldsByDatedKind[kind].flatMap((field): Problem[] => {
        const writer = kind === 'salary' ? lines.find(({id}) => id === (replaced?.lineId ?? replaced?.id)) : undefined
        const order =
          writer ?? findOrderThatSetValue({field, before: readOfficialField(row, field), after: values[field]}, lines)
        if (!order || (!writer && order.effectiveOn !== replaced?.validFrom)) return []
        const isChanged = values[field] !== readOfficialField(row, field) || step.isOvertaken
        if (!isChanged && step.validFrom === order.effectiveOn) return []
        // The user who maintains the personnel file may not be allowed to know of a secret order.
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
