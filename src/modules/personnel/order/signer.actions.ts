// Who may sign an order, and when a second person must compare it.

import type {Deps, Reader, Tx} from '#core'
import {forbidden, idsOf, invalid} from '#lib'
import {approvalKinds, holderOn, officePower, shownDocument, stepsOf} from '#services/approvals'
import {filesOfRecord} from '#services/files'
import {
  identifySigner,
  isOwnMatter,
  isSamePerson,
  noteSignature,
  type PaperAct,
  type Person,
  type Power,
  type Stake,
  type Typing,
  typingIn,
  withdrawSignatures,
} from '#services/from-paper'
import {nameLetters} from '#thai'
import {namedOfficials} from '../official/signers.ts'
import {directoryOn} from '../unit/unit-directory.ts'
import {unitsOfOrder} from './concerned-units.store.ts'
import {folderOf, linesOfFolder} from './folder.store.ts'
import {salaryRounds} from './increase/increase.ts'
import {linesOf, orderById} from './order.store.ts'
import {givesPower, orderMatter, undoes, writtenOrder} from './order.ts'
import type {OrderLineTable, OrderTable} from './tables.ts'

/** The people of an order and of the one that it undoes: those who only act for an office, and the others. */
async function peopleIn(db: Reader, order: OrderTable) {
  const undone = undoes(order.kind) ? await linesOf(db, order.correctsOrderId ?? '') : []
  const lines = [...(await linesOfFolder(db, order)), ...undone]
  const named = (acts: boolean) =>
    namedOfficials(
      db,
      lines.flatMap(({action, officialId}) => (givesPower(action) === acts ? officialId : [])),
    )
  return {acting: await named(true), changed: await named(false)}
}

/** Whether each of the typist's own lines is an increase of a salary round that follows the table of its pool. */
async function followTables(typing: Typing, order: OrderTable, own: readonly OrderLineTable[]): Promise<boolean> {
  const folder = await folderOf(typing.db, order)
  for (const {orderId, officialId} of own) {
    const {salaryRoundId, terms, kind = order.kind} = folder.find(({id}) => id === orderId) ?? {}
    if (!salaryRoundId || !terms || undoes(kind)) return false
    if (!(await (await salaryRounds(typing)).followsTable(typing.db, salaryRoundId, officialId))) return false
  }
  return own.length > 0
}

/** A secret order concerns the people whom it names. That of a salary round names everybody, and so concerns nobody. */
export async function orderConcerns({db}: Pick<Deps, 'db'>, person: Person, id: string): Promise<boolean | null> {
  const order = await orderById(db, id)
  if (!order) return null
  const {acting, changed} = await peopleIn(db, order)
  return !order.terms && isOwnMatter(person, {listed: [...acting, ...changed]})
}

/** A further duty gives the governor no power that he lacks, so he may sign that himself. */
export async function orderStake(typing: Typing, id: string): Promise<Stake> {
  const {db, clock} = typing
  const order = await orderById(db, id)
  if (!order) return {}
  const {acting, changed} = await peopleIn(db, order)
  const governor = acting[0] && (await holderOn(typing, db, 'governor', order.unitId, order.orderedOn ?? clock.today()))
  const own = changed.filter((each) => isSamePerson(each, typing.actor)).map(({officialId}) => officialId)
  const lines =
    own.length > 0 ? (await linesOfFolder(db, order)).filter(({officialId}) => own.includes(officialId)) : []
  const listed = [...changed, ...acting.filter((each) => !governor || !isSamePerson(each, governor))]
  if (!(await followTables(typing, order, lines)))
    return {listed, facts: (await Array.fromAsync(lines, (line) => ownLineFacts(db, line))).flat()}
  return {
    listed: listed.filter((each) => !isSamePerson(each, typing.actor)),
    alert: {key: 'order.ownIncreaseAlert', values: {name: typing.actor.name}},
  }
}

/** The second person sees this line, though no other pay: otherwise a genuine order would cover any figure. */
async function ownLineFacts(db: Reader, line: OrderLineTable) {
  const {toPositionTitle, toPositionLevel, toSalary, toUnitId, otherOffice = null, untilOn} = line
  const unit = toUnitId === null ? otherOffice : ((await directoryOn(db)).get(toUnitId)?.name ?? null)
  const until = untilOn === null ? null : {key: 'order.changeOf.until', values: {day: untilOn}}
  const pay = toSalary === null ? null : {key: 'order.ownSalary', values: {amount: toSalary}}
  const post = [toPositionTitle, toPositionLevel, pay].filter((each) => each !== null)
  const place = [unit, until].filter((each) => each !== null)
  return [
    {label: 'order.ownLine', value: post, isPublic: true},
    ...(place.length > 0 ? [{label: 'order.ownPlace', value: place, isPublic: true, repeatsDocument: true}] : []),
  ]
}

