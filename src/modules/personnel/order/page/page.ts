import {type Caller, type Deps, type Reader, translator} from '#core'
import {differencesNotice, knownDecision, lastRemarks} from '#services/approvals'
import {filesSeenBy} from '#services/files'
import {signerNotes} from '#services/from-paper'
import {timelineFor} from '#services/history'
import {type Lang, searchText} from '#thai'
import {panelsOf} from '#web'
import {directoryFor} from '../../unit/unit-directory.ts'
import {annexColumns} from '../annex/annex.ts'
import {problemsBefore} from '../effect/effect.ts'
import {printedEveOf} from '../eve.store.ts'
import {hidesPay} from '../hidden-pay.ts'
import {lineWarnings} from '../line/line.warnings.ts'
import {isAboutOneself, mayDraft} from '../order.actions.ts'
import {actionOf, countLines, linesAfter, linesOf, officialsByIds, orders} from '../order.store.ts'
import {type LineProblem, linesShown, type OrderState, orderPath} from '../order.ts'
import {orderDifferences, requestOf, standsAsSigned} from '../proposal.actions.ts'
import {reinstatementsIn} from '../reinstatement.ts'
import type {OrderTable} from '../tables.ts'
import {belongingsAfter} from '../transfer/transfer.store.ts'
import {type OrderRead, orderPage, problemsShown} from './order.page.ts'

/** Until an order has changed the files, a mistake in it can still be stopped. */
const warnedStates: readonly OrderState[] = ['draft', 'proposed', 'approved', 'in-force']

/** The page of an order, with some of its lines. */
export async function orderShown(
  deps: Deps,
  caller: Caller,
  order: OrderTable,
  {q = '', after = ''}: Record<string, string | undefined>,
  lang: Lang,
) {
  const {db} = deps
  const {ability} = caller
  const params = {q: q.trim().slice(0, 100), after: /^\d{1,9}$/.test(after) ? Number(after) : 0}
  const lines = await linesAfter(db, order.id, {...params, text: searchText(params.q), limit: linesShown + 1})
  const problems = await problemsNow(deps, order)
  const warnings =
    warnedStates.includes(order.state) && !order.terms ? await lineWarnings(db, order, await linesOf(db, order.id)) : []
  const named = [...lines, ...problems.slice(0, problemsShown), ...warnings].map(({officialId}) => officialId)
  const read: OrderRead = {
    order,
    asked: params,
    lines,
    count: (await countLines(db, [order.id])).get(order.id) ?? 0,
    people: await officialsByIds(db, [...new Set(named)]),
    eve: await printedEveOf(db, lines, order),
    reinstatements: await reinstatementsIn(db, [order]),
    belongings: await belongingsAfter(db, order, lines),
    listed: await isListed(db, order),
    directory: await directoryFor(db, ability),
    aboutReader: await isAboutOneself(db, caller.actor, order),
    signerNote: (await signerNotes(db, [order.id], translator(lang)))(order.signedByName, order.orderedOn),
    problems,
    warnings,
    requestId: (await requestOf(db, order))?.id ?? order.decisionId,
    remarks: await remarksOn(db, caller, order),
    original: order.correctsOrderId === null ? undefined : await orders.one(db, ability, order.correctsOrderId),
    files: await filesSeenBy(deps, ability, {subject: 'Order', id: order.id}, translator(lang)),
    panels: await panelsOf(deps, caller, {subject: 'Order', id: order.id}, lang),
    history: await timelineFor(deps, caller, 'Order', order.id, lang),
  }
  return {...orderPage(read, caller, lang), differences: await differencesShown(deps, caller, order, lang)}
}

/** For those who make orders. */
export async function differencesShown(deps: Deps, {ability}: Caller, order: OrderTable, lang: Lang) {
  const found = mayDraft(ability, order.unitId) ? await orderDifferences(deps, deps.db, order) : []
  const showsItems = found.length > 0 && !(await hidesPay(deps, ability, order.id))
  const state = (await standsAsSigned(deps.db, order)) ? 'signed' : 'unsigned'
  const action = state === 'signed' ? null : `${orderPath(order.id)}/update`
  return differencesNotice(found, {state, showsItems, action, version: order.version}, translator(lang))
}

async function remarksOn(db: Reader, {ability}: Caller, {state, decisionId}: OrderTable): Promise<string | null> {
  if (decisionId === null || state === 'proposed') return null
  const request = await knownDecision(db, ability, decisionId)
  return request?.readable && ['returned', 'rejected'].includes(request.state) ? lastRemarks(db, decisionId) : null
}

/** Whether people can be added to this order from a workbook. */
async function isListed(db: Reader, order: OrderTable): Promise<boolean> {
  const action = await actionOf(db, order)
  return action !== null && annexColumns(action) !== null
}

/** The problems of a draft as of today, or those that held up an issued order on its day. */
async function problemsNow({db}: Deps, order: OrderTable): Promise<LineProblem[]> {
  if (order.state === 'draft') return problemsBefore(db, order)
  return order.heldUp === null ? [] : (JSON.parse(order.heldUp) as LineProblem[])
}
