// Orders by which somebody acts for another: in a vacant position, for a head who is away, or on delegated authority.

import type {MandateKind, Office, Translate} from '#core'
import {type Message, readJson} from '#lib'
import {addDays, type Day} from '#thai'
import type {Input} from '#web'
import type {OfficialRow} from '../../official/official-row.ts'
import type {buildActingOrderLineFields} from '../line/line.fields.ts'
import {blankOrderLine, type NewOrderLine} from '../line/line.ts'
import type {OrderAction} from '../order.ts'
import type {OrderLineTable} from '../tables.ts'

const actingKinds = {
  'act-in': 'acting-in',
  'act-for': 'acting-for',
  delegate: 'delegated',
} as const satisfies Partial<Record<OrderAction, MandateKind>>

export const toMandateKind = (action: string): MandateKind | null =>
  (actingKinds as Record<string, MandateKind>)[action] ?? null

/**
 * The signing authority that one line of an acting or delegation order grants. `office` is the position for which the
 * holder signs. `matters` (document types) and `agencies` limit the authority; an empty list means everything that the
 * position covers.
 */
export type GrantedAuthority = {
  office: Office
  position: string
  matters: string[]
  /** The maximum amount that the holder may approve, in satang, or null for no limit. */
  limit: number | null
  agencies: string[]
}

export type ActingOrderLineInput = Input<ReturnType<typeof buildActingOrderLineFields>>

/** Converts the input of the acting form to an ordinary order entry, with the granted authority in `details`. */
export const buildActingOrderLine = ({
  officialId,
  toUnitId,
  untilOn,
  consent,
  ...power
}: ActingOrderLineInput): NewOrderLine & {details: GrantedAuthority} => ({
  ...blankOrderLine(officialId),
  toUnitId,
  untilOn,
  consent,
  details: power,
})

export const parseGrantedAuthority = ({
  action,
  details,
}: Pick<OrderLineTable, 'action' | 'details'>): GrantedAuthority | null =>
  toMandateKind(action) === null || details === null ? null : readJson<GrantedAuthority>(details)

/** Returns the end date of a mandate, capped at the official's last day of service, or null if it has no end. */
export function calculateMandateEndDate(
  {untilOn}: Pick<OrderLineTable, 'untilOn'>,
  {retiresOn}: Pick<OfficialRow, 'retiresOn'>,
): Day | null {
  const service = retiresOn === null ? null : addDays(retiresOn, -1)
  if (untilOn === null || service === null) return untilOn ?? service
  return untilOn < service ? untilOn : service
}

/** An existing mandate whose period overlaps that of a new mandate. */
export type OverlappingMandate = {
  kind: MandateKind
  office: Office
  accountId: string
  orderNumber: string
  fromDay: Day
  toDay: Day | null
  /** The document types as JSON, or null for all. */
  matters: string | null
  /** Whether an agency is covered by both mandates. */
  sharesAgency: boolean
}

/**
 * Checks a new mandate against overlapping mandates. Only one person at a time may act for a head, and a matter of one
 * agency is delegated only once to the same person.
 */
export function validateMandateOverlap(
  kind: MandateKind,
  {office, matters}: GrantedAuthority,
  accountId: string,
  others: readonly OverlappingMandate[],
): Message[] {
  const sharesMatter = (other: OverlappingMandate) =>
    other.matters === null ||
    matters.length === 0 ||
    readJson<string[]>(other.matters).some((it) => matters.includes(it))
  const repeatsDelegation = (other: OverlappingMandate) =>
    other.kind === 'delegated' && other.accountId === accountId && other.sharesAgency && sharesMatter(other)
  const clash = others.find(
    (other) =>
      other.office === office && (kind === 'delegated' ? repeatsDelegation(other) : other.kind !== 'delegated'),
  )
  return clash ? [{key: 'order.problem.actingAlready', values: {order: clash.orderNumber, from: clash.fromDay}}] : []
}

/** Describes the authority that an entry grants: the office, the unit and the position under which the holder signs. */
export function describeGrantedAuthority(
  line: Pick<OrderLineTable, 'action' | 'details'>,
  unit: string,
  t: Translate,
): string | null {
  const power = parseGrantedAuthority(line)
  return (
    power && t('order.acting.power', {office: t(`decision.office.${power.office}`), unit, position: power.position})
  )
}
