// The part of a form that records the audited agency's letter in response to all its findings.
import type {Deps, Reader, Tx} from '#core'
import {pluckIds} from '#lib'
import {commonPaperRecordFields, requiredScansField} from '#services/signatures'
import type {Day} from '#thai'
import {field, type Input, rowField} from '#web'
import {buildFieldError, optionalChoice} from '#web/fields'
import {agenciesById} from '../../agencies.ts'
import {
  letterRemedyFields,
  responseFields,
  validateFindingResponse,
  validateLetterResponse,
} from '../../follow-up/auditee/response.fields.ts'
import type {FindingTable} from '../../follow-up/finding/tables.ts'
import {recordResponseLetter} from '../../from-paper/letter.actions.ts'
import type {EngagementWithRelatedRecords} from '../engagement/read-engagement.ts'
import {withAddressees} from '../report/agency-letter.ts'
import {getRecordForFormRow, validateNoFutureDates} from './stage-form.ts'

const {stance, reasons, action, owner, actionDueOn} = responseFields
export const responseTextFields = {stance, reasons, action, owner, actionDueOn}
export const letterRowFields = {
  ...responseTextFields,
  ...letterRemedyFields,
  action: {...action, widget: {...action.widget, help: 'stage.help.action', neededWhen: 'stage.needed.action'}},
}
export const letterFields = {...commonPaperRecordFields, scans: requiredScansField}

type ResponseRow = Input<typeof responseTextFields> & {key: string}

/** Groups the findings that await a response by the agency that received them, because each sends its own letter. */
export async function listUnansweredByAgency(db: Reader, {engagement, findings}: EngagementWithRelatedRecords) {
  const unanswered = await withAddressees(
    db,
    engagement,
    findings.filter(({state}) => state === 'issued'),
  )
  const known = await agenciesById(db)
  return [...Map.groupBy(unanswered, ({addresseeId}) => addresseeId)].map(([agencyId, own]) => ({
    agencyId,
    agencyName: known.get(agencyId)?.name ?? '',
    findings: findings.filter(({id}) => pluckIds(own).includes(id)),
  }))
}

/** An agency that agrees, and states no action of its own, will follow the recommendation. */
const withAgreedAction = (row: ResponseRow): ResponseRow =>
  row.stance === 'agree' && row.action === null ? {...row, action: 'ดำเนินการตามข้อเสนอแนะ'} : row

export const validateResponseRows = (rows: ResponseRow[], validate = validateFindingResponse) =>
  rows.flatMap((row) => validate(row).map((problem) => ({...problem, field: rowField(problem.field, row.key)})))

export const validateLetterRows = (rows: ResponseRow[]) =>
  validateResponseRows(rows.map(withAgreedAction), validateLetterResponse)

export async function recordLetterForFindings(
  tx: Tx,
  deps: Deps,
  findings: readonly FindingTable[],
  {rows, ...letter}: Input<typeof letterFields> & {rows: ResponseRow[]},
): Promise<void> {
  for (const {key, ...response} of rows.map(withAgreedAction)) {
    const finding = getRecordForFormRow(findings, key)
    await recordResponseLetter(tx, deps, key, {...letter, ...response, version: finding.version})
  }
}

const forLetter = {optional: true, neededWhen: 'stage.needed.letter'} as const
const {doneOn, paperNumber, signer, scans} = commonPaperRecordFields

/** The letter's fields for a form that can also be saved without a letter. */
export const optionalLetterFields = {
  doneOn: field.date({...doneOn.widget, ...forLetter}),
  paperNumber,
  signer: field.choiceOrText(200, {...signer.widget, ...forLetter}),
  scans: field.asRemovableField(field.custom({...scans.widget, ...forLetter}, scans.schema)),
}
export const optionalLetterRowFields = {
  ...letterRowFields,
  stance: field.custom({...stance.widget, ...forLetter}, optionalChoice(['agree', 'in-part', 'disagree'] as const)),
}
type OptionalLetter = Input<typeof optionalLetterFields> & {
  responses: (Input<typeof optionalLetterRowFields> & {key: string})[]
}

const listAnsweredRows = (rows: OptionalLetter['responses']): ResponseRow[] =>
  rows.flatMap(({stance, ...row}) => (stance ? {...row, stance} : []))

/** Requires the whole letter if `isNeeded`, or if any part of it was entered. The signer alone may be a proposal. */
export function validateOptionalLetter(input: Partial<OptionalLetter>, isNeeded: boolean, today: Day) {
  const {doneOn, paperNumber, signer, scans, responses = []} = input
  const typed = [
    doneOn,
    paperNumber,
    scans?.length,
    ...responses.flatMap((it) => [it.stance, it.reasons, it.action, it.owner, it.actionDueOn]),
  ]
  if (!isNeeded && !typed.some(Boolean)) return []
  const stances = responses.map(({key, stance}) => [rowField('stance', key), stance] as const)
  return [
    ...[...Object.entries({doneOn, signer}), ...stances].flatMap(([name, value]) =>
      value === null ? buildFieldError(name, 'form.required') : [],
    ),
    ...(scans?.length ? [] : [buildFieldError('scans', 'paperRecord.problem.scan')]),
    ...validateNoFutureDates({doneOn}, today),
    ...validateLetterRows(listAnsweredRows(responses)),
  ]
}

export async function recordOptionalLetter(
  tx: Tx,
  deps: Deps,
  findings: readonly FindingTable[],
  {doneOn, paperNumber, signer, scans, responses}: OptionalLetter,
): Promise<void> {
  if (doneOn && signer && scans)
    await recordLetterForFindings(tx, deps, findings, {
      doneOn,
      paperNumber,
      signer,
      scans,
      rows: listAnsweredRows(responses),
    })
}
