// Orders by which somebody acts for another: in a vacant position, for a head who is away, or on delegated authority.

import type {MandateKind, Office, Translate} from '#core'
import {type Message, readJson} from '#lib'
import {addDays, type Day} from '#thai'
import type {Input} from '#web'
import type {OfficialRow} from '../../official/official-row.ts'
import type {actingFields} from '../line/line.fields.ts'
import {type NewLine, openLine} from '../line/line.ts'
import type {OrderAction} from '../order.ts'
import type {OrderLineTable} from '../tables.ts'

const actingKinds = {
  'act-in': 'acting-in',
  'act-for': 'acting-for',
  delegate: 'delegated',
} as const satisfies Partial<Record<OrderAction, MandateKind>>

export const actsAs = (action: string): MandateKind | null =>
  (actingKinds as Record<string, MandateKind>)[action] ?? null

/** The power that a line of an acting order gives. No matters or no agencies means all those of the office. */
export type Power = {
  office: Office
  position: string
  matters: string[]
  /** In satang; null for no limit. */
  limit: number | null
  agencies: string[]
}

export type ActingLine = Input<ReturnType<typeof actingFields>>

/** Turns it into a line like those of other orders, with the power in its details. */
export const lineOfActing = ({
  officialId,
  toUnitId,
  untilOn,
  consent,
  ...power
}: ActingLine): NewLine & {details: Power} => ({...openLine(officialId), toUnitId, untilOn, consent, details: power})

export const powerOf = ({action, details}: Pick<OrderLineTable, 'action' | 'details'>): Power | null =>
  actsAs(action) === null || details === null ? null : readJson<Power>(details)

/** The last day of the power, which is never after the last day of service. Null for no end. */
export function lastDay(
  {untilOn}: Pick<OrderLineTable, 'untilOn'>,
  {retiresOn}: Pick<OfficialRow, 'retiresOn'>,
): Day | null {
  const service = retiresOn === null ? null : addDays(retiresOn, -1)
  if (untilOn === null || service === null) return untilOn ?? service
  return untilOn < service ? untilOn : service
}

/** A mandate for the same office that overlaps with this one. */
export type Other = {
  kind: MandateKind
  office: Office
  accountId: string
  orderNumber: string
  fromDay: Day
  toDay: Day | null
}

/** Only one person at a time may act for a head, and power is delegated only once to the same person. */
export function overlapProblems(
  kind: MandateKind,
  office: Office,
  accountId: string,
  others: readonly Other[],
): Message[] {
  const clash = others.find(
    (other) =>
      other.office === office &&
      (kind === 'delegated' ? other.kind === 'delegated' && other.accountId === accountId : other.kind !== 'delegated'),
  )
  return clash ? [{key: 'order.problem.actingAlready', values: {order: clash.orderNumber, from: clash.fromDay}}] : []
}

/** The power in words: of which office and unit, and the post under which its holder signs. */
export function powerText(line: Pick<OrderLineTable, 'action' | 'details'>, unit: string, t: Translate): string | null {
  const power = powerOf(line)
  return (
    power && t('order.acting.power', {office: t(`decision.office.${power.office}`), unit, position: power.position})
  )
}
