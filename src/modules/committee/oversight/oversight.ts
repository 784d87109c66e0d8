// งานของ ก.ธ.จ.: the projects that a committee of good governance watches in a fiscal year, and its visits to them.
import {z} from 'zod'
import type {Day} from '#thai'
import {
  choice,
  choices,
  optionalBaht,
  optionalText,
  problemAt,
  requiredText,
  thaiDate,
  wholeNumber,
  withCrossChecks,
} from '#web/fields'
import {committeePath} from '../committee/committee.ts'
import type {CommitteeTable} from '../tables.ts'

export const projectSubject = 'OversightProject'
export const visitSubject = 'OversightVisit'

export const planPath = (committeeId: string): string => `${committeePath(committeeId)}/oversight`
export const yearPath = (committeeId: string, year: number): string => `${planPath(committeeId)}?year=${year}`
export const oversightPath = '/oversight'
export const projectPath = (id: string): string => `${oversightPath}/${id}`

/** Only committees of this kind watch projects (GT-01). */
export const oversees = ({kind}: Pick<CommitteeTable, 'kind'>): boolean => kind === 'good-governance'

const version = z.coerce.number().int().catch(0)

export const projectForm = z.object({
  fiscalYear: wholeNumber(2500, 2700),
  name: requiredText(255),
  agency: requiredText(255),
  budgetSource: optionalText(255),
  budget: optionalBaht(),
  reason: optionalText(8000),
  version,
})
export type ProjectInput = z.output<typeof projectForm>

/** Neglect of the law and corruption must be reported (GT-03). */
export const findings = ['nothing', 'neglect', 'corruption'] as const

/** `members`: the names that can be ticked. */
export const visitForm = (members: readonly string[], today: Day) =>
  withCrossChecks(
    z.object({
      visitedOn: thaiDate(),
      members: choices(members),
      others: optionalText(4000),
      observations: requiredText(20_000),
      found: choice(findings),
      version,
    }),
    ({visitedOn, members: went, others}) => [
      ...(visitedOn && visitedOn > today ? [problemAt('visitedOn', 'oversight.problem.notYet')] : []),
      ...(went?.length === 0 && others === null ? [problemAt('others', 'oversight.problem.nobodyWent')] : []),
    ],
  )
export type VisitInput = z.output<ReturnType<typeof visitForm>>

export const namesIn = (visitors: string): string[] => visitors.split('\n')

/** Members first, then other visitors, one on each line. */
export const visitorsOf = ({members, others}: Pick<VisitInput, 'members' | 'others'>): string =>
  [...new Set([...members, ...(others ?? '').split('\n').map((line) => line.trim())])].filter(Boolean).join('\n')
