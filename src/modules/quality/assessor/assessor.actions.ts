// The register of external assessors, with the fields of an assessor and of his part in an assessment.
import type {Reasoned, Tx} from '#core'
import {conflict, invalidField} from '#lib'
import {ownAuditUnit} from '#modules/audit'
import {field, type Input, type Versioned} from '#web'
import {optionalText} from '#web/fields'
import {assessors} from './assessor.store.ts'
import {assessorRoles, assessorSubject, namesakesOf, qualifications} from './assessor.ts'
import {selectionsOfAssessor} from './selection.store.ts'

export const assessorFields = {
  name: field.text(255, {help: true}),
  office: field.text(255, {help: true}),
  post: field.text(255, {optional: true}),
  qualifications: field.checkboxes(qualifications, 'assessor.qualifications', {optional: true}),
  experience: field.textarea(4000, {optional: true}),
  declaredOn: field.actDay({help: true, optional: true}),
  workedUntil: field.date({help: true, optional: true}),
  kin: field.textarea(2000, {help: true, optional: true, rows: 3}),
  assessedByUsOn: field.date({help: true, optional: true}),
}
export type AssessorInput = Versioned<typeof assessorFields>

export const selectionFields = {
  assessorId: field.reference({kind: 'radios'}),
  role: field.radios(assessorRoles, 'assessor.role'),
  reason: field.textarea(4000, {label: 'assessor.field.selectionReason'}),
  // The action requires it unless the assessment is made on paper.
  accountName: field.parsedBy(field.text(40, {help: 'assessor.help.account', autocomplete: 'off'}), optionalText(40)),
  fromDay: field.date(),
  toDay: field.date({help: true}),
  declaredOn: field.actDay({help: 'assessor.help.declaredForAssessment', optional: true}),
}
export type Selection = Input<typeof selectionFields>

/** What was typed, as it is stored. @throws Refusal invalid at each field with a day in the future */
function written(tx: Tx, {version: _, qualifications, ...input}: AssessorInput) {
  for (const field of ['declaredOn', 'workedUntil', 'assessedByUsOn'] as const)
    if ((input[field] ?? '') > tx.today) throw invalidField(field, 'assessor.problem.notYet')
  return {...input, qualifications: JSON.stringify(qualifications)}
}

/** @returns the assessor's id */
export async function registerAssessor(tx: Tx, input: AssessorInput): Promise<string> {
  const {id: unitId} = await ownAuditUnit(tx.db, tx.ability, 'edit', assessorSubject)
  return assessors.add(tx, 'edit', {...written(tx, input), unitId, namesakes: '[]'}, 'registered')
}

export async function changeAssessor(tx: Tx, id: string, input: AssessorInput): Promise<void> {
  const row = await assessors.lockForUpdate(tx, id, 'edit', input.version)
  await assessors.change(tx, row, written(tx, input))
}

/**
 * Records whether the official of the same name is the assessor. If he is, his time in office counts when his
 * independence is checked.
 */
export async function settleNamesake(
  tx: Tx,
  id: string,
  officialId: string,
  {isHe, reason, version}: {isHe: 'yes' | 'no'; reason: string; version: number},
): Promise<void> {
  const row = await assessors.lockForUpdate(tx, id, 'edit', version)
  const others = namesakesOf(row).filter((each) => each !== officialId)
  const changes =
    isHe === 'yes'
      ? {officialId, namesakes: JSON.stringify(others)}
      : {
          officialId: row.officialId === officialId ? null : row.officialId,
          namesakes: JSON.stringify([...others, officialId]),
        }
  await assessors.change(tx, row, changes, 'namesake-settled', {after: {isHe}, reason})
}

/** For somebody who was registered by mistake. @throws Refusal conflict: he has a part in an assessment */
export const assessorWithdrawal = assessors.withdrawal({
  action: 'edit',
  async apply(tx, row, {reason}: Reasoned) {
    if ((await selectionsOfAssessor(tx.db, row.id)).length > 0) throw conflict('assessor.problem.hasPart')
    await assessors.remove(tx, row, 'removed', {reason})
  },
})
