// External assessors, and their part in an assessment.
import {z} from 'zod'
import type {Day} from '#thai'
import {choice, choices, optionalText, optionalThaiDate, requiredText, thaiDate} from '#web/fields'
import {assessmentPath} from '../assessment/assessment.ts'
import type {AssessmentAssessorTable, AssessorTable} from './tables.ts'

export const assessorSubject = 'Assessor'
export const assessorsPath = '/audit/quality/assessors'
export const assessorPath = (id: string): string => `${assessorsPath}/${id}`
/** The page of an assessment that shows its assessors. */
export const teamPath = (assessmentId: string): string => `${assessmentPath(assessmentId)}/assessors`

/** Messages: `assessor.qualifications.<word>`. Each kind of assessment says which of them it needs. */
export const qualifications = ['internal-audit', 'assessment-training', 'cgia', 'cia'] as const
export type Qualification = (typeof qualifications)[number]

export const assessorRoles = ['member', 'lead'] as const

const version = z.coerce.number().int().catch(0)

export const assessorInput = z.object({
  name: requiredText(255),
  office: requiredText(255),
  post: optionalText(255),
  qualifications: choices(qualifications),
  experience: optionalText(4000),
  declaredOn: optionalThaiDate(),
  workedUntil: optionalThaiDate(),
  kin: optionalText(2000),
  assessedByUsOn: optionalThaiDate(),
  version,
})
export type AssessorInput = z.output<typeof assessorInput>

/** Whether an official in the register is the assessor, or only has the same name. */
export const namesakeAnswer = z.object({isHe: choice(['yes', 'no']), reason: requiredText(2000), version})

export const selection = z.object({
  assessorId: requiredText(26),
  role: choice(assessorRoles),
  reason: requiredText(4000),
  accountName: optionalText(40),
  fromDay: thaiDate(),
  toDay: thaiDate(),
})
export type Selection = z.output<typeof selection>

export const selectionEnd = z.object({reason: requiredText(4000), version})

/** For how many months, at most, an account may see an assessment. */
export const mostMonths = 12

export const qualificationsOf = ({qualifications: kept}: Pick<AssessorTable, 'qualifications'>): Qualification[] =>
  JSON.parse(kept) as Qualification[]

export const namesakesOf = ({namesakes}: Pick<AssessorTable, 'namesakes'>): string[] =>
  JSON.parse(namesakes) as string[]

export const linesOf = (text: string | null): string[] =>
  (text ?? '')
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '')

export type SelectionState = 'to-come' | 'on' | 'over' | 'ended'

/** `over`: the last day has passed; `ended`: his part was ended before that. */
export function stateOf(
  {fromDay, toDay, endedOn}: Pick<AssessmentAssessorTable, 'fromDay' | 'toDay' | 'endedOn'>,
  day: Day,
): SelectionState {
  if (endedOn !== null) return 'ended'
  if (toDay < day) return 'over'
  return fromDay > day ? 'to-come' : 'on'
}
