// Actions on the register of external assessors, and the form fields for an assessor and for selecting one for an
// assessment.
import type {ReasonOnlyInput, Tx} from '#core'
import {conflict, invalidField} from '#lib'
import {requireOwnAuditUnit} from '#modules/audit'
import {field, type Input, type VersionedInput} from '#web'
import {optionalText} from '#web/fields'
import {assessors} from './assessor.store.ts'
import {assessorQualifications, assessorRoles, assessorSubject, parseSameNameOfficialIds} from './assessor.ts'
import {selectionsOfAssessor} from './selection.store.ts'

export const assessorFields = {
  name: field.text(255, {help: true}),
  office: field.text(255, {help: true}),
  post: field.text(255, {optional: true}),
  qualifications: field.checkboxes(assessorQualifications, 'assessor.qualifications', {optional: true}),
  experience: field.textarea(4000, {optional: true}),
  declaredOn: field.actDay({help: true, optional: true}),
  workedUntil: field.date({help: true, optional: true}),
  kin: field.textarea(2000, {help: true, optional: true, rows: 3}),
  assessedByUsOn: field.date({help: true, optional: true}),
}
export type AssessorInput = VersionedInput<typeof assessorFields>

export const assessorSelectionFields = {
  assessorId: field.reference({kind: 'radios'}),
  role: field.radios(assessorRoles, 'assessor.role'),
  reason: field.textarea(4000, {label: 'assessor.field.selectionReason'}),
  // Parsed as optional: the action requires an account name unless the assessment is made on paper.
  accountName: field.withSchema(field.text(40, {help: 'assessor.help.account', autocomplete: 'off'}), optionalText(40)),
  fromDay: field.date(),
  toDay: field.date({help: true}),
  declaredOn: field.actDay({help: 'assessor.help.declaredForAssessment', optional: true}),
}
export type AssessorSelectionInput = Input<typeof assessorSelectionFields>

/**
 * Converts the form input to the columns of an assessor.
 * @throws Refusal invalid at a field with a future date
 */
function toAssessorColumns(tx: Tx, {version: _, qualifications, ...input}: AssessorInput) {
  for (const field of ['declaredOn', 'workedUntil', 'assessedByUsOn'] as const)
    if ((input[field] ?? '') > tx.today) throw invalidField(field, 'assessor.problem.notYet')
  return {...input, qualifications: JSON.stringify(qualifications)}
}

/**
 * Adds an assessor to the register.
 * @returns the assessor's id
 */
export async function registerAssessor(tx: Tx, input: AssessorInput): Promise<string> {
  const {id: unitId} = await requireOwnAuditUnit(tx.db, tx.ability, 'edit', assessorSubject)
  return assessors.add(tx, 'edit', {...toAssessorColumns(tx, input), unitId, namesakes: '[]'}, 'registered')
}

export async function changeAssessor(tx: Tx, id: string, input: AssessorInput): Promise<void> {
  const row = await assessors.lockForUpdate(tx, id, 'edit', input.version)
  await assessors.change(tx, row, toAssessorColumns(tx, input))
}

/**
 * Records whether an official with the same name is the assessor. If so, the official's period of service counts in the
 * independence check.
 */
export async function recordWhetherOfficialIsAssessor(
  tx: Tx,
  id: string,
  officialId: string,
  {isHe, reason, version}: {isHe: 'yes' | 'no'; reason: string; version: number},
): Promise<void> {
  const row = await assessors.lockForUpdate(tx, id, 'edit', version)
  const others = parseSameNameOfficialIds(row).filter((each) => each !== officialId)
  const changes =
    isHe === 'yes'
      ? {officialId, namesakes: JSON.stringify(others)}
      : {
          officialId: row.officialId === officialId ? null : row.officialId,
          namesakes: JSON.stringify([...others, officialId]),
        }
  await assessors.change(tx, row, changes, 'namesake-settled', {after: {isHe}, reason})
}

/**
 * Removes an assessor who was registered by mistake.
 * @throws Refusal conflict: the assessor has been selected for an assessment
 */
export const assessorWithdrawal = assessors.withdrawal({
  action: 'edit',
  async apply(tx, row, {reason}: ReasonOnlyInput) {
    if ((await selectionsOfAssessor(tx.db, row.id)).length > 0) throw conflict('assessor.problem.hasPart')
    await assessors.remove(tx, row, 'removed', {reason})
  },
})
