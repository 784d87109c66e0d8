// The printed order of the province (คำสั่ง). Several people are listed in an annex (บัญชีแนบท้าย).

import {type Caller, can, type Deps, inBatches, type Reader, translator, yieldToEventLoop} from '#core'
import {notFound, readJson} from '#lib'
import {buildBodyAsSubmitted, freezeShippedWording, listRecordDecisions} from '#services/approvals'
import {
  applyWording,
  type BuiltDocument,
  type DocumentAuthorGuard,
  type DocumentTemplate,
  type DocumentViewAndModel,
  findSignedOriginal,
  listDocumentEditions,
  loadBodyWithCustomWording,
  markRestrictedPassage,
  redactModelPassages,
  toBlockViews,
  toDocumentView,
  unarchivedDocumentsQuery,
} from '#services/documents'
import {listFilesMergedInto} from '../../duplicate/duplicate.store.ts'
import {loadOfficialNames} from '../../official/official-records.store.ts'
import {tryDecryptNationalId} from '../../official/official-row.ts'
import {documentBodyToParagraphs} from '../../paragraphs.ts'
import {listCommitteeRemarksForSigner} from '../draft/draft.review.ts'
import {listOrdersSharingApproval} from '../folder.store.ts'
import {
  buildIncreaseOrderContent,
  nationalIdPlaceholderKey,
  salaryTotalsRedactionKey,
} from '../increase/increase.paper.ts'
import {parseSalaryIncreaseTerms} from '../increase/increase.ts'
import {formatOrderLineWarning, listOrderLineWarnings} from '../line/line.warnings.ts'
import {listOrderLines, officialsByIds, orderById, orders} from '../order.store.ts'
import {isDisciplinaryOrderKind, orderKinds, orderPath} from '../order.ts'
import {listOrderOfficialIds, listOrderPayAmounts} from '../pay-amounts.ts'
import {findExpectedOrderSigner} from '../signer.actions.ts'
import type {OrderTable} from '../tables.ts'
import {annexColumnsMark} from './paper.annex.ts'
import {buildLegacyOrderText} from './paper.legacy.ts'
import {buildAnnex, cancelledPeopleMark, type RenderOptions, readCancelledPeople, readPeople} from './paper.load.ts'
import {buildCancelledAnnexRow, buildPrintedAnnexRow, markHiredEmployees} from './paper.people.ts'
import {buildOrderHeadAndSignature, splitSignerPost} from './paper.text.ts'
import {buildPrintedOrderBody} from './paper.wording.ts'

/** Official papers are in Thai for every reader. */
const t = translator('th')

/** Loads the officials in an order, keyed by their current ids and by the ids of files merged into theirs. */
async function loadOrderOfficials(db: Reader, order: OrderTable) {
  const ids = await listOrderOfficialIds(db, order)
  const people = await officialsByIds(db, ids)
  // Duplicate personnel files may have been merged since the order was issued. The issued document still uses the old
  // file's ID, so map that ID to the same official.
  for (const former of await listFilesMergedInto(db, ids)) {
    const row = people.get(former.officialId ?? '')
    if (row) people.set(former.id, row)
  }
  return people
}

/**
 * Returns a function that tells whether the user may see a redacted salary figure in an order. Call it with an
 * official's id for that official's pay, or with `salaryTotalsRedactionKey` for the totals.
 */
export async function loadOrderPayVisibility(
  db: Reader,
  order: OrderTable,
  {ability}: Caller,
): Promise<(what: string) => boolean> {
  const people = await loadOrderOfficials(db, order)
  const seen = new Set([...people].flatMap(([id, row]) => (can(ability, 'read', 'Official', row, 'salary') ? id : [])))
  return (what) => (what === salaryTotalsRedactionKey ? seen.size === people.size : seen.has(what))
}

/** Decrypts the national IDs that the user may see in a salary round's annex, by placeholder key. */
export async function revealOrderNationalIds({db, keys}: Deps, order: OrderTable, {ability}: Caller) {
  if (order.salaryRoundId === null) return {}
  const revealed: Record<string, string> = {}
  await inBatches([...(await loadOrderOfficials(db, order))], async (people) => {
    await yieldToEventLoop()
    for (const [id, row] of people)
      if (can(ability, 'reveal', 'Official', row))
        revealed[nationalIdPlaceholderKey(id)] = tryDecryptNationalId(keys, row) ?? '-'
  })
  return revealed
}

