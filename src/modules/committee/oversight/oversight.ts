// Project oversight (งานของ ก.ธ.จ.): the projects that a good governance committee oversees in a fiscal year, and its
// site visits.
import {committeePath} from '../committee/committee.ts'
import type {CommitteeTable} from '../tables.ts'

export const projectSubject = 'OversightProject'
export const visitSubject = 'OversightVisit'

export const oversightPlanPath = (committeeId: string): string => `${committeePath(committeeId)}/oversight`
export const oversightYearPath = (committeeId: string, year: number): string =>
  `${oversightPlanPath(committeeId)}?year=${year}`
export const oversightPath = '/oversight'
export const projectPath = (id: string): string => `${oversightPath}/${id}`

/** Whether the committee is a good governance committee, the only type that oversees projects (GT-01). */
export const isOversightCommittee = ({kind}: Pick<CommitteeTable, 'kind'>): boolean => kind === 'good-governance'

/** What a site visit can find. Neglect of the law and corruption must be reported (GT-03). */
export const visitFindingKinds = ['nothing', 'neglect', 'corruption'] as const

export const splitVisitorNames = (visitors: string): string[] => visitors.split('\n')

/** Joins the names of the visitors, one on each line, with members first. */
export const joinVisitorNames = ({members, others}: {members: readonly string[]; others: string | null}): string =>
  [...new Set([...members, ...(others ?? '').split('\n').map((line) => line.trim())])].filter(Boolean).join('\n')
