import type {Reader} from '#core'
import {type Problem, pluckIds} from '#lib'
import {findOfficialsByName, formatNameWithPositionNumber} from '#services/accounts'
import type {ResponsibilityHolder} from '#services/handover'
import type {Day} from '#thai'
import {field, type Input, rowField} from '#web'
import {buildFieldError} from '#web/fields'
import {loadServiceTimelines} from '../departure/departure.store.ts'
import {isOutOfServiceOn} from '../departure/departure.ts'
import {formatOrderNumber} from '../order/order.ts'
import {canArrangeHandover, findResponsibilityHolder, type HandoverView} from './handover.read.ts'
import {findDepartureOrder} from './handover.store.ts'

const handoverOptions = ['pass', 'end', 'stay', 'leave'] as const
type HandoverOption = (typeof handoverOptions)[number]
type VisibleRow = HandoverView['rows'][number]

export type HandoverChoice = {
  row: VisibleRow
  way: HandoverOption
  to: ResponsibilityHolder | null
  orderNumber: string | null
}

/**
 * Lists the options that the user has for one responsibility, which may be none. Only a user who could agree to a
 * transfer may change an agreed transfer.
 */
function listRowOptions({kind, mayPass, state}: VisibleRow, {handover, person}: HandoverView): HandoverOption[] {
  const decides = mayPass || (!kind.pass && canArrangeHandover(handover, person))
  if (!decides && (state === 'agreed' || state === 'stays')) return []
  const stay = decides && handover.departure?.isFinal === false
  const offered = {pass: kind.pass, end: kind.pass && kind.mayLapse, stay, leave: kind.pass || stay}
  return handoverOptions.filter((way) => offered[way])
}

export function buildHandoverRowFields(view?: HandoverView) {
  const offered = new Map(view?.rows.map((row): [string, HandoverOption[]] => [row.key, listRowOptions(row, view)]))
  return field.rows({
    keys: [...offered].flatMap(([key, own]) => (own.length > 0 ? key : [])),
    fieldsOf: (key) => ({
      // Optional, because a row added after the form was opened is not submitted. Such a row stays unchanged.
      way: field.select<HandoverOption, {optional: true; blank: null; label: string}>(
        offered.get(key) ?? handoverOptions,
        'succession.way',
        {
          optional: true,
          blank: null,
          label: 'succession.field.way',
        },
      ),
      to: field.text(240, {optional: true, label: 'succession.field.to'}),
    }),
  })
}

export const handoverFields = {
  fromDay: field.plannedDay({help: true}),
  successor: field.text(240, {optional: true, help: true}),
  orderNumber: field.text(60, {optional: true, help: true}),
  rows: buildHandoverRowFields(),
}
export type HandoverInput = Input<typeof handoverFields>

const outcomes = ['back', 'returned', 'keep'] as const

export const buildHandBackRowFields = (view?: HandoverView) =>
  field.rows({
    keys: view?.undone.map(({entry}) => entry.itemKey) ?? [],
    fieldsOf(key) {
      const passesBack = view?.undone.some(({entry, item}) => entry.itemKey === key && item)
      const offered = outcomes.filter((each) => each !== (passesBack ? 'returned' : 'back'))
      return {outcome: field.select(offered, 'succession.outcome', {optional: true, label: 'succession.field.way'})}
    },
  })

export const handBackFields = {orderNumber: handoverFields.orderNumber, rows: buildHandBackRowFields()}
export type HandBackInput = Input<typeof handBackFields>

const findSuccessorsByName = (
  db: Reader,
  {handover: {units, from}}: HandoverView,
  names: (string | null | undefined)[],
) =>
  findOfficialsByName(db, units.get(from.unitId)?.provinceId ?? '', [...new Set(names.flatMap((name) => name ?? []))])

/** Loads the values of the handover form as last submitted, so that submitting the form again confirms them. */
export async function loadHandoverFormValues(db: Reader, view: HandoverView) {
  const called = await findSuccessorsByName(
    db,
    view,
    view.rows.map(({entry}) => entry?.successorName),
  )
  const names = view.rows.map(({entry}) => {
    const namesakes = called.get(entry?.successorName ?? '') ?? []
    const meant = namesakes.find(({id}) => id === entry?.successorId)
    return meant?.positionNumber && namesakes.length > 1 ? formatNameWithPositionNumber(meant) : entry?.successorName
  })
  const successor = [...Map.groupBy(names.filter(Boolean), String)].sort((a, b) => b[1].length - a[1].length)[0]?.[0]
  const isBegun = view.rows.some(({state}) => state === 'proposed' || state === 'agreed' || state === 'failed')
  function wayOf({state, entry, kind}: VisibleRow): HandoverOption {
    if (state === 'stays') return 'stay'
    if (state === 'new' || !kind.pass) return 'leave'
    if (state === 'open') return isBegun ? 'leave' : 'pass'
    return entry?.successorId ? 'pass' : 'end'
  }
  const rows = view.rows.flatMap((row, at) => [
    [rowField('way', row.key), wayOf(row)],
    [rowField('to', row.key), names[at] === successor ? null : names[at]],
  ])
  const {from, departure} = view.handover
  const order = await findDepartureOrder(db, from.officialId, departure?.day ?? view.day)
  const typed = view.rows.find(({entry, state}) => entry?.orderNumber && state !== 'failed')?.entry?.orderNumber
  return {
    fromDay: view.day,
    successor,
    orderNumber: typed ?? (order && formatOrderNumber(order)),
    ...Object.fromEntries(rows),
  }
}

/**
 * Turns the submitted rows into choices, looking up each successor by name. A row whose successor is not found yields a
 * validation problem instead.
 */
export async function resolveHandoverChoices(db: Reader, view: HandoverView, input: Partial<HandoverInput>, day: Day) {
  const {from} = view.handover
  const {successor, rows = [], orderNumber = null} = input
  const called = await findSuccessorsByName(db, view, [successor, ...rows.map(({to}) => to)])
  const timelineOf = await loadServiceTimelines(db, pluckIds([...called.values()].flat()), 'expected')
  const problems = new Map<string, Problem>()
  function refuse(at: string, key: string, values: Record<string, string> = {}) {
    problems.set(at, buildFieldError(at, key, values))
    return null
  }
  function find(at: string, name: string | null | undefined) {
    if (!name) return refuse(at, 'succession.problem.unnamed')
    const all = called.get(name) ?? []
    const others = all.filter(({id}) => id !== from.officialId)
    const serving = others.filter(({id}) => !isOutOfServiceOn(timelineOf(id), day))
    if (all.length === 0) return refuse(at, 'succession.problem.nobody', {name})
    if (others.length === 0) return refuse(at, 'succession.problem.himself')
    if (serving.length > 1)
      return refuse(at, 'succession.problem.several', {which: serving.map(formatNameWithPositionNumber).join(', ')})
    return serving[0] ? findResponsibilityHolder(db, serving[0].id) : refuse(at, 'succession.problem.out')
  }
  const choices: HandoverChoice[] = []
  for (const {key, way, to: name} of rows) {
    const row = view.rows.find((each) => each.key === key)
    if (!row || !way) continue
    const at = name ? rowField('to', key) : 'successor'
    if (name && way !== 'pass' && !row.entry?.successorId) refuse(at, 'succession.problem.notPassed')
    const to = way === 'pass' ? await find(at, name ?? successor) : null
    if (to || way !== 'pass') choices.push({row, way, to, orderNumber})
  }
  return {choices, problems: [...problems.values()]}
}