/** What `orderStake` refuses to a pen is refused on screen too. @throws Refusal forbidden */
export async function assertNotSelfApproved({db, actor}: Tx, order: OrderTable, decisionId: string): Promise<void> {
  if ((await stepsOf(db, decisionId)).findLast(({outcome}) => outcome === 'approve')?.onPaper) return
  if (isOwnMatter(actor, {listed: (await peopleIn(db, order)).changed})) throw forbidden('paperRecord.signer.concerned')
}

/** Until the people of an order are known, the delegate for any agency may be its signer. */
export const provincePower = (typing: Typing, unitId: string, concernedUnits: string[] | 'any' = 'any'): Power =>
  officePower(typing, {offices: ['governor'], unitId, matter: orderMatter, concernedUnits})

/** The register does not say whom another authority lets sign: it may be the head of its agency here. */
async function orderPower(typing: Typing, order: OrderTable): Promise<Power> {
  const {id, unitId, issuer, orderedBy, signedByPost} = order
  const province = nameLetters((await directoryOn(typing.db)).get(unitId)?.name ?? '')
  const isOutside =
    orderedBy !== 'governor' &&
    !['', 'คำสั่ง', 'ผู้ว่าราชการ'].some((before) => nameLetters(issuer) === nameLetters(before) + province) &&
    !signedByPost?.includes('ผู้ว่าราชการจังหวัด')
  const units = await unitsOfOrder(typing.db, order)
  const isUnfilled = units.length === 0 && order.state === 'draft' && order.correctsOrderId === null
  const power = provincePower(typing, unitId, isUnfilled ? 'any' : units)
  return {...power, ...(await orderStake(typing, id)), isOutside, allowsPowerless: isOutside}
}

async function signerProblem(tx: Tx, deps: Deps, id: string) {
  const order = await orderById(tx.db, id)
  if (!order?.signedByName || !order.orderedOn) return undefined
  const typing = typingIn(tx, deps)
  return (await identifySigner(typing, await orderPower(typing, order), order.signedByName, order.orderedOn)).problem
}

/** Checks the stored signer without listing him, as for a draft. @throws Refusal invalid */
export async function assertSigner(tx: Tx, deps: Deps, id: string, field = 'signedByName'): Promise<void> {
  const message = await signerProblem(tx, deps, id)
  if (message) throw invalid([{field, message}])
}

/** Whether the stored signer may sign the order as it stands. A correction must not take it beyond the signer's agencies. */
export const hasValidSigner = async (tx: Tx, deps: Deps, id: string): Promise<boolean> =>
  !(await signerProblem(tx, deps, id))

/** Lines change without a new version, so they belong to what the second person confirms. */
async function toCompare({db}: Tx, {modules}: Deps, order: OrderTable, stake: Stake): Promise<Stake> {
  const drawn = await (await approvalKinds(modules)).get(orderMatter)?.draw(db, order.id)
  const blocks =
    (order.terms ? drawn?.document.attached : drawn?.document.blocks)?.filter(({kind}) => kind === 'table') ?? []
  const facts = [
    {label: 'order.number', value: `${order.issuer} ${writtenOrder(order)}`},
    {label: 'order.kindTitle', value: {key: `order.kind.${order.kind}`}},
    {label: 'order.effectiveOn', value: {key: 'paperComparison.day', values: {day: order.effectiveOn}}},
  ]
  return {
    facts: [...facts.map((fact) => ({...fact, isPublic: true})), ...(stake.facts ?? [])],
    document: shownDocument({opening: order.subject, blocks, closing: ''}),
  }
}

/** Lists the signature of an order in force, in place of an earlier one. @throws Refusal invalid at `signedByName` */
export async function noteOrderSigner(tx: Tx, deps: Deps, order: OrderTable): Promise<void> {
  const on = {subjectId: order.id, unitId: order.unitId}
  const power = await orderPower(typingIn(tx, deps), order)
  const paper = {doneOn: order.orderedOn ?? tx.today, signer: order.signedByName, paperNumber: null}
  await withdrawSignatures(tx, on)
  await noteSignature(tx, deps, 'order-signed', on, paper, {
    power: {...power, ...(isOwnMatter(tx.actor, power) && (await toCompare(tx, deps, order, power)))},
    field: 'signedByName',
    fileIds: idsOf(await filesOfRecord(tx.db, 'Order', order.id)),
  })
}

export const orderSigned: PaperAct = {
  label: 'order.signedAct',
  subject: 'Order',
  async titleOf({db}, {subjectId}, t) {
    const order = await orderById(db, subjectId)
    return order && `${order.issuer} ${writtenOrder(order)} ${t(`order.kind.${order.kind}`)}`
  },
}
