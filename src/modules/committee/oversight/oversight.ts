// งานของ ก.ธ.จ.: the projects that a committee of good governance watches in a fiscal year, and its visits to them.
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

/** Neglect of the law and corruption must be reported (GT-03). */
export const findings = ['nothing', 'neglect', 'corruption'] as const

export const namesIn = (visitors: string): string[] => visitors.split('\n')

/** Members first, then other visitors, one on each line. */
export const visitorsOf = ({members, others}: {members: readonly string[]; others: string | null}): string =>
  [...new Set([...members, ...(others ?? '').split('\n').map((line) => line.trim())])].filter(Boolean).join('\n')
