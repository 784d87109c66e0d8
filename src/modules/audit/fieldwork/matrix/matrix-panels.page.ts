// The parts of the risk and control matrix that are shown on the pages of a finding and of the report.
import {can, type Translate, translator} from '#core'
import type {Lang} from '#thai'
import type {PanelLoader} from '#web'
import {findInspectableFinding} from '../../follow-up/finding/finding.store.ts'
import {engagementById} from '../engagement/engagement.store.ts'
import {hasReachedState, isEngagementClosedOrCancelled} from '../engagement/engagement.ts'
import type {EngagementWithRelatedRecords} from '../engagement/read-engagement.ts'
import {controlStatusForReport, countDistinctMatrixRisks, formatMatrixSummary} from './matrix.paper.ts'
import {loadEngagementMatrix} from './matrix.store.ts'
import {listControlGaps, matrixPath} from './matrix.ts'
import {
  findingLink,
  getControlTestNote,
  listControlGapNotes,
  listMatrixRowFindings,
  matrixRiskBadge,
  matrixRowLink,
} from './matrix-text.ts'

/**
 * Builds the panel that lists the matrix rows linked to a finding. The agency lacks the 'inspect' permission, so it
 * gets no panel.
 */
export const loadFindingMatrixPanels: PanelLoader = async ({db}, {ability}, {subject, id}, lang) => {
  const finding = subject === 'Finding' ? await findInspectableFinding(db, ability, id) : undefined
  const matrix = finding?.engagementId ? await loadEngagementMatrix(db, finding.engagementId) : []
  const engagement = matrix[0] && (await engagementById(db, matrix[0].engagementId))
  if (!finding || !engagement || !can(ability, 'read', 'Engagement', engagement)) return []
  const own = matrix.filter(({findingIds}) => findingIds.includes(id))
  const open =
    !isEngagementClosedOrCancelled(engagement) &&
    !hasReachedState(engagement, 'final-report') &&
    finding.state !== 'withdrawn'
  const links = open && own.length < matrix.length && can(ability, 'work', 'Engagement', engagement)
  const model = {
    rows: own.map((row) => ({...matrixRowLink(row, translator(lang)), control: row.control})),
    link: links ? `${matrixPath(engagement.id)}/findings?findingId=${id}` : null,
  }
  return [{view: 'audit/matrix/_finding', model}]
}

/**
 * Builds the view model of the gaps in internal control, as the audit report states them. Returns null if the
 * engagement has no risk and control matrix.
 */
export const buildControlGapsView = (
  {engagement, matrix, findings}: EngagementWithRelatedRecords,
  t: Translate,
  lang: Lang,
) =>
  matrix.length === 0
    ? null
    : {
        href: matrixPath(engagement.id),
        summary: formatMatrixSummary(matrix),
        counts: lang === 'en' ? describeCounts(matrix, t) : null,
        rows: listControlGaps(matrix).map((row) => ({
          ...matrixRowLink(row, t),
          standing: {label: t(`matrix.standing.${controlStatusForReport(row)}`), tone: 'attention'},
          level: matrixRiskBadge(row, t).label,
          control: row.control,
          note: getControlTestNote(row),
          caveats: listControlGapNotes(row, findings, t),
          findings: listMatrixRowFindings(row, findings).map((each) => findingLink(each, t)),
        })),
      }

/**
 * The report summarises the numbers of risks and controls in a Thai sentence. This lists the same numbers with
 * translated labels, for users of the English interface.
 */
function describeCounts(matrix: EngagementWithRelatedRecords['matrix'], t: Translate): string {
  const byResult = Map.groupBy(matrix, controlStatusForReport)
  const counts = (['no-control', 'effective', 'in-part', 'failed', 'not-tested', 'unrecorded'] as const).flatMap(
    (result) => {
      const rows = byResult.get(result)
      return rows ? `${t(`matrix.standing.${result}`)}: ${rows.length}` : []
    },
  )
  return [t('matrix.risksAssessed', {number: countDistinctMatrixRisks(matrix)}), ...counts].join(' · ')
}
