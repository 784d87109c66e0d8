// An order that lets somebody decide in another's place.
import {z} from 'zod'
import {mandateKinds, offices} from '#core'
import type {MandateTable} from '#services/accounts'
import {addDays, type Day} from '#thai'
import {
  choice,
  choices,
  optionalBaht,
  optionalText,
  optionalThaiDate,
  problemAt,
  requiredText,
  thaiDate,
  withCrossChecks,
} from '#web/fields'

export const mandatesPath = '/mandates'
export const mandatePath = (id: string): string => `${mandatesPath}/${id}`

/** `matters` are the kinds of approval request to choose from; none ticked means all. */
export const newMandate = (matters: readonly string[]) =>
  withCrossChecks(
    z.object({
      kind: choice(mandateKinds),
      office: choice(offices),
      unitId: requiredText(26),
      accountId: requiredText(26),
      position: requiredText(200),
      matters: choices(matters),
      limit: optionalBaht(),
      agencies: z
        .union([z.string(), z.array(z.string())])
        .nullish()
        .transform((given) => [given ?? []].flat().filter(Boolean)),
      orderNumber: requiredText(100),
      orderedOn: thaiDate(),
      fromDay: thaiDate(),
      toDay: optionalThaiDate(),
    }),
    ({fromDay, toDay, orderedOn}) => [
      ...(fromDay && toDay && toDay < fromDay ? [problemAt('toDay', 'mandate.problem.endsBeforeItBegins')] : []),
      ...(fromDay && orderedOn && fromDay < orderedOn ? [problemAt('fromDay', 'mandate.problem.beforeOrder')] : []),
    ],
  )

export type NewMandate = z.output<ReturnType<typeof newMandate>>

export const mandateStep = z.object({version: z.coerce.number().int().catch(0)})
export const mandateEnd = mandateStep.extend({reason: optionalText(2000)})

export type MandateState = 'waiting' | 'coming' | 'in-force' | 'over' | 'ended'

export function mandateState(row: MandateTable, day: string): MandateState {
  if (row.endedOn !== null && row.endedOn <= day) return 'ended'
  if (row.toDay !== null && row.toDay < day) return 'over'
  if (row.awaitsSecond === 1 && row.confirmedAt === null) return 'waiting'
  return row.fromDay > day ? 'coming' : 'in-force'
}

/** The last day on which it is in force, null without an end: an order may have ended it before the day first named. */
export function lastDayOf({fromDay, toDay, endedOn}: MandateTable): Day | null {
  const ended = endedOn === null || endedOn <= fromDay ? null : addDays(endedOn, -1)
  return ended !== null && (toDay === null || ended < toDay) ? ended : toDay
}
