// The printed order of the province (คำสั่ง). Several people are listed in an annex (บัญชีแนบท้าย).

import {type Caller, can, type Deps, type Reader, translator} from '#core'
import {holderOn} from '#services/approvals'
import {
  type DocumentTemplate,
  type Drawn,
  modelReadBy,
  type Named,
  type Sheet,
  unarchivedIn,
  withheld,
} from '#services/documents'
import {addDays, addMonths, type Day, formatBaht, formatDay} from '#thai'
import {mergedInto} from '../../duplicate/duplicate.store.ts'
import {namesBorneOn} from '../../official/moment/moment.names.ts'
import {postName} from '../../official/official.ts'
import {officialNames} from '../../official/official-records.store.ts'
import {readableNationalId} from '../../official/official-row.ts'
import type {PostingColumns} from '../../tables.ts'
import {unitLetterheads} from '../../unit/unit-directory.ts'
import {powerText} from '../acting/acting.ts'
import {printedEveOf} from '../eve.store.ts'
import {folderOf} from '../folder.store.ts'
import {increasePaper, nationalIdPassage, totalsPassage} from '../increase/increase.paper.ts'
import {termsOf} from '../increase/increase.ts'
import {linesOf, officialsByIds, orderById} from '../order.store.ts'
import {kindsOfAction, orderKinds} from '../order.ts'
import {kindText, reinstatementsIn} from '../reinstatement.ts'
import {renewalText} from '../renewal/renewal.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {documentOf, joined, typedText} from './paper.text.ts'

/** Official papers are in Thai for every reader. */
const t = translator('th')

type UnitOf = (id: string | null) => string

const baht = (satang: unknown, officialId: string): string =>
  typeof satang === 'number' ? withheld(officialId, formatBaht(satang)) : ''

/** The files of the people in an order, by each id under which its paper may name them. */
async function filesIn(db: Reader, {id}: OrderTable) {
  const ids = (await linesOf(db, id)).map(({officialId}) => officialId)
  const people = await officialsByIds(db, ids)
  // a paper that went out before a merger names the file that has ended
  for (const former of await mergedInto(db, ids)) {
    const row = people.get(former.officialId ?? '')
    if (row) people.set(former.id, row)
  }
  return people
}

/** Whose pay a reader may see in an order: what is withheld from the others is named by the official's id. */
export async function paysSeen(db: Reader, order: OrderTable, {ability}: Caller): Promise<(what: string) => boolean> {
  const people = await filesIn(db, order)
  const seen = new Set([...people].flatMap(([id, row]) => (can(ability, 'read', 'Official', row, 'salary') ? id : [])))
  return (what) => (what === totalsPassage ? seen.size === people.size : seen.has(what))
}

/** The national ids that a reader may see in the annex of a salary round, by their passages. A token opens none. */
export async function nationalIdsSeen({db, keys}: Deps, order: OrderTable, {ability, actor}: Caller) {
  if (order.salaryRoundId === null || actor.token) return {}
  const seen = [...(await filesIn(db, order))].filter(([, row]) => can(ability, 'reveal', 'Official', row))
  return Object.fromEntries(seen.map(([id, row]) => [nationalIdPassage(id), readableNationalId(keys, row) ?? '-']))
}

function oldPlace(posting: Partial<PostingColumns>, unitOf: UnitOf) {
  const {positionNumber = null, unitId = null} = posting
  return {
    post: postName(posting),
    number: positionNumber ?? '',
    unit: unitOf(unitId),
  }
}

function newPlace(line: OrderLineTable, posting: Partial<PostingColumns>, unitOf: UnitOf) {
  const {toUnitId, untilOn, details} = line
  const unit = line.action === 'move-out' ? (line.otherOffice ?? '') : unitOf(toUnitId)
  const power = details === null ? null : powerText(line, unit, t)
  const contract = details === null ? null : renewalText(line, t)
  return {
    post: joined(newPost(line, posting), power),
    number: line.toPositionNumber ?? '',
    unit: power === null ? unit : '',
    more: joined(
      contract,
      line.action === 'move-in' && line.otherOffice ? `(เดิมสังกัด${line.otherOffice})` : null,
      untilOn === null ? null : `ถึงวันที่ ${formatDay(untilOn, 'th', 'long')}`,
    ),
  }
}

type Post = Partial<Pick<PostingColumns, 'positionTitle' | 'positionType' | 'positionLevel'>>

