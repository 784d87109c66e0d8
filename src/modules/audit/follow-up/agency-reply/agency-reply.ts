// An agency's letter that reports on several of its findings at once.

import {type Problem, pluckIds} from '#lib'
import {field, type Input, rowField, withQuery} from '#web'
import {buildFieldError} from '#web/fields'
import {optionalLetterRowFields, validateLetterRows} from '../../fieldwork/stage/response-letter.ts'
import {repeatFieldsPerRecord} from '../../fieldwork/stage/stage-form.ts'
import {calculateFindingBalance, type FindingRepayment} from '../finding/balance.ts'
import {findingPath} from '../finding/finding.ts'
import {isFindingInFollowUp} from '../finding/follow-up/follow-up.ts'
import {acceptsReceipts} from '../finding/receipt/receipt.ts'
import type {FindingReceiptTable, FindingTable} from '../finding/tables.ts'

/** The form lists all findings of this finding's agency. With `round`, it returns to that follow-up round. */
export const agencyReplyPath = (findingId: string, round: string | null = null): string =>
  withQuery(`${findingPath(findingId)}/progress-letter`, {round})

type ReplyFinding = FindingTable & FindingRepayment

/** Once a completion has been both reported and verified, there is no more progress to report. */
const takesProgress = (finding: ReplyFinding): boolean =>
  isFindingInFollowUp(finding) && !(finding.verifiedOn && finding.doneReportedOn)

const owesMoney = (finding: ReplyFinding): boolean =>
  acceptsReceipts(finding) && Boolean(calculateFindingBalance(finding).outstanding)

export const takesReply = (finding: ReplyFinding): boolean => takesProgress(finding) || owesMoney(finding)

const {stance, reasons, action, owner, actionDueOn} = optionalLetterRowFields

const responseFields = {
  stance: field.custom({...stance.widget, neededWhen: 'agencyReply.needed.stance'}, stance.schema),
  reasons,
  action,
  owner,
  actionDueOn,
}
const percent = field.integer(0, 100, {label: 'auditee.progressForm.percent', optional: true})
const words = field.prose(8000, {label: 'auditee.progressForm.words', optional: true, rows: 3})
const receiptFields = {
  returned: field.money({}, {label: 'receipt.field.amount', optional: true}),
  receiptOn: field.actDay({label: 'receipt.field.receivedOn', help: 'agencyReply.help.receiptOn', optional: true}),
  reference: field.text(120, {label: 'receipt.field.reference', optional: true, width: 'medium'}),
}
const rowFields = {...responseFields, percent, words, ...receiptFields}

/** What the letter says about one finding. A field that the finding does not take is undefined. */
export type ReplyRow = Partial<Input<typeof rowFields>> & {key: string}

const pickRowFields = (finding: ReplyFinding) => ({
  ...(finding.state === 'issued' && responseFields),
  ...(takesProgress(finding) && {percent}),
  words,
  ...(owesMoney(finding) && receiptFields),
})

export const buildReplyRowFields = (findings: readonly (ReplyFinding & {position: number})[] = []) =>
  field.rows({
    keys: pluckIds(findings),
    fieldsOf(key) {
      const finding = findings.find(({id}) => id === key)
      const fields = (finding ? pickRowFields(finding) : rowFields) as typeof rowFields
      return repeatFieldsPerRecord(fields, [{id: key, number: finding?.position ?? 0}]).rows.fieldsOf(key)
    },
  })

export const isRowBlank = ({key: _, ...values}: ReplyRow): boolean =>
  Object.values(values).every((value) => value === null)

export const toResponseRow = ({key, stance, reasons, action, owner, actionDueOn}: ReplyRow) =>
  stance
    ? [
        {
          key,
          stance,
          reasons: reasons ?? null,
          action: action ?? null,
          owner: owner ?? null,
          actionDueOn: actionDueOn ?? null,
        },
      ]
    : []

/** Checks that a row is complete. An undefined value has failed its own validation, or is not asked for. */
export function validateReplyRow(row: ReplyRow): Problem[] {
  const {key, stance, percent, words, returned, receiptOn, reference} = row
  const requireIf = (isMissing: unknown, name: string, message = 'form.required') =>
    isMissing ? [buildFieldError(rowField(name, key), message)] : []
  const needsStance = [row.reasons, row.action, row.owner, row.actionDueOn, percent].some(
    (value) => (value ?? null) !== null,
  )

  return [
    ...requireIf(stance === null && needsStance, 'stance', 'auditPaper.problem.answerFirst'),
    ...validateLetterRows(toResponseRow(row)),

    ...requireIf(words === null && typeof percent === 'number', 'words'),
    ...requireIf(returned === null && (receiptOn || reference), 'returned'),
  ]
}

/** Finds the stored receipt that a row repeats: one with the same amount and the same number. */
export const findRepeatedReceipt = ({returned, reference}: ReplyRow, receipts: readonly FindingReceiptTable[]) =>
  receipts.find((each) => each.amount === returned && reference && each.reference === reference)

/** Finds a stored receipt that a row may repeat: one with the same amount, where no numbers tell the two apart. */
export const findSimilarReceipt = ({returned, reference}: ReplyRow, receipts: readonly FindingReceiptTable[]) =>
  receipts.findLast((each) => each.amount === returned && !(reference && each.reference))
