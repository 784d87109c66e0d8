// The result of one test at each agency of a round, as its working paper holds it.

import {translator} from '#core'
import {type Json, readJson} from '#lib'
import {type EngagementAgency, isAgencyAudited, isAuditRound} from '../agency/engagement-agency.ts'
import {engagementPath} from '../engagement/engagement.ts'
import type {AgencyResult, WorkingPaperTable} from './tables.ts'

export const agencyOutcomes = ['passed', 'failed', 'not-applicable'] as const satisfies AgencyResult['outcome'][]

export const parseAgencyResults = ({agencyResults}: Pick<WorkingPaperTable, 'agencyResults'>): AgencyResult[] =>
  readJson(agencyResults ?? '[]')

/** Returns a working paper whose `result` begins with its results by agency, for showing and for signing. */
export function withAgencyResultsText<
  Paper extends {result?: string | null; agencyResults?: Json<AgencyResult[]> | null},
>(paper: Paper): Paper {
  const t = translator('th')
  const lines = parseAgencyResults({agencyResults: paper.agencyResults ?? null}).map(({agencyName, outcome, note}) =>
    [`- ${agencyName}: ${t(`agencyResult.outcome.${outcome}`)}`, note]
      .filter(Boolean)
      .join(note?.includes('\n') ? '\n' : ' '),
  )
  return lines.length === 0 ? paper : {...paper, result: [lines.join('\n'), paper.result].filter(Boolean).join('\n\n')}
}

/** Counts the results that a round still lacks: one for each audited agency and each procedure with a working paper. */
export function countMissingAgencyResults({
  agencies,
  procedures,
  papers,
}: {
  agencies: readonly EngagementAgency[]
  procedures: readonly {id: string}[]
  papers: readonly Pick<WorkingPaperTable, 'procedureId' | 'agencyResults'>[]
}): number {
  if (!isAuditRound(agencies)) return 0
  const missing = procedures.flatMap(({id}) => {
    const own = papers.filter(({procedureId}) => procedureId === id)
    const recorded = own.flatMap(parseAgencyResults).map(({agencyId}) => agencyId)
    return own.length > 0 ? agencies.filter((it) => isAgencyAudited(it) && !recorded.includes(it.agencyId)) : []
  })
  return missing.length
}

export const resultsGridPath = (engagementId: string): string => `${engagementPath(engagementId)}/grid`
