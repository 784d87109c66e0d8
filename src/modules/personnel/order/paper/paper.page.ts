// The printed order of the province (คำสั่ง). Several people are listed in an annex (บัญชีแนบท้าย).

import {type Caller, can, type Deps, type Reader, translator} from '#core'
import {notFound, readJson} from '#lib'
import {decisionsOf, holderOn} from '#services/approvals'
import {
  applyWording,
  type DocumentTemplate,
  type Drawn,
  editionsOf,
  modelReadBy,
  type Named,
  originalOf,
  type RequireAuthor,
  rewordedBody,
  type Sheet,
  shownDocument,
  unarchivedIn,
  withheld,
} from '#services/documents'
import type {Day} from '#thai'
import {mergedInto} from '../../duplicate/duplicate.store.ts'
import {namesBorneOn} from '../../official/moment/moment.names.ts'
import {officialNames} from '../../official/official-records.store.ts'
import {readableNationalId} from '../../official/official-row.ts'
import {paragraphsOf} from '../../paragraphs.ts'
import type {PostingColumns} from '../../tables.ts'
import {unitLetterheads} from '../../unit/unit-directory.ts'
import {printedEveOf} from '../eve.store.ts'
import {folderOf} from '../folder.store.ts'
import {increasePaper, nationalIdPassage, totalsPassage} from '../increase/increase.paper.ts'
import {termsOf} from '../increase/increase.ts'
import {lineWarnings, warningText} from '../line/line.warnings.ts'
import {currentLineTerms, frozenLineTerms} from '../line-terms.ts'
import {linesOf, officialsByIds, orderById, orders} from '../order.store.ts'
import {isDiscipline, orderKinds, orderPath} from '../order.ts'
import {concernedOfficialIds, payAmounts} from '../pay-amounts.ts'
import {reinstatementsIn} from '../reinstatement.ts'
import type {OrderTable} from '../tables.ts'
import {legacyText} from './paper.legacy.ts'
import {annexRow, type OrderedPerson} from './paper.people.ts'
import {orderFrame} from './paper.text.ts'
import {orderBody} from './paper.wording.ts'

/** Official papers are in Thai for every reader. */
const t = translator('th')

/** Loads the officials in an order, keyed by their current ids and by the ids of files merged into theirs. */
async function filesIn(db: Reader, order: OrderTable) {
  const ids = await concernedOfficialIds(db, order)
  const people = await officialsByIds(db, ids)
  // A document issued before a merger still refers to the merged file's id.
  for (const former of await mergedInto(db, ids)) {
    const row = people.get(former.officialId ?? '')
    if (row) people.set(former.id, row)
  }
  return people
}

/**
 * Returns a test of whether the user may see a withheld pay passage of an order. A passage's key is the official's id,
 * or `totalsPassage`.
 */
export async function paysSeen(db: Reader, order: OrderTable, {ability}: Caller): Promise<(what: string) => boolean> {
  const people = await filesIn(db, order)
  const seen = new Set([...people].flatMap(([id, row]) => (can(ability, 'read', 'Official', row, 'salary') ? id : [])))
  return (what) => (what === totalsPassage ? seen.size === people.size : seen.has(what))
}

/**
 * Decrypts the national IDs that the user may see in a salary round's annex, by placeholder key. Returns none for an
 * API token.
 */
export async function nationalIdsSeen({db, keys}: Deps, order: OrderTable, {ability, actor}: Caller) {
  if (order.salaryRoundId === null || actor.token) return {}
  const seen = [...(await filesIn(db, order))].filter(([, row]) => can(ability, 'reveal', 'Official', row))
  return Object.fromEntries(seen.map(([id, row]) => [nationalIdPassage(id), readableNationalId(keys, row) ?? '-']))
}