export const requireOrderAuthor: DocumentAuthorGuard = async (_, db, caller, id) => {
  const order = await orders.require(db, caller.ability, id, 'draft')
  if (order.origin !== 'own' || isDisciplinaryOrderKind(order.kind)) throw notFound()
  const seesPay = await loadOrderPayVisibility(db, order, caller)
  return {
    record: {subject: 'Order', subjectId: id, unitId: order.unitId},
    href: `${orderPath(id)}/print`,
    stage: order.state === 'draft' ? 'draft' : 'frozen',
    // Check only the permission to see pay. National IDs need no check here, because neither the order's body nor the
    // copy for signature contains them.
    may: (passage) => seesPay(passage.replace(nationalIdPlaceholderKey(''), '')),
  }
}

/**
 * Finds the approval request that holds a submitted order's text, or null for a draft. `isLegacy` is true if the
 * request was made by a release in which the wording could not be edited.
 */
export async function findSubmittedOrderRequest(db: Reader, {id, folderId, state}: OrderTable) {
  const [request] =
    state === 'draft' || state === 'discarded' ? [] : await listRecordDecisions(db, 'Order', folderId ?? id)
  if (!request) return null
  const names = readJson(request.names ?? '{}')
  return {
    id: request.id,
    isLegacy: !('orderText' in names),
    orderText: names.orderText,
    warnings: names.warnings ?? '',
    names,
  }
}

export const orderDocumentTemplate: DocumentTemplate = {
  name: 'order',
  view: 'personnel/order/print',
  async draw(deps, db, id, on) {
    const order = await orderById(db, id)
    if (!order) return null
    const signer = order.signedByName === null && (await findExpectedOrderSigner(deps, db, order))
    return drawOrder(db, {...order, ...signer}, {deps, on})
  },
  requireAuthor: requireOrderAuthor,
  unkept: unarchivedDocumentsQuery('order', 'personnelOrder', 'orderedOn', {origin: 'own', kind: orderKinds}),
}

/** Whether handwritten changes are recorded for any of the orders that were proposed with this one. */
export async function isOrderChangedBySigner(db: Reader, id: string): Promise<boolean> {
  const first = await orderById(db, id)
  for (const order of first ? await listOrdersSharingApproval(db, first) : [])
    for (const edition of await listDocumentEditions(db, orderDocumentTemplate.name, order.id))
      if ((await findSignedOriginal(db, edition.id))?.signerChanges) return true
  return false
}

/**
 * Builds an extra printed page with the warnings that have arisen since the order was submitted for approval, if there
 * are any.
 */
async function laterWarnings(db: Reader, order: OrderTable, caller: Caller): Promise<DocumentViewAndModel[]> {
  if (order.terms) return []
  const printed = (await findSubmittedOrderRequest(db, order))?.warnings.split('\n') ?? []
  const found = await listOrderLineWarnings(db, order, await listOrderLines(db, order.id))
  const names = await loadOfficialNames(
    db,
    found.map(({officialId}) => officialId),
  )
  const warnings = found.flatMap((each) => {
    const text = t('order.atLine', {
      place: each.place,
      name: names.get(each.officialId) ?? '',
      problem: formatOrderLineWarning(each, t),
    })
    return printed.includes(text) ? [] : markRestrictedPassage(each.officialId, text)
  })
  const ofCommittee = (await listCommitteeRemarksForSigner(db, order)).map(({key, values}) => t(key, values))
  warnings.unshift(...ofCommittee.filter((text) => !printed.includes(text)))
  if (warnings.length === 0) return []
  const model = {title: t('order.warningsHeading'), crumbs: [], back: orderPath(order.id), warnings}
  return [
    {
      view: 'personnel/order/warnings',
      model: redactModelPassages(model, await loadOrderPayVisibility(db, order, caller)),
    },
  ]
}

/**
 * Builds the printouts to be signed for all orders in one approval request. Each order's number and date are left
 * blank, to be written by hand.
 */
