// Who assesses the people of a unit whose head holds no directing post, such as the leader of a group.
import {z} from 'zod'
import {requiredText, thaiDate} from '#web/fields'
import {appraisalsPath} from '../round/round.ts'

export const assessorsPath = `${appraisalsPath}/assessors`
export const unitAssessorSubject = 'UnitAssessor'

export const unitAssessorForm = z.object({
  unitId: requiredText(26),
  assessor: requiredText(300),
  fromDay: thaiDate(),
  reason: requiredText(2000),
})
export type UnitAssessorTyped = z.output<typeof unitAssessorForm>

export const assessorEnd = z.object({toDay: thaiDate(), reason: requiredText(2000)})
export type AssessorEnd = z.output<typeof assessorEnd>
