// What the grid of a round's results holds: a row for each procedure, and in it a cell for each audited agency.

import type {Reader} from '#core'
import {type Message, pluckIds} from '#lib'
import {groupCommonFindings} from '../../../follow-up/finding/finding.ts'
import {isAgencyAudited} from '../../agency/engagement-agency.ts'
import {parseAgencyResults} from '../../paper/agency-results.ts'
import type {EngagementWithDetails} from '../../programme/programme-loaders.ts'
import {loadTestResults} from '../../report/test-results.store.ts'
import {procedureTitle} from '../results.routes.ts'
import {calculateCombinedVersion} from '../stage-form.ts'

const gridCellKey = (procedureId: string, agencyId: string): string => `${procedureId}_${agencyId}`

/**
 * Loads the rows. A row writes to one working paper of its procedure. If exactly one finding cites that paper, the row
 * also keeps that finding's agencies in step with its failed cells.
 */
export async function loadResultsGrid(
  db: Reader,
  {engagement, file}: Pick<EngagementWithDetails, 'engagement' | 'file'>,
) {
  const agencies = file.agencies.filter(isAgencyAudited)
  const tests = (await loadTestResults(db, engagement.id)).filter(
    ({papers, notDoneReason}) => papers.length > 0 || !notDoneReason,
  )
  const rows = tests.map(({papers, findings, ...procedure}) => {
    const paper = papers.find(({agencyResults}) => agencyResults) ?? papers[0]
    const groups = groupCommonFindings(findings.filter(({state}) => state !== 'withdrawn'))
    const [members = []] = groups.length === 1 ? groups : []
    const results = paper ? parseAgencyResults(paper) : []
    const cells = agencies.map(({agencyId, agencyName}) => ({
      id: gridCellKey(procedure.id, agencyId),
      agencyId,
      agencyName,
      result: results.find((it) => it.agencyId === agencyId),
      finding: members.find((it) => it.agencyId === agencyId),
    }))
    return {...procedure, title: procedureTitle(procedure, file), paper, groups, source: members[0], cells}
  })
  const versions = tests.map(({papers, findings}) => [...papers, ...findings].map(({id, version}) => [id, version]))
  return {agencies, rows, version: calculateCombinedVersion(pluckIds(agencies), versions)}
}

export type ResultsGrid = Awaited<ReturnType<typeof loadResultsGrid>>
export type GridRow = ResultsGrid['rows'][number]

/** Lists the tests whose findings do not go to exactly the agencies at which they failed. */
export const listGridMismatches = ({rows}: ResultsGrid): Message[] =>
  rows.flatMap(({number, cells, groups}) => {
    const reported = groups.flat().map(({agencyId}) => agencyId)
    function describe(key: string, outcome: string, hasFinding: boolean) {
      const some = cells.filter((it) => it.result?.outcome === outcome && reported.includes(it.agencyId) === hasFinding)
      return some.length > 0
        ? [{key, values: {number, agencies: some.map(({agencyName}) => agencyName).join(', ')}}]
        : []
    }
    return [
      ...describe('resultsGrid.question.noFinding', 'failed', false),
      ...describe('resultsGrid.question.passed', 'passed', true),
    ]
  })