export async function buildOrderSigningCopies(db: Reader, id: string, signature: string[], caller: Caller) {
  const first = await orderById(db, id)
  if (!first) return null
  const [name = '', ...post] = signature
  const sheets = await laterWarnings(db, first, caller)
  for (const order of await listOrdersSharingApproval(db, first)) {
    const drawn = await drawOrder(db, {...order, signedByName: name.slice(1, -1), signedByPost: post.join(' ')})
    const {model} = await applyWording(db, orderDocumentTemplate.name, order.id, drawn)
    // Omit national IDs from the copy for signature, because the people who forward it, sign it or read its scan may
    // lack permission to see them.
    const toSign = {...model, hasNationalIds: false}
    sheets.push({
      view: orderDocumentTemplate.view,
      model: redactModelPassages(toSign, await loadOrderPayVisibility(db, order, caller)),
    })
  }
  return sheets
}

/**
 * Returns the order's paragraphs as shown to an approver who signs on screen. A salary round's order returns them only
 * if it has custom wording or a preamble. `names` stores the order's shipped wording with the request.
 */
export async function loadSubmittedOrderText(db: Reader, order: OrderTable) {
  if (order.state !== 'proposed') return {paragraphs: [], names: {}}
  const content = await readContent(db, order)
  const {document, wording} = buildPrintedOrderBody(order, {...content, people: markHiredEmployees(content.people)})
  const reworded = await loadBodyWithCustomWording(db, wording, order.id)
  const names = freezeShippedWording(wording)
  if (order.salaryRoundId && !reworded && !order.preamble) return {paragraphs: [], names}
  const paragraphs = documentBodyToParagraphs(reworded ?? document)
  return {paragraphs: redactModelPassages(paragraphs, (passage) => passage !== salaryTotalsRedactionKey), names}
}

async function readContent(db: Reader, order: OrderTable, options: RenderOptions = {}) {
  const {people, named} = await readPeople(db, order, options)
  const original = order.correctsOrderId === null ? undefined : await orderById(db, order.correctsOrderId)
  const cancelled = options.omitsCancelled ? null : await readCancelledPeople(db, order, options)
  const cited =
    order.kind === 'special-pay' ? await orderById(db, parseSalaryIncreaseTerms(order)?.waitsFor[0] ?? '') : undefined
  const {text, facts, ...figures} = order.salaryRoundId
    ? buildIncreaseOrderContent(order, people, cited)
    : {text: null, facts: [], increases: []}
  return {
    people,
    original,
    roundResult: text,
    roundFacts: facts,
    privateAmounts: await listOrderPayAmounts(db, order),
    figures,
    cancelled: cancelled?.people,
    named: cancelled?.named ?? named,
  }
}

async function drawOrder(db: Reader, order: OrderTable, drawing: RenderOptions = {}): Promise<BuiltDocument> {
  const request = await findSubmittedOrderRequest(db, order)
  const omitsCancelled = request !== null && !(cancelledPeopleMark in request.names)
  const {figures, named, ...content} = await readContent(db, order, {...drawing, omitsCancelled})
  const common = {...figures, hasNationalIds: figures.increases.length > 0}
  if (request ? request.isLegacy : drawing.on !== undefined) {
    const {rows, ...sentences} = buildLegacyOrderText(order, content)
    const frame = buildOrderHeadAndSignature(order, rows, {isLegacy: true})
    const model = {
      ...frame,
      ...common,
      ...sentences,
      annexTable: null,
      document: null,
      secrecy: null,
      postLines: [frame.post],
    }
    return {model, named}
  }
  const people = markHiredEmployees(content.people, request?.orderText)
  const {document, wording} = buildBodyAsSubmitted(
    buildPrintedOrderBody(order, {...content, people}, request?.orderText),
    request?.names,
  )
  const frame = buildOrderHeadAndSignature(
    order,
    content.cancelled?.map(buildCancelledAnnexRow) ?? people.map(buildPrintedAnnexRow),
  )
  const hasColumns = frame.annex && !order.salaryRoundId && (!request || annexColumnsMark in request.names)
  const model = {
    ...frame,
    ...common,
    annexTable: hasColumns ? toBlockViews([buildAnnex(people, content.cancelled, true)])[0] : null,
    document: toDocumentView(document),
    secrecy: order.secret === 1 ? 'ลับ' : null,
    postLines: splitSignerPost(frame.post),
  }
  return {model, named, wording, requestId: request?.id}
}
