// Checks who may sign an order, and when a second person must verify the record against the signed paper.

import type {Deps, Reader, Tx} from '#core'
import {forbidden, invalid, invalidField, pluckIds} from '#lib'
import {findExpectedSigner, listDecisionSteps, loadApprovalKinds, type RequestDocument} from '#services/approvals'
import {type SignatureBlock, toDocumentView} from '#services/documents'
import {filesOfRecord} from '#services/files'
import {
  buildSignerCheckContext,
  buildSigningPolicyForOffices,
  type DocumentInterestedParties,
  findOfficeHolderOn,
  hasInterestInDocument,
  identifySigner,
  isSamePerson,
  type PersonIdentity,
  recordSignature,
  type SignerCheckContext,
  type SigningPolicy,
  withdrawSignatures,
} from '#services/signatures'
import {normalisePersonName} from '#thai'
import {listOfficialIdsAndNames} from '../official/signers.ts'
import {loadUnitDirectoryOnDate} from '../unit/unit-directory.ts'
import {listOrderUnitIds} from './concerned-units.store.ts'
import {listOrderLinesSharingApproval, listOrdersSharingApproval} from './folder.store.ts'
import {loadSalaryRoundHooks} from './increase/increase.ts'
import {listOrderLines, loadOrderApprover, orderById} from './order.store.ts'
import {formatOrderNumber, grantsMandate, orderApprovalKindName, undoesAnotherOrder} from './order.ts'
import type {OrderLineTable, OrderTable} from './tables.ts'

/**
 * Loads the officials named in an order, and in any earlier order that it undoes. `acting` lists those who are given a
 * mandate to sign for someone else. `changed` lists those affected in any other way.
 */
async function peopleIn(db: Reader, order: OrderTable) {
  const undone = undoesAnotherOrder(order.kind) ? await listOrderLines(db, order.correctsOrderId ?? '') : []
  const lines = [...(await listOrderLinesSharingApproval(db, order)), ...undone]
  const named = (acts: boolean) =>
    listOfficialIdsAndNames(
      db,
      lines.flatMap(({action, officialId}) => (grantsMandate(action) === acts ? officialId : [])),
    )
  return {acting: await named(true), changed: await named(false)}
}

/**
 * The user who enters an order may also be listed in it (`own`). Returns true if all those lines are routine salary
 * increases, at the standard percentage set for their budget pool.
 */
async function ownIncreasesMatchTables(
  typing: SignerCheckContext,
  order: OrderTable,
  own: readonly OrderLineTable[],
): Promise<boolean> {
  const folder = await listOrdersSharingApproval(typing.db, order)
  for (const {orderId, officialId} of own) {
    const {salaryRoundId, terms, kind = order.kind} = folder.find(({id}) => id === orderId) ?? {}
    if (!salaryRoundId || !terms || undoesAnotherOrder(kind)) return false
    if (!(await (await loadSalaryRoundHooks(typing)).followsTable(typing.db, salaryRoundId, officialId))) return false
  }
  return own.length > 0
}

/**
 * Whether a secret personnel order is about this person, meaning that it names them. Always false for the order of a
 * salary round, because that names everyone. Returns null if the order does not exist.
 */
export async function orderConcernsPerson(
  {db}: Pick<Deps, 'db'>,
  person: PersonIdentity,
  id: string,
): Promise<boolean | null> {
  const order = await orderById(db, id)
  if (!order) return null
  const {acting, changed} = await peopleIn(db, order)
  return !order.terms && hasInterestInDocument(person, {listed: [...acting, ...changed]})
}

/**
 * Determines who has a personal interest in an order, for the signature checks. The governor may sign an order that
 * gives the governor an additional duty, because it confers no new authority.
 */
export async function loadOrderInterestedParties(
  typing: SignerCheckContext,
  id: string,
): Promise<DocumentInterestedParties> {
  const {db, clock} = typing
  const order = await orderById(db, id)
  if (!order) return {}
  const {acting, changed} = await peopleIn(db, order)
  const governor =
    acting[0] && (await findOfficeHolderOn(typing, db, 'governor', order.unitId, order.orderedOn ?? clock.today()))
  const own = changed.filter((each) => isSamePerson(each, typing.actor)).map(({officialId}) => officialId)
  const lines =
    own.length > 0
      ? (await listOrderLinesSharingApproval(db, order)).filter(({officialId}) => own.includes(officialId))
      : []
  const listed = [...changed, ...acting.filter((each) => !governor || !isSamePerson(each, governor))]
  if (!(await ownIncreasesMatchTables(typing, order, lines)))
    return {listed, facts: (await Array.fromAsync(lines, (line) => ownLineFacts(db, line))).flat()}
  return {
    listed: listed.filter((each) => !isSamePerson(each, typing.actor)),
    alert: {key: 'order.ownIncreaseAlert', values: {name: typing.actor.name}},
  }
}