export const requireOrderAuthor: RequireAuthor = async (_, db, caller, id) => {
  const order = await orders.require(db, caller.ability, id, 'draft')
  if (order.origin !== 'own' || isDiscipline(order.kind)) throw notFound()
  const seesPay = await paysSeen(db, order, caller)
  return {
    record: {subject: 'Order', subjectId: id, unitId: order.unitId},
    href: `${orderPath(id)}/print`,
    stage: order.state === 'draft' ? 'draft' : 'frozen',
    // Neither the body nor the copy that is signed has national ids.
    may: (passage) => seesPay(passage.replace(nationalIdPassage(''), '')),
  }
}

/** The request that has frozen an order. `isLegacy`: the request dates from before wording could be edited. */
export async function frozenRequestOf(db: Reader, {id, folderId, state}: OrderTable) {
  const [request] = state === 'draft' || state === 'discarded' ? [] : await decisionsOf(db, 'Order', folderId ?? id)
  if (!request) return null
  const names = readJson(request.names ?? '{}')
  return {id: request.id, isLegacy: !('orderText' in names), orderText: names.orderText, warnings: names.warnings ?? ''}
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
    return drawOrder(db, {...order, signedByName: signer ?? null}, {deps, on})
  },
  requireAuthor: requireOrderAuthor,
  unkept: unarchivedIn('order', 'personnelOrder', 'orderedOn', {origin: 'own', kind: orderKinds}),
}

/** Whether handwritten changes are recorded for any of the orders that were proposed with this one. */
export async function isChangedBySigner(db: Reader, id: string): Promise<boolean> {
  const first = await orderById(db, id)
  for (const order of first ? await folderOf(db, first) : [])
    for (const edition of await editionsOf(db, orderForm.name, order.id))
      if ((await originalOf(db, edition.id))?.signerChanges) return true
  return false
}

/** A sheet with the warnings that have arisen since the memorandum was frozen, if there are any. */
async function laterWarnings(db: Reader, order: OrderTable, caller: Caller): Promise<Sheet[]> {
  if (order.terms) return []
  const printed = (await frozenRequestOf(db, order))?.warnings.split('\n') ?? []
  const found = await lineWarnings(db, order, await linesOf(db, order.id))
  const names = await officialNames(
    db,
    found.map(({officialId}) => officialId),
  )
  const warnings = found.flatMap((each) => {
    const text = t('order.atLine', {
      place: each.place,
      name: names.get(each.officialId) ?? '',
      problem: warningText(each, t),
    })
    return printed.includes(text) ? [] : withheld(each.officialId, text)
  })
  if (warnings.length === 0) return []
  const model = {title: t('order.warningsHeading'), crumbs: [], back: orderPath(order.id), warnings}
  return [{view: 'personnel/order/warnings', model: modelReadBy(model, await paysSeen(db, order, caller))}]
}

/** Builds the signing copies of the orders in a request. The number and date are left to be written by hand. */
export async function orderToSign(db: Reader, id: string, signature: string[], caller: Caller) {
  const first = await orderById(db, id)
  if (!first) return null
  const [name = '', ...post] = signature
  const sheets = await laterWarnings(db, first, caller)
  for (const order of await folderOf(db, first)) {
    const drawn = await drawOrder(db, {...order, signedByName: name.slice(1, -1), signedByPost: post.join(' ')})
    const {model} = await applyWording(db, orderForm.name, order.id, drawn)
    // those who pass this copy on, sign it or read its scan may not see national ids
    const toSign = {...model, hasNationalIds: false}
    sheets.push({view: orderForm.view, model: modelReadBy(toSign, await paysSeen(db, order, caller))})
  }
  return sheets
}

/**
 * Returns the order's paragraphs as shown to an approver who signs on screen. A salary round's order returns them only
 * if it has custom wording or a preamble.
 */
export async function proposedText(db: Reader, order: OrderTable): Promise<string[]> {
  if (order.state !== 'proposed') return []
  const {document, wording} = orderBody(order, await readContent(db, order))
  const reworded = await rewordedBody(db, wording, order.id)
  if (order.salaryRoundId && !reworded && !order.preamble) return []
  return modelReadBy(paragraphsOf(reworded ?? document), (passage) => passage !== totalsPassage)
}

