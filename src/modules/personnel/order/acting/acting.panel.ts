// The panel on a unit's or official's page that lists current, upcoming and past mandates to act for a head.
import {type Caller, can, canSome, type Deps, type Translate, translator} from '#core'
import {
  listMandates,
  type MandateRow,
  type MandateState,
  mandateEndDate,
  mandatePath,
  mandateState,
} from '#services/mandates'
import type {Lang} from '#thai'
import type {Panel} from '#web'
import {filterSecretOrderIds} from '../list/list.store.ts'

type PanelSubject = {unitId: string} | {officialId: string}

/**
 * Builds the panel of mandates for a unit or an official. All staff may see it, because acting appointments are
 * announced. A mandate from a secret order is shown only to users who may read that mandate or draft orders.
 */
export async function buildActingAppointmentsPanel(
  {db, clock}: Pick<Deps, 'db' | 'clock'>,
  {ability, actor}: Pick<Caller, 'ability' | 'actor'>,
  of: PanelSubject,
  unitName: (id: string) => string,
  lang: Lang,
): Promise<Panel[]> {
  const rows = await listMandates(db, of)
  const ids = rows.flatMap(({orderId}) => orderId ?? [])
  const secret = ids.length > 0 ? await filterSecretOrderIds(db, ids) : new Set<string>()
  const canDraft = canSome(ability, 'draft', 'Order')
  const belongs = actor.officialId !== null
  const known = rows
    .map((row) => ({row, readable: can(ability, 'read', 'Mandate', row), state: mandateState(row, clock.today())}))
    .filter(({row, readable}) => readable || canDraft || (belongs && !secret.has(row.orderId ?? '')))
    // Omit mandates that were never confirmed, because they never took effect.
    .filter(({row, state}) => state !== 'waiting' && (row.awaitsSecond === 0 || row.confirmedAt !== null))
  const t = translator(lang)
  const items = known.map((each) => itemOf(each, of, unitName, t))
  const within = (...states: MandateState[]) => items.filter(({state}) => states.includes(state))
  const now = within('in-force')
  const coming = within('coming')
  const before = within('over', 'ended')
  if ('officialId' in of && items.length === 0) return []
  const title = t(`order.standIn.${'unitId' in of ? 'ofUnit' : 'ofOfficial'}`)
  const none = now.length === 0 ? t(`order.standIn.${'unitId' in of ? 'nobody' : 'noneNow'}`) : null
  const past = before.length > 0 ? {label: t('order.standIn.before', {count: before.length}), items: before} : null
  const model = {title, none, now, coming, before: past, hasItems: items.length > 0}
  return [{view: 'personnel/order/_acting', model, tab: 'orders'}]
}

type VisibleMandate = {row: MandateRow; readable: boolean; state: MandateState}

function itemOf(
  {row, readable, state}: VisibleMandate,
  of: PanelSubject,
  unitName: (id: string) => string,
  t: Translate,
) {
  const to = mandateEndDate(row)
  const office = t(`decision.office.${row.office}`)
  const capacity = t(`decision.capacity.${row.kind}`)
  return {
    state,
    name:
      'unitId' in of ? row.accountOwner : `${capacity}${t('order.standIn.of', {office, unit: unitName(row.unitId)})}`,
    href: readable ? mandatePath(row.id) : null,
    note: 'unitId' in of ? [row.position, capacity, office].join(' ') : row.position,
    period:
      to === null ? t('order.standIn.since', {from: row.fromDay}) : t('order.standIn.period', {from: row.fromDay, to}),
  }
}
