// The parts of the risk and control matrix that are shown on the pages of a finding and of the report.
import {can, type Translate, translator} from '#core'
import type {Lang} from '#thai'
import type {PanelsFor} from '#web'
import {inspectedFinding} from '../../follow-up/finding/finding.store.ts'
import {engagementById} from '../engagement/engagement.store.ts'
import {hasReached, isOver} from '../engagement/engagement.ts'
import type {EngagementFile} from '../engagement/read-engagement.ts'
import {countRisks, reportedStanding, summaryOf} from './matrix.paper.ts'
import {matrixOf} from './matrix.store.ts'
import {gapsOf, matrixPath} from './matrix.ts'
import {caveatsOf, findingLink, findingsOn, levelBadge, noteOf, rowLink} from './matrix-text.ts'

/**
 * Builds the panel that lists the matrix rows linked to a finding. The agency lacks the 'inspect' permission, so it
 * gets no panel.
 */
export const matrixPanels: PanelsFor = async ({db}, {ability}, {subject, id}, lang) => {
  const finding = subject === 'Finding' ? await inspectedFinding(db, ability, id) : undefined
  const matrix = finding?.engagementId ? await matrixOf(db, finding.engagementId) : []
  const engagement = matrix[0] && (await engagementById(db, matrix[0].engagementId))
  if (!finding || !engagement || !can(ability, 'read', 'Engagement', engagement)) return []
  const own = matrix.filter(({findingIds}) => findingIds.includes(id))
  const open = !isOver(engagement) && !hasReached(engagement, 'final-report') && finding.state !== 'withdrawn'
  const links = open && own.length < matrix.length && can(ability, 'work', 'Engagement', engagement)
  const model = {
    rows: own.map((row) => ({...rowLink(row, translator(lang)), control: row.control})),
    link: links ? `${matrixPath(engagement.id)}/findings?findingId=${id}` : null,
  }
  return [{view: 'audit/matrix/_finding', model}]
}

/** Builds the view of the control gaps as the report states them. Returns null for an engagement without a matrix. */
export const gapsShown = ({engagement, matrix, findings}: EngagementFile, t: Translate, lang: Lang) =>
  matrix.length === 0
    ? null
    : {
        href: matrixPath(engagement.id),
        summary: summaryOf(matrix),
        counts: lang === 'en' ? describeCounts(matrix, t) : null,
        rows: gapsOf(matrix).map((row) => ({
          ...rowLink(row, t),
          standing: {label: t(`matrix.standing.${reportedStanding(row)}`), tone: 'attention'},
          level: levelBadge(row, t).label,
          control: row.control,
          note: noteOf(row),
          caveats: caveatsOf(row, findings, t),
          findings: findingsOn(row, findings).map((each) => findingLink(each, t)),
        })),
      }

/** Lists the figures of the report's Thai sentence on risks and controls, for a reader without Thai. */
function describeCounts(matrix: EngagementFile['matrix'], t: Translate): string {
  const byResult = Map.groupBy(matrix, reportedStanding)
  const counts = (['no-control', 'effective', 'in-part', 'failed', 'not-tested', 'unrecorded'] as const).flatMap(
    (result) => {
      const rows = byResult.get(result)
      return rows ? `${t(`matrix.standing.${result}`)}: ${rows.length}` : []
    },
  )
  return [t('matrix.risksAssessed', {number: countRisks(matrix)}), ...counts].join(' · ')
}