/**
 * Options for rendering an order. `deps` is needed for a draft, whose terms are not frozen yet, and `on` selects the
 * names valid on that date.
 */
type Drawing = {deps?: Deps; on?: Day | undefined}

async function readContent(db: Reader, order: OrderTable, {deps, on}: Drawing = {}) {
  const lines = await linesOf(db, order.id)
  const ids = lines.map(({officialId}) => officialId)
  const names = on === undefined ? await officialNames(db, ids) : await namesBorneOn(db, ids, on)
  const files = await officialsByIds(db, ids)
  const {postings, salaries} = await printedEveOf(db, lines, order)
  const unitIds = new Set([
    ...lines.flatMap(({toUnitId}) => toUnitId ?? []),
    ...[...postings.values()].map(({unitId}) => String(unitId)),
  ])
  const units = await unitLetterheads(db, [...unitIds], on)
  const isDraft = order.state === 'draft' || order.state === 'discarded'
  const terms = deps && isDraft ? await currentLineTerms(deps, db, order, lines) : null
  const reinstated = await reinstatementsIn(db, [order])
  const people = lines.map((line): OrderedPerson => {
    const posting = (postings.get(line.officialId) ?? {}) as Partial<PostingColumns>
    return {
      line,
      name: names.get(line.officialId) ?? '',
      personnelType: files.get(line.officialId)?.personnelType ?? '',
      posting,
      salary: salaries.get(line.officialId)?.salary,
      oldUnit: units.get(posting.unitId ?? '') ?? '',
      newUnit: units.get(line.toUnitId ?? '') ?? '',
      terms: terms?.get(line.id) ?? frozenLineTerms(line),
      isReinstated: reinstated.has(line.id),
    }
  })
  const original = order.correctsOrderId === null ? undefined : await orderById(db, order.correctsOrderId)
  const named = (kind: string, names: Map<string, string>): Named[] =>
    [...names].map(([id, name]) => ({kind, id, name}))
  const cited = order.kind === 'special-pay' ? await orderById(db, termsOf(order)?.waitsFor[0] ?? '') : undefined
  const {text, ...figures} = order.salaryRoundId ? increasePaper(order, people, cited) : {text: null, increases: []}
  return {
    people,
    original,
    roundResult: text,
    privateAmounts: await payAmounts(db, order),
    figures,
    named: [...named('Official', names), ...named('Unit', units)],
  }
}

async function drawOrder(db: Reader, order: OrderTable, drawing: Drawing = {}): Promise<Drawn> {
  const {figures, named, ...content} = await readContent(db, order, drawing)
  const request = await frozenRequestOf(db, order)
  const common = {...figures, hasNationalIds: figures.increases.length > 0}
  if (request ? request.isLegacy : drawing.on !== undefined) {
    const {rows, ...sentences} = legacyText(order, content)
    const frame = orderFrame(order, rows, {isLegacy: true})
    const model = {...frame, ...common, ...sentences, document: null, secrecy: null, postLines: [frame.post]}
    return {model, named}
  }
  const {document, wording} = orderBody(order, content, request?.orderText)
  const frame = orderFrame(order, content.people.map(annexRow))
  // API clients read the order's body from `opening`, `also` and `from`.
  const [opening = '', ...rest] = paragraphsOf(
    (await rewordedBody(db, wording, order.id, {requestId: request?.id})) ?? document,
  )
  const model = {
    ...frame,
    ...common,
    opening,
    also: rest.slice(0, -1).join(' ') || null,
    from: rest.at(-1) ?? '',
    document: shownDocument(document),
    secrecy: order.secret === 1 ? 'ลับ' : null,
    postLines: frame.post.split(/(?<=ราชการแทน|รักษาการในตำแหน่ง) /),
  }
  return {model, named, wording, requestId: request?.id}
}
