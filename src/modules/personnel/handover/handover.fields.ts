import type {Reader} from '#core'
import {idsOf, type Problem} from '#lib'
import {type Called, officialsCalled} from '#services/accounts'
import type {Holder} from '#services/handover'
import type {Day} from '#thai'
import {field, type Input, rowField} from '#web'
import {problemAt} from '#web/fields'
import {timelines} from '../departure/departure.store.ts'
import {isOutOn} from '../departure/departure.ts'
import {writtenOrder} from '../order/order.ts'
import {type HandoverView, holderOf, mayArrange} from './handover.read.ts'
import {orderOn} from './handover.store.ts'

const ways = ['pass', 'end', 'stay', 'leave'] as const
type Way = (typeof ways)[number]
type SeenRow = HandoverView['rows'][number]

export type Choice = {row: SeenRow; way: Way; to: Holder | null; orderNumber: string | null}

/**
 * Lists the options that the user has for one responsibility, which may be none. Only a user who could agree to a
 * transfer may change an agreed transfer.
 */
function waysOf({kind, mayPass, state}: SeenRow, {handover, person}: HandoverView): Way[] {
  const decides = mayPass || (!kind.pass && mayArrange(handover, person))
  if (!decides && (state === 'agreed' || state === 'stays')) return []
  const stay = decides && handover.departure?.isFinal === false
  const offered = {pass: kind.pass, end: kind.pass && kind.mayLapse, stay, leave: kind.pass || stay}
  return ways.filter((way) => offered[way])
}

export function rowFields(view?: HandoverView) {
  const offered = new Map(view?.rows.map((row): [string, Way[]] => [row.key, waysOf(row, view)]))
  return field.rows({
    keys: [...offered].flatMap(([key, own]) => (own.length > 0 ? key : [])),
    fieldsOf: (key) => ({
      // Optional, because a row added after the form was opened is not submitted. Such a row stays unchanged.
      way: field.select<Way, {optional: true; blank: null; label: string}>(offered.get(key) ?? ways, 'succession.way', {
        optional: true,
        blank: null,
        label: 'succession.field.way',
      }),
      to: field.text(240, {optional: true, label: 'succession.field.to'}),
    }),
  })
}

export const handoverFields = {
  fromDay: field.plannedDay({help: true}),
  successor: field.text(240, {optional: true, help: true}),
  orderNumber: field.text(60, {optional: true, help: true}),
  rows: rowFields(),
}
export type HandoverInput = Input<typeof handoverFields>

const outcomes = ['back', 'returned', 'keep'] as const

export const returnRows = (view?: HandoverView) =>
  field.rows({
    keys: view?.undone.map(({entry}) => entry.itemKey) ?? [],
    fieldsOf(key) {
      const passesBack = view?.undone.some(({entry, item}) => entry.itemKey === key && item)
      const offered = outcomes.filter((each) => each !== (passesBack ? 'returned' : 'back'))
      return {outcome: field.select(offered, 'succession.outcome', {optional: true, label: 'succession.field.way'})}
    },
  })

export const returnFields = {orderNumber: handoverFields.orderNumber, rows: returnRows()}
export type ReturnInput = Input<typeof returnFields>

const withPost = ({name, positionNumber}: Called) => `${name} (${positionNumber ?? '-'})`

const bearers = (db: Reader, {handover: {units, from}}: HandoverView, names: (string | null | undefined)[]) =>
  officialsCalled(db, units.get(from.unitId)?.provinceId ?? '', [...new Set(names.flatMap((name) => name ?? []))])

/** Loads the values of the handover form as last submitted, so that submitting the form again confirms them. */
export async function storedValues(db: Reader, view: HandoverView) {
  const called = await bearers(
    db,
    view,
    view.rows.map(({entry}) => entry?.successorName),
  )
  const names = view.rows.map(({entry}) => {
    const namesakes = called.get(entry?.successorName ?? '') ?? []
    const meant = namesakes.find(({id}) => id === entry?.successorId)
    return meant?.positionNumber && namesakes.length > 1 ? withPost(meant) : entry?.successorName
  })
  const successor = [...Map.groupBy(names.filter(Boolean), String)].sort((a, b) => b[1].length - a[1].length)[0]?.[0]
  const isBegun = view.rows.some(({state}) => state === 'proposed' || state === 'agreed' || state === 'failed')
  function wayOf({state, entry, kind}: SeenRow): Way {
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
  const order = await orderOn(db, from.officialId, departure?.day ?? view.day)
  const typed = view.rows.find(({entry, state}) => entry?.orderNumber && state !== 'failed')?.entry?.orderNumber
  return {
    fromDay: view.day,
    successor,
    orderNumber: typed ?? (order && writtenOrder(order)),
    ...Object.fromEntries(rows),
  }
}

/**
 * Turns the submitted rows into choices, looking up each successor by name. A row whose successor is not found yields a
 * validation problem instead.
 */
export async function readChoices(db: Reader, view: HandoverView, input: Partial<HandoverInput>, day: Day) {
  const {from} = view.handover
  const {successor, rows = [], orderNumber = null} = input
  const called = await bearers(db, view, [successor, ...rows.map(({to}) => to)])
  const timelineOf = await timelines(db, idsOf([...called.values()].flat()), 'expected')
  const problems = new Map<string, Problem>()
  function refuse(at: string, key: string, values: Record<string, string> = {}) {
    problems.set(at, problemAt(at, key, values))
    return null
  }
  function find(at: string, name: string | null | undefined) {
    if (!name) return refuse(at, 'succession.problem.unnamed')
    const all = called.get(name) ?? []
    const others = all.filter(({id}) => id !== from.officialId)
    const serving = others.filter(({id}) => !isOutOn(timelineOf(id), day))
    if (all.length === 0) return refuse(at, 'succession.problem.nobody', {name})
    if (others.length === 0) return refuse(at, 'succession.problem.himself')
    if (serving.length > 1) return refuse(at, 'succession.problem.several', {which: serving.map(withPost).join(', ')})
    return serving[0] ? holderOf(db, serving[0].id) : refuse(at, 'succession.problem.out')
  }
  const choices: Choice[] = []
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
