import type {Deps, ReasonOnlyInput, Tx} from '#core'
import {conflict} from '#lib'
import {
  correctionForm,
  correctionReason,
  createChildEntryLoader,
  field,
  formGroup,
  type Input,
  type Routes,
  withdrawalForm,
} from '#web'
import {listFindingProblems} from '../finding.invariants.ts'
import type {FindingRow} from '../finding.store.ts'
import {buildFindingFormCrumbs, loadFinding} from '../finding-forms.ts'
import {lockFindingForFollowUp} from '../follow-up/follow-up.actions.ts'
import type {FindingReceiptTable, FindingTable} from '../tables.ts'
import {addReceipt, correctReceipt, correctRepaidBeforeIssue, withdrawReceipt} from './receipt.actions.ts'
import {findingReceipts, listFindingReceipts} from './receipt.store.ts'
import {acceptsReceipts, calculateRepaidBeforeIssue, receiptPath, repaidBeforeIssuePath} from './receipt.ts'

const fields = {
  receivedOn: field.actDay(),
  amount: field.money({}, {help: true}),
  reference: field.text(120, {optional: true}),
}
type ReceiptInput = Input<typeof fields>

function assertAcceptsReceipts(finding: FindingTable): void {
  if (!acceptsReceipts(finding)) throw conflict('receipt.problem.nothingDue')
}

async function lockFinding(tx: Tx, id: string, version: number | null) {
  const finding = await lockFindingForFollowUp(tx, id, 'follow-up', version)
  assertAcceptsReceipts(finding)
  return finding
}

const receiptCorrection = findingReceipts.correction({
  parent: lockFinding,
  apply: (tx, receipt, input: ReceiptInput & ReasonOnlyInput) => correctReceipt(tx, receipt, input),
})

const receiptWithdrawal = findingReceipts.withdrawal({
  parent: lockFinding,
  apply: (tx, receipt, {reason}: ReasonOnlyInput) => withdrawReceipt(tx, receipt, reason),
})

/** The forms that add, correct and withdraw a finding's receipts. */
export function receiptRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<FindingRow>(router, deps, {messages: 'receipt', above: buildFindingFormCrumbs})
  const load = loadFinding(deps, 'follow-up')
  const loadReceipt = createChildEntryLoader(deps, load, listFindingReceipts, 'receipt')
  const lead = ({toReturn, returned}: FindingRow) => ({toReturn: toReturn ?? 0, returned: returned ?? 0})

  async function check(input: Partial<ReceiptInput>, {id, entry}: FindingRow & {entry?: FindingReceiptTable}) {
    const {receivedOn = deps.clock.today(), amount = entry?.amount ?? 0, reference = null} = input
    const problems = await listFindingProblems(
      {db: deps.db, today: deps.clock.today()},
      id,
      ({returned, receipts}) => ({
        returned: (returned ?? 0) + amount - (entry?.amount ?? 0),
        receipts: [
          ...receipts.filter((each) => each.id !== entry?.id),
          {id: entry?.id ?? '', receivedOn, amount, reference},
        ],
      }),
    )
    const names: Record<string, string> = {returned: 'amount', receiptOn: 'receivedOn'}
    return problems.map((problem) => ({...problem, field: names[problem.field] ?? problem.field}))
  }

  form('add', {
    path: receiptPath(':id', 'new'),
    load,
    requireOpen: assertAcceptsReceipts,
    fields,
    suggest: () => ({receivedOn: deps.clock.today()}),
    version: ({version}) => version,
    lead,
    check,
    async run(tx, {id}, input, {version}) {
      await lockFinding(tx, id, version)
      await addReceipt(tx, {...input, findingId: id})
    },
  })
  form('correct', {
    path: receiptPath(':id', ':receipt'),
    load: loadReceipt,
    ...correctionForm(deps, receiptCorrection),
    fields: {...fields, reason: correctionReason},
    lead,
    check,
  })
  form('withdraw', {
    path: `${receiptPath(':id', ':receipt')}/withdrawal`,
    load: loadReceipt,
    ...withdrawalForm(deps, receiptWithdrawal),
    lead: ({entry}) => ({amount: entry.amount, day: entry.receivedOn}),
  })
  form('beforeIssue', {
    path: repaidBeforeIssuePath(':id'),
    load,
    requireOpen: assertAcceptsReceipts,
    fields: {amount: field.money({zero: true}), reason: correctionReason},
    values: async (row) => ({amount: calculateRepaidBeforeIssue(row, await listFindingReceipts(deps.db, row.id))}),
    version: ({version}) => version,
    async run(tx, {id}, {amount, reason}, {version}) {
      await lockFinding(tx, id, version)
      await correctRepaidBeforeIssue(tx, id, amount, reason)
    },
  })
}
