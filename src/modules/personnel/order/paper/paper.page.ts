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
import {addDays, type Day, formatBaht, formatDay, fullName} from '#thai'
import {mergedInto} from '../../duplicate/duplicate.store.ts'
import {namesBorneOn} from '../../official/moment/moment.names.ts'
import {holdingOn} from '../../official/moment/moment.store.ts'
import {postName} from '../../official/official.ts'
import {readableNationalId} from '../../official/official-row.ts'
import type {PostingColumns} from '../../tables.ts'
import {unitLetterheads} from '../../unit/unit-directory.ts'
import {powerText} from '../acting/acting.ts'
import {increaseRow, nationalIdPassage} from '../increase/increase.paper.ts'
import {linesOf, officialsByIds, orderById} from '../order.store.ts'
import {kindsOfAction, orderKinds, orderPath, writtenOrder} from '../order.ts'
import {kindText, reinstatementsIn} from '../reinstatement.ts'
import {renewalText} from '../renewal/renewal.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'

/** Official papers are in Thai for every reader. */
const t = translator('th')
const dots = '................'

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
  return (what) => {
    const row = people.get(what)
    return row !== undefined && can(ability, 'read', 'Official', row, 'salary')
  }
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
  const unit = unitOf(toUnitId)
  const power = details === null ? null : powerText(line, unit, t)
  const contract = details === null ? null : renewalText(line, t)
  return {
    post: joined(newPost(line, posting), power),
    number: line.toPositionNumber ?? '',
    unit: power === null ? unit : '',
    more: joined(contract, untilOn === null ? null : `ถึงวันที่ ${formatDay(untilOn, 'th', 'long')}`),
  }
}

export type Eve = Awaited<ReturnType<typeof onEveOf>>

/** The posting and salary of everybody in an order on the day before it takes effect, by the official's id. */
export async function onEveOf(db: Reader, lines: readonly OrderLineTable[], {effectiveOn}: OrderTable) {
  const ids = lines.map(({officialId}) => officialId)
  const eve = addDays(effectiveOn, -1)
  return {
    postings: await holdingOn(db, 'officialPosting', ids, eve),
    salaries: await holdingOn(db, 'officialSalary', ids, eve),
  }
}

type Post = Partial<Pick<PostingColumns, 'positionTitle' | 'positionType' | 'positionLevel'>>

export const joined = (...parts: (string | null | undefined)[]): string => parts.filter(Boolean).join(' ')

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
    const signer = order.signedByName ?? (await holderOn(deps, db, 'governor', order.unitId, deps.clock.today()))?.name
    return drawOrder(db, {...order, signedByName: signer ?? null}, on)
  },
  unkept: unarchivedIn('order', 'personnelOrder', 'orderedOn', {origin: 'own', kind: orderKinds}),
}

/** The order as it is signed: its number and day are written in by hand. */
export async function orderToSign(db: Reader, id: string, signature: string[], caller: Caller): Promise<Sheet | null> {
  const order = await orderById(db, id)
  if (!order) return null
  const [name = '', ...post] = signature
  const {model} = await drawOrder(db, {...order, signedByName: name.slice(1, -1), signedByPost: post.join(' ')})
  // those who pass this copy on, sign it or read its scan may not see national ids
  const toSign = {...model, hasNationalIds: false}
  return {view: orderForm.view, model: modelReadBy(toSign, await paysSeen(db, order, caller))}
}

const namesNow = async (db: Reader, ids: string[]): Promise<Map<string, string>> =>
  new Map([...(await officialsByIds(db, ids))].map(([id, person]) => [id, fullName(person)]))

async function drawOrder(db: Reader, order: OrderTable, on?: Day): Promise<Drawn> {
  const lines = await linesOf(db, order.id)
  const ids = lines.map(({officialId}) => officialId)
  const people = on === undefined ? await namesNow(db, ids) : await namesBorneOn(db, ids, on)
  const {postings, salaries} = await onEveOf(db, lines, order)
  const unitIds = new Set([
    ...lines.flatMap(({toUnitId}) => toUnitId ?? []),
    ...[...postings.values()].map(({unitId}) => String(unitId)),
  ])
  const units = await unitLetterheads(db, [...unitIds], on)
  const unitOf: UnitOf = (id) => (id === null ? '' : (units.get(id) ?? ''))
  const items = lines.map((line) => {
    const {officialId} = line
    const posting = (postings.get(officialId) ?? {}) as Partial<PostingColumns>
    return {
      place: String(line.place),
      name: people.get(officialId) ?? '',
      old: oldPlace(posting, unitOf),
      oldPay: baht(salaries.get(officialId)?.salary, officialId),
      next: newPlace(line, posting, unitOf),
      nextPay: baht(line.toSalary, officialId),
    }
  })
  const original = order.correctsOrderId === null ? undefined : await orderById(db, order.correctsOrderId)
  const named = (kind: string, names: Map<string, string>): Named[] =>
    [...names].map(([id, name]) => ({kind, id, name}))
  const increases = lines.flatMap((line) =>
    increaseRow(line, {
      name: people.get(line.officialId) ?? '',
      posting: postings.get(line.officialId) ?? {},
      salary: salaries.get(line.officialId)?.salary,
    }),
  )
  const kind = kindText(order.kind, (await reinstatementsIn(db, [order])).has(order.id), t)
  const model = {
    ...documentOf(order, kind, items, original),
    increases,
    hasNationalIds: increases.length > 0,
  }
  return {model, named: [...named('Official', people), ...named('Unit', units)]}
}