/**
 * Builds the details that a second user must verify when someone enters a paper order about themselves. They include
 * the salary, because the user could otherwise enter a genuine order with a false amount.
 */
async function ownLineFacts(db: Reader, line: OrderLineTable) {
  const {toPositionTitle, toPositionLevel, toSalary, toUnitId, otherOffice = null, untilOn} = line
  const unit = toUnitId === null ? otherOffice : ((await loadUnitDirectoryOnDate(db)).get(toUnitId)?.name ?? null)
  const until = untilOn === null ? null : {key: 'order.changeOf.until', values: {day: untilOn}}
  const pay = toSalary === null ? null : {key: 'order.ownSalary', values: {amount: toSalary}}
  const post = [toPositionTitle, toPositionLevel, pay].filter((each) => each !== null)
  const place = [unit, until].filter((each) => each !== null)
  return [
    {label: 'order.ownLine', value: post, isPublic: true},
    ...(place.length > 0 ? [{label: 'order.ownPlace', value: place, isPublic: true, repeatsDocument: true}] : []),
  ]
}

/**
 * Prevents users from approving on screen an order that changes their own file, as `loadOrderInterestedParties` does for signatures
 * on paper.
 * @throws Refusal `forbidden`
 */
export async function assertNotSelfApproved({db, actor}: Tx, order: OrderTable, decisionId: string): Promise<void> {
  if ((await listDecisionSteps(db, decisionId)).findLast(({outcome}) => outcome === 'approve')?.onPaper) return
  if (hasInterestInDocument(actor, {listed: (await peopleIn(db, order)).changed}))
    throw forbidden('paperRecord.signer.concerned')
}

/**
 * Builds the policy on who may sign a provincial order: the governor or a delegate. A delegate's authority must cover
 * `concernedUnits`. The default, 'any', accepts a delegate for any agency, for use before it is known which officials
 * the order names.
 */
export const buildProvincialOrderSigningPolicy = (
  typing: SignerCheckContext,
  unitId: string,
  concernedUnits: string[] | 'any' = 'any',
): SigningPolicy =>
  buildSigningPolicyForOffices(typing, {offices: ['governor'], unitId, matter: orderApprovalKindName, concernedUnits})

/** Converts the lines under a signature to an order's columns. */
export const toOrderSignerColumns = ({name, lines}: SignatureBlock) => ({
  signedByName: name,
  signedByPost: lines.slice(1).join(' '),
})

/**
 * Finds whom an order names before it is issued: its approver, or else the expected signer whom it does not
 * concern.
 */
export async function findExpectedOrderSigner(deps: Deps, db: Reader, order: OrderTable) {
  if (order.state === 'approved') return loadOrderApprover(db, order.decisionId)
  return toOrderSignerColumns(await findExpectedSigner(deps, db, await describeOrderToSign(db, order)))
}

/** Whether an order, or another in its folder, delegates the governor's power. A delegate cannot delegate further. */
export async function delegatesGovernorsPower(db: Reader, id: string): Promise<boolean> {
  const order = await orderById(db, id)
  return order !== undefined && (await listOrdersSharingApproval(db, order)).some(({kind}) => kind === 'delegate')
}

/** Describes an order for the lookup of its signers. An order in a folder is signed through the folder's request. */
export async function describeOrderToSign(db: Reader, order: OrderTable): Promise<RequestDocument> {
  const {acting, changed} = await peopleIn(db, order)
  const barsDelegates = await delegatesGovernorsPower(db, order.id)
  return {
    matter: orderApprovalKindName,
    subjectId: order.folderId ?? order.id,
    unitId: order.unitId,
    day: order.orderedOn,
    concernedUnits: await listOrderUnitIds(db, order),
    isBarred: (signer) =>
      (barsDelegates && signer.capacity === 'delegated') ||
      hasInterestInDocument(signer, {listed: [...changed, ...(signer.mandate ? acting : [])]}),
  }
}

/**
 * Loads the rules for who may sign this personnel order. If an outside authority such as a ministry issued it, the
 * signer need not hold a position recorded in Mukda. Mukda does not know who may sign for that authority.
 */
