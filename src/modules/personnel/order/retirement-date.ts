// A retirement order takes effect on the first day out of service, 1 October. People often type the last working day,
// 30 September, which would end the service a day early.
import {type Ability, can, type Reader} from '#core'
import type {Message} from '#lib'
import {addDays, type Day} from '#thai'
import {listOrderLines, officialsByIds, resolveOrderAction} from './order.store.ts'
import type {OrderKind} from './order.ts'
import type {OrderTable} from './tables.ts'

/** Returns a warning if a retirement order's date is not the retirement date in the personnel file. */
export const checkRetirementDate = (kind: OrderKind | null, effectiveOn: Day, retiresOn: Day | null): Message[] =>
  kind === 'retire' && retiresOn !== null && retiresOn !== effectiveOn
    ? [{key: 'order.otherRetirementDate', values: {day: retiresOn, lastDay: addDays(effectiveOn, -1)}}]
    : []

/** Lists one question for each other retirement date that these officials have. */
export async function listRetirementDateQuestions(
  db: Reader,
  ability: Ability,
  kind: OrderKind | null,
  effectiveOn: Day,
  officialIds: string[],
): Promise<Message[]> {
  if (kind !== 'retire') return []
  const officials = [...(await officialsByIds(db, officialIds)).values()]
  const dates = officials.filter((row) => can(ability, 'read', 'Official', row)).map(({retiresOn}) => retiresOn)
  return [...new Set(dates)].sort().flatMap((retiresOn) => checkRetirementDate(kind, effectiveOn, retiresOn))
}

/** Lists the questions for a form that gives an order another effective date. */
export async function listChangedDateQuestions(db: Reader, ability: Ability, order: OrderTable, effectiveOn: Day) {
  if (effectiveOn === order.effectiveOn) return []
  const officialIds = (await listOrderLines(db, order.id)).map(({officialId}) => officialId)
  return listRetirementDateQuestions(db, ability, await resolveOrderAction(db, order), effectiveOn, officialIds)
}