/** The new post. If the order leaves its level open, the official keeps the one he has. */
export function newPost(line: OrderLineTable, {positionType = null, positionLevel = null}: Post): string {
  const {action, toPositionTitle, toPositionType, toPositionLevel} = line
  const isNamed = toPositionTitle !== null || toPositionType !== null
  const keepsLevel = isNamed && toPositionLevel === null && (toPositionType ?? positionType) === positionType
  return keepsLevel && action !== 'second' && kindsOfAction[action].includes('posting')
    ? postName({positionTitle: toPositionTitle, positionType, positionLevel})
    : postName({positionTitle: toPositionTitle, positionType: toPositionType, positionLevel: toPositionLevel})
}

export const orderForm: DocumentTemplate = {
  name: 'order',
  view: 'personnel/order/print',
  async draw(deps, db, id, on) {
    const order = await orderById(db, id)
    if (!order) return null
    const signer =
      order.signedByName ??
      (await holderOn(deps, db, 'governor', order.unitId, order.orderedOn ?? deps.clock.today()))?.name
    return drawOrder(db, {...order, signedByName: signer ?? null}, on)
  },
  unkept: unarchivedIn('order', 'personnelOrder', 'orderedOn', {origin: 'own', kind: orderKinds}),
}

/** The orders of a request as they are signed: number and day are written in by hand. */
export async function orderToSign(db: Reader, id: string, signature: string[], caller: Caller) {
  const first = await orderById(db, id)
  if (!first) return null
  const [name = '', ...post] = signature
  const sheets: Sheet[] = []
  for (const order of await folderOf(db, first)) {
    const {model} = await drawOrder(db, {...order, signedByName: name.slice(1, -1), signedByPost: post.join(' ')})
    // those who pass this copy on, sign it or read its scan may not see national ids
    const toSign = {...model, hasNationalIds: false}
    sheets.push({view: orderForm.view, model: modelReadBy(toSign, await paysSeen(db, order, caller))})
  }
  return sheets
}

async function drawOrder(db: Reader, order: OrderTable, on?: Day): Promise<Drawn> {
  const lines = await linesOf(db, order.id)
  const ids = lines.map(({officialId}) => officialId)
  const people = on === undefined ? await officialNames(db, ids) : await namesBorneOn(db, ids, on)
  const {postings, salaries} = await printedEveOf(db, lines, order)
  const unitIds = new Set([
    ...lines.flatMap(({toUnitId}) => toUnitId ?? []),
    ...[...postings.values()].map(({unitId}) => String(unitId)),
  ])
  const units = await unitLetterheads(db, [...unitIds], on)
  const unitOf: UnitOf = (id) => (id === null ? '' : (units.get(id) ?? ''))
  const items = lines.map((line) => {
    const {officialId} = line
    const posting = (postings.get(officialId) ?? {}) as Partial<PostingColumns>
    // the file does not know his post and pay at the office that he comes from
    const movesIn = line.action === 'move-in'
    return {
      place: String(line.place),
      name: people.get(officialId) ?? '',
      old: oldPlace(movesIn ? {} : posting, unitOf),
      oldPay: movesIn ? '' : baht(salaries.get(officialId)?.salary, officialId),
      next: newPlace(line, posting, unitOf),
      nextPay: baht(line.toSalary, officialId),
    }
  })
  const original = order.correctsOrderId === null ? undefined : await orderById(db, order.correctsOrderId)
  const named = (kind: string, names: Map<string, string>): Named[] =>
    [...names].map(([id, name]) => ({kind, id, name}))
  const personOf = (line: OrderLineTable) => ({
    line,
    name: people.get(line.officialId) ?? '',
    posting: postings.get(line.officialId) ?? {},
    salary: salaries.get(line.officialId)?.salary,
  })
  const isSpecial = order.kind === 'special-pay'
  const cited = isSpecial ? await orderById(db, termsOf(order)?.waitsFor[0] ?? '') : undefined
  const {text, ...annex} = order.salaryRoundId
    ? increasePaper(order, lines.map(personOf), cited)
    : {text: null, increases: []}
  const kind = kindText(order.kind, (await reinstatementsIn(db, [order])).has(order.id), t)
  const untilOn = isSpecial ? addDays(addMonths(order.effectiveOn, 6), -1) : null
  const ruling = {text: text ?? `ให้${typedText(kind, items)}`, untilOn}
  const model = {...documentOf(order, ruling, items, original), ...annex, hasNationalIds: annex.increases.length > 0}
  return {model, named: [...named('Official', people), ...named('Unit', units)]}
}
