// The rows of the reporting form that hold the report's orders, and the proposals for them and for the summary.

import type {Deps, Tx} from '#core'
import {pluckIds} from '#lib'
import {createFormProposals, type ProposalAnswers} from '#services/proposed-texts'
import {type FormProposals, field, type Input, rowField} from '#web'
import type {EngagementReportTable, FindingTable} from '../../tables.ts'
import {removeReportOrder, saveOrderProposedInReport} from '../report/report.actions.ts'
import {reportOrderFields} from '../report/report.fields.ts'
import {listDistributions} from '../report/report.store.ts'
import {listDraftOrders, orderTexts, reportTexts, resolveOrder} from '../report/report.texts.ts'
import {isOrderAboutFinding, numberOrders} from '../report/report.ts'
import type {ErrorCollectingActionRunner} from './compose.ts'
import {getRecordForFormRow} from './stage-form.ts'

export const orderRowFields = {
  what: field.prose(4000, {label: 'stage.field.order', help: 'stage.help.order', optional: true}),
  byWhen: reportOrderFields.byWhen,
}

/**
 * Loads the report's orders, and proposes one under the finding's ID for each finding that was sent after they were
 * saved. An earlier finding without an order was left out deliberately, unless the report has no orders at all.
 */
export async function loadOrderRows(
  {db, clock}: Deps,
  report: EngagementReportTable,
  findings: readonly FindingTable[],
) {
  const today = clock.today()
  const resolve = <Row extends Parameters<typeof resolveOrder>[1]>(rows: Row[]) =>
    Array.fromAsync(rows, async (row) => ({...row, shown: await resolveOrder(db, row)}))
  const stored = (await resolve(await listDraftOrders(db, report, today))).filter(({shown}) => shown.what !== '')
  // IDs increase over time.
  const lastOrderId = pluckIds(stored).sort().at(-1) ?? ''
  const laterLetters = (await listDistributions(db, report.engagementId)).filter(
    ({id, paper, way}) => id > lastOrderId && paper === 'draft-report' && way === 'letter',
  )
  const unordered = findings.filter(
    (finding) =>
      (finding.id > lastOrderId || laterLetters.some(({letterId}) => letterId && letterId === finding.letterId)) &&
      !stored.some((order) => isOrderAboutFinding(order, finding)),
  )
  const empty = {
    reportId: report.id,
    engagementId: report.engagementId,
    today,
    what: '',
    byWhen: null,
    writtenDay: null,
  }
  const proposed = await resolve(
    unordered.map(({id, number, agencyId, commonId}) => ({
      ...{...empty, id, number, position: number, agencyId, commonId},
      ...{findings: [id], findingIds: JSON.stringify([id]), isStored: false},
    })),
  )
  const rows = [...stored.map((row) => ({...row, isStored: true})), ...proposed]
  const numbers = numberOrders(rows.map(({shown}) => shown)).map(({number}) => number)
  // The same order on a common finding is one row, which is saved for each of its agencies.
  return [...Map.groupBy(rows.entries(), ([at, {isStored}]) => `${numbers[at]} ${isStored}`).values()].flatMap(
    (same) => {
      const [[at, row] = [], ...others] = same
      if (at === undefined || !row) return []
      const number = row.isStored ? (numbers[at] ?? 0) : row.number
      return {...row, number, siblings: others.map(([, sibling]) => sibling)}
    },
  )
}

type OrderRow = Awaited<ReturnType<typeof loadOrderRows>>[number]
type WithOrders = {draft: EngagementReportTable; orders: OrderRow[]}

export function createReportProposals(deps: Deps): FormProposals<WithOrders> {
  const summary = createFormProposals(deps, reportTexts, {rowOf: ({draft}: WithOrders) => draft})
  const listAll = ({orders}: WithOrders) => [
    summary,
    ...orders.map((order) =>
      createFormProposals(deps, orderTexts, {
        rowOf: (_: WithOrders) => order,
        fieldOf: (name) => rowField(name, order.id),
      }),
    ),
  ]
  return {
    values: async (read, ctx) =>
      Object.assign({}, ...(await Array.fromAsync(listAll(read), (it) => it.values(read, ctx)))),
    widgets: async (read, t, ctx) =>
      Object.assign({}, ...(await Array.fromAsync(listAll(read), (it) => it.widgets(read, t, ctx)))),
    check: async (input, read, ctx) =>
      (await Array.fromAsync(listAll(read), (it) => it.check(input, read, ctx))).flat(),
  }
}

type TypedOrder = Input<typeof orderRowFields> & {key: string}

/**
 * Selects an order's answers from those of the form. The agency's letter on the same form may change the order's
 * proposals. Its typist has seen that letter, so an edited text is kept, and any other takes the new proposal.
 */
async function selectAnswers(
  tx: Tx,
  order: OrderRow['siblings'][number],
  typed: TypedOrder,
  sent: ProposalAnswers,
  hasLetter: boolean,
) {
  const toLines = (value: unknown) => String(value ?? '').replaceAll('\r\n', '\n')
  const answers = (await orderTexts.read(null, tx.db, order)).map(({part, proposal, difference}) => {
    const choice = toLines(Reflect.get(typed, part)) === toLines(proposal) ? 'take' : 'keep'
    return [part, hasLetter && !difference ? {choice} : (sent[rowField(part, typed.key)] ?? {})]
  })
  return Object.fromEntries(answers) as ProposalAnswers
}

/**
 * Reads what the order rows mean, before the agency's letter on the findings `answeredIds` is recorded.
 * @returns the function that saves them afterwards
 */
export async function prepareOrderRows(
  tx: Tx,
  {orders}: WithOrders,
  typed: readonly TypedOrder[],
  {answers, answeredIds}: {answers: ProposalAnswers; answeredIds: readonly string[]},
) {
  const targets = typed.flatMap((row) => {
    const first = getRecordForFormRow(orders, row.key)
    return [first, ...first.siblings].map((order) => ({...row, order}))
  })
  const rows = await Array.fromAsync(targets, async ({order, ...row}) => {
    const hasLetter = order.findings.some((id) => answeredIds.includes(id))
    return {...row, order, own: await selectAnswers(tx, order, row, answers, hasLetter)}
  })
  return async (attempt: ErrorCollectingActionRunner) => {
    for (const {key, what, byWhen, order, own} of rows) {
      const {id, engagementId, agencyId, findings, isStored, shown} = order
      if (what === null && isStored) await removeReportOrder(tx, engagementId, id)
      const isSame = isStored && what === shown.what && byWhen === shown.byWhen
      if (what === null || (isSame && !Object.values(own).some(({choice}) => choice))) continue
      await attempt(
        () =>
          saveOrderProposedInReport(tx, engagementId, {agencyId, findings, what, byWhen}, isStored ? id : null, own),
        (name) => rowField(name in orderRowFields ? name : 'what', key),
      )
    }
  }
}