async function loadSigningAuthority(typing: SignerCheckContext, order: OrderTable): Promise<SigningPolicy> {
  const {id, unitId, issuer, orderedBy, signedByPost} = order
  const province = normalisePersonName((await loadUnitDirectoryOnDate(typing.db)).get(unitId)?.name ?? '')
  const isOutside =
    orderedBy !== 'governor' &&
    !['', 'คำสั่ง', 'ผู้ว่าราชการ'].some(
      (before) => normalisePersonName(issuer) === normalisePersonName(before) + province,
    ) &&
    !signedByPost?.includes('ผู้ว่าราชการจังหวัด')
  const units = await listOrderUnitIds(typing.db, order)
  const isUnfilled = units.length === 0 && order.state === 'draft' && order.correctsOrderId === null
  const power = buildProvincialOrderSigningPolicy(typing, unitId, isUnfilled ? 'any' : units)
  return {...power, ...(await loadOrderInterestedParties(typing, id)), isOutside, allowsPowerless: isOutside}
}

async function signerProblem(tx: Tx, deps: Deps, id: string) {
  const order = await orderById(tx.db, id)
  if (!order?.signedByName || !order.orderedOn) return undefined
  const typing = buildSignerCheckContext(tx, deps)
  return (await identifySigner(typing, await loadSigningAuthority(typing, order), order.signedByName, order.orderedOn))
    .problem
}

/**
 * Validates an order's stored signer without recording a signature, for example on a draft.
 * @throws Refusal `invalid`
 */
export async function assertValidOrderSigner(tx: Tx, deps: Deps, id: string, field = 'signedByName'): Promise<void> {
  const message = await signerProblem(tx, deps, id)
  if (message) throw invalid([{field, message}])
}

/**
 * Whether the order's recorded signer has authority to sign its current content. A correction must not extend the order
 * to agencies for which that person cannot sign.
 */
export const hasValidOrderSigner = async (tx: Tx, deps: Deps, id: string): Promise<boolean> =>
  !(await signerProblem(tx, deps, id))

/**
 * Builds the data that a second user verifies against the signed paper order. It includes the order's lines, because
 * they can change without changing the order's version number.
 */
async function buildVerificationContent(
  {db}: Tx,
  {modules}: Deps,
  order: OrderTable,
  stake: DocumentInterestedParties,
): Promise<DocumentInterestedParties> {
  const drawn = await (await loadApprovalKinds(modules)).get(orderApprovalKindName)?.draw(db, order.id)
  const blocks =
    (order.terms ? drawn?.document.attached : drawn?.document.blocks)?.filter(({kind}) => kind === 'table') ?? []
  const facts = [
    {label: 'order.number', value: `${order.issuer} ${formatOrderNumber(order)}`},
    {label: 'order.kindTitle', value: {key: `order.kind.${order.kind}`}},
    {label: 'order.effectiveOn', value: {key: 'paperComparison.day', values: {day: order.effectiveOn}}},
  ]
  return {
    facts: [...facts.map((fact) => ({...fact, isPublic: true})), ...(stake.facts ?? [])],
    document: toDocumentView({opening: order.subject, blocks, closing: ''}),
  }
}

/**
 * Records the signature of an order that is in force, replacing any earlier signature.
 * @throws Refusal `invalid` at `field`
 */
export async function recordOrderSignature(
  tx: Tx,
  deps: Deps,
  order: OrderTable,
  field = 'signedByName',
): Promise<void> {
  const on = {subjectId: order.id, unitId: order.unitId}
  const power = await loadSigningAuthority(buildSignerCheckContext(tx, deps), order)
  const paper = {doneOn: order.orderedOn ?? tx.today, signer: order.signedByName, paperNumber: null}
  if (order.kind === 'delegate' && order.origin === 'own') {
    const {holder} = await identifySigner(buildSignerCheckContext(tx, deps), power, paper.signer ?? '', paper.doneOn)
    if (holder?.capacity === 'delegated' || order.signedByPost?.includes('ปฏิบัติราชการแทน'))
      throw invalidField(field, 'decision.problem.delegateOfDelegate')
  }
  await withdrawSignatures(tx, on)
  await recordSignature(tx, deps, 'order-signed', on, paper, {
    power: {
      ...power,
      ...(hasInterestInDocument(tx.actor, power) && (await buildVerificationContent(tx, deps, order, power))),
    },
    field,
    fileIds: pluckIds(await filesOfRecord(tx.db, 'Order', order.id)),
  })
}
