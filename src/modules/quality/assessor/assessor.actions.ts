// The register of external assessors.

import type {Reasoned, Tx} from '#core'
import {conflict, invalidField} from '#lib'
import {ownAuditUnit} from '#modules/audit'
import type {AssessorInput} from './assessor.fields.ts'
import {assessors} from './assessor.store.ts'
import {assessorSubject, namesakesOf} from './assessor.ts'
import {selectionsOfAssessor} from './selection.store.ts'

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
