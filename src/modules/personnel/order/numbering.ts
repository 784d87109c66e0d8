// Numbering an order, on its own form or together with the signatures on paper.
import {isDeepStrictEqual} from 'node:util'
import type {Deps, Reader, Translate} from '#core'
import {type Message, orNotFound} from '#lib'
import type {RecordNumbering} from '#services/approvals'
import {
  buildNumberGapWarnings,
  formatDocumentNumber,
  nextOrderNumber,
  orderRegisterCode,
  registerYear,
} from '#services/registers'
import type {Day} from '#thai'
import {field} from '#web'
import {isSalaryAmendment, loadSalaryRoundHooks, parseSalaryIncreaseTerms} from './increase/increase.ts'
import {canDraftOrders} from './order.actions.ts'
import {type OrderIssueInput, orderIssueFields, orderNumberingMethods} from './order.fields.ts'
import {loadOrderApprover, orderById} from './order.store.ts'
import {issueOrder} from './proposal.actions.ts'
import type {OrderTable} from './tables.ts'

export async function buildOrderNumberingOptions(db: Reader, unitId: string, day: Day, t: Translate) {
  const year = registerYear(day)
  const next = formatDocumentNumber({number: await nextOrderNumber(db, unitId, year), year})
  return orderNumberingMethods.map((value) => ({value, label: t(`order.issue.${value}`, {next})}))
}

type Numbered = Pick<OrderIssueInput, 'manner' | 'number' | 'orderedOn'> & {signerChanges: string | null}

/** Lists the questions about an order's salary round, except those that were confirmed with the same facts at drafting. */
async function listOpenRoundQuestions(deps: Deps, order: OrderTable): Promise<Message[]> {
  if (!order.salaryRoundId || isSalaryAmendment(order)) return []
  const confirmed = parseSalaryIncreaseTerms(order)?.confirmed ?? []
  const questions = await (await loadSalaryRoundHooks(deps)).questions(deps.db, order.salaryRoundId)
  return questions.filter((question) => !confirmed.some((each) => isDeepStrictEqual(each, question)))
}

export async function listOrderIssueQuestions(
  deps: Deps,
  order: OrderTable,
  {manner, number, orderedOn, signerChanges}: Numbered,
): Promise<Message[]> {
  const register = {provinceId: order.unitId, code: orderRegisterCode}
  return [
    ...(await listOpenRoundQuestions(deps, order)),
    ...(manner === 'external' ? await buildNumberGapWarnings(deps.db, register, Number(number), orderedOn) : []),
    ...(manner === 'next' && number !== null ? [{key: 'order.issue.numberIgnored', values: {number}}] : []),
    ...(signerChanges ? [{key: 'order.issue.appliedAsRecorded'}] : []),
  ]
}

const paperFields = {
  manner: field.select(orderNumberingMethods, 'order.issue', {
    label: 'order.issue.manner',
    help: 'order.issue.onPaperHelp',
    blank: 'order.issue.later',
    optional: true,
  }),
  number: orderIssueFields.number,
  reason: field.textarea(1000, {
    label: 'order.issue.reason',
    optional: true,
    rows: 2,
    shownIf: {field: 'manner', is: ['back-filled']},
  }),
}

/** Issues all the orders of a request when its paper signatures are recorded. A number alone is one from e-saraban. */
export const orderNumbering: RecordNumbering<typeof paperFields> = {
  fields: paperFields,
  isAllowed: async (db, ability, id) => canDraftOrders(ability, orNotFound(await orderById(db, id)).unitId),
  async widgets({db, clock}, id, t) {
    const {unitId} = orNotFound(await orderById(db, id))
    return {
      manner: {options: await buildOrderNumberingOptions(db, unitId, clock.today(), t)},
      number: {help: 'order.issue.numberOnPaperHelp'},
    }
  },
  questions: async (deps, id, {manner, signedOn, ...paper}) =>
    listOrderIssueQuestions(deps, orNotFound(await orderById(deps.db, id)), {
      ...paper,
      manner: manner ?? 'external',
      orderedOn: signedOn,
    }),
  async issue(tx, deps, id, {manner, number, reason, signedOn, signerChanges}) {
    const {decisionId, version} = orNotFound(await orderById(tx.db, id))
    const signed = {...(await loadOrderApprover(tx.db, decisionId)), orderedOn: signedOn, signerChanges}
    await issueOrder(tx, deps, id, {...signed, manner: manner ?? 'external', number, reason, together: true, version})
  },
}