type Item = {
  place: string
  name: string
  old: {post: string; number: string; unit: string}
  oldPay: string
  next: {post: string; number: string; unit: string; more: string}
  nextPay: string
}

function documentOf(order: OrderTable, kind: string, items: Item[], original: OrderTable | undefined) {
  const {issuer, number, numberYear, subject, effectiveOn, orderedOn, cites, resolutionCited} = order
  const grounds = [
    ...(cites === null ? [] : [`อาศัยอำนาจตาม ${cites}`]),
    ...(resolutionCited === null ? [] : [`${cites === null ? 'ตาม' : 'และ'}${resolutionCited}`]),
  ]
  const [only] = items
  const written = `ที่ ${number ?? dots} / ${numberYear ?? dots}`
  const undone = original ? `คำสั่ง${original.issuer} ที่ ${writtenOrder(original)} เรื่อง ${original.subject}` : ''
  const hasAnnex = items.length > 1 || order.salaryRoundId !== null
  const text = hasAnnex
    ? `${kind}${order.kind === 'special-pay' ? 'แก่' : ''}บุคลากร จำนวน ${items.length} ราย ดังบัญชีรายละเอียดแนบท้ายคำสั่งนี้`
    : only
      ? sentenceOf(only, kind)
      : kind
  return {
    title: joined('คำสั่ง', issuer, 'เรื่อง', subject),
    crumbs: [],
    back: orderPath(order.id),
    head: `คำสั่ง${issuer}`,
    written,
    subject: `เรื่อง ${subject}`,
    opening: joined(
      ...grounds,
      `${grounds.length === 0 ? issuer : 'จึง'}มีคำสั่ง${undone === '' ? `ให้${text}` : `${order.kind === 'cancel' ? 'ยกเลิก' : 'แก้ไข'} ${undone}`}`,
    ),
    also: undone !== '' && items.length > 0 ? `โดยให้${text}` : null,
    from: `ทั้งนี้ ตั้งแต่วันที่ ${formatDay(effectiveOn, 'th', 'long')} เป็นต้นไป`,
    ordered: `สั่ง ณ วันที่ ${orderedOn === null ? dots : formatDay(orderedOn, 'th', 'long')}`,
    signer: order.signedByName ?? '                                              ',
    post: order.signedByPost ?? `ผู้ว่าราชการ${issuer}`,
    annex: hasAnnex ? {title: `บัญชีรายละเอียดแนบท้ายคำสั่ง${issuer} ${written}`, items: items.map(rowOf)} : null,
  }
}

const numbered = (number: string): string => (number === '' ? '' : `ตำแหน่งเลขที่ ${number}`)
const paid = (pay: string): string => (pay === '' ? '' : `เงินเดือน ${pay} บาท`)

const sentenceOf = ({name, old, next, nextPay}: Item, kind: string): string => {
  const place = (of: Omit<Item['old'], 'more'>) => joined(of.post, numbered(of.number), of.unit)
  // whoever enters service may be in the register already, in the post that the order gives him
  const goes = place(next) !== '' && place(next) !== place(old)
  return joined(
    kind,
    name,
    old.post === '' ? null : `ตำแหน่ง ${place(old)}`,
    goes ? `ไปดำรงตำแหน่งหรือปฏิบัติหน้าที่ ${place(next)}` : null,
    paid(nextPay) === '' ? null : `ได้รับ${paid(nextPay)}`,
    next.more,
  )
}

const rowOf = ({place, name, old, oldPay, next, nextPay}: Item) => ({
  place,
  name,
  was: joined(old.post, numbered(old.number), old.unit, paid(oldPay)),
  becomes: joined(next.post, numbered(next.number), next.unit, paid(nextPay), next.more),
})
