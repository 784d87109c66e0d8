import {can, type Translate} from '#core'
import {type RecordTimeline, toHistoryViewModel} from '#services/history'
import {formatDay} from '#thai'
import {type Crumb, confirmButton, fact, optionalFact, type PageViewerContext, type Panel, pageHead} from '#web'
import {engagementPath, engagementsPath, isEngagementClosedOrCancelled} from '../../fieldwork/engagement/engagement.ts'
import type {EngagementTable, FindingEditionTable} from '../../tables.ts'
import {formatFindingAmounts} from './balance.ts'
import {findingProgressBadge} from './board/board.page.ts'
import {buildFindingEditionList} from './edition/edition.page.ts'
import type {FindingRow} from './finding.store.ts'
import {
  acceptsDraftFindings,
  canBeCategorised,
  engagementFindingsPath,
  findingPath,
  listFindingTextParts,
  missingFindingParts,
} from './finding.ts'
import type {WorkingPaperCitation} from './finding-reference.store.ts'
import {followUpPanelTemplateName} from './follow-up/follow-up.page.ts'
import {isFindingInFollowUp} from './follow-up/follow-up.ts'
import {urgentReportNotice} from './urgent/urgent.page.ts'
import type {UrgentReportStatus} from './urgent/urgent.ts'

type Files = {id: string; name: string}[]

export type FindingPageData = {
  row: FindingRow
  engagement: EngagementTable | undefined
  urgent: UrgentReportStatus | null
  papers: WorkingPaperCitation[]
  files: Files
  /**
   * True if this finding has no files of its own, and `files` come from other findings that an outside body reported in
   * the same letter.
   */
  filesOfLetter: boolean
  editions: FindingEditionTable[]
  panels: Panel[]
  history: RecordTimeline
}

/** The breadcrumbs of a finding. Findings of other bodies belong to no engagement. */
function crumbsAbove({engagementId, engagementTitle}: FindingRow, t: Translate): Crumb[] {
  if (engagementId === null) return [{label: t('finding.many'), href: '/audit/findings'}]
  return [
    {label: t('finding.engagements'), href: engagementsPath},
    {label: engagementTitle ?? '', href: engagementPath(engagementId)},
    {label: t('finding.many'), href: engagementFindingsPath(engagementId)},
  ]
}

export const findingName = ({number, title, engagementId}: FindingRow, t: Translate): string =>
  engagementId === null ? title : t('finding.numbered', {number, title})

/** The breadcrumbs of a page below a finding. */
export const findingSubpageCrumbs = (row: FindingRow, t: Translate): Crumb[] => [
  ...crumbsAbove(row, t),
  {label: findingName(row, t), href: findingPath(row.id)},
]

/** The finding as the audit unit and the governor see it, before and after its issue. */
export function findingPage(read: FindingPageData, reader: PageViewerContext) {
  const {ability, lang, t} = reader
  const {row, engagement, urgent} = read
  const path = findingPath(row.id)
  const goesOn = engagement !== undefined && !isEngagementClosedOrCancelled(engagement)
  const drafts = can(ability, 'draft', 'Finding', row) && goesOn
  const edits = drafts && row.state === 'draft' && acceptsDraftFindings(engagement)
  const corrects = row.engagementId === null && isFindingInFollowUp(row) && can(ability, 'draft', 'Finding', row)
  const canReportUrgently = drafts && urgent !== null && urgent.reportedOn === null && row.state !== 'withdrawn'
  const day = (of: string | null) => (of === null ? null : formatDay(of, lang, 'long'))
  const missing = row.state === 'draft' ? missingFindingParts(row) : []
  const sections = read.panels.filter(({view}) => view.startsWith('audit/'))
  return {
    ...pageHead(findingName(row, t), ...crumbsAbove(row, t)),
    badge: findingProgressBadge(row, t),
    missing: missing.map((part) => t(`finding.field.${part}`)).join(', ') || null,
    urgent: urgent && urgentReportNotice(urgent, row, lang, t),
    parts: listFindingTextParts(row).map((part) => ({id: part, label: t(`finding.field.${part}`), text: row[part]})),
    facts: [...buildFactRows(read, day, t), ...buildCategoryFact(row, reader)],
    money: formatFindingAmounts(row, t).map(({label, amount, note}) =>
      fact(label, `${amount} ${t('form.moneyUnit')}`, {note}),
    ),
    papers: read.papers.map(({id, reference, title}) => ({
      href: `${engagementPath(row.engagementId ?? '')}/papers/${id}`,
      reference,
      title,
    })),
    files: read.files.map((file) => ({
      ...file,
      removal:
        edits && drafts
          ? confirmButton(
              {
                action: `${path}/files/${file.id}/removal`,
                label: t('finding.file.remove', {name: file.name}),
                what: t('finding.file.removeWhat'),
                danger: true,
              },
              t,
            )
          : null,
    })),
    filesOfLetter: read.filesOfLetter,
    attach: drafts && row.state !== 'closed' && row.state !== 'withdrawn' ? `${path}/files/new` : null,
    edit: edits ? `${path}/edit` : null,
    correct: corrects ? `${path}/correction` : null,
    withdraw: drafts && row.state === 'draft' && engagement.reportSubmittedOn === null ? `${path}/withdrawal` : null,
    editions: engagement ? buildFindingEditionList({finding: row, engagement, rows: read.editions}, reader) : null,
    report: canReportUrgently ? `${path}/urgent-report` : null,
    correctReport: drafts && row.seriousReportedOn !== null ? `${path}/urgent-report` : null,
    memo: urgent === null ? null : `${path}/urgent-report/print`,
    print: `${path}/print`,
    /**
     * The view model of the finding's follow-up panel. The page header uses it to show which follow-up decisions are
     * pending.
     */
    followUp: sections.find(({view}) => view === followUpPanelTemplateName)?.model ?? null,
    /** The audit module's own panels, such as the follow-up, which go in the main column. Other panels go beside it. */
    sections,
    panels: read.panels.filter((panel) => !sections.includes(panel)),
    ...toHistoryViewModel(read.history),
  }
}

/** The category links to its form for those who may change it. Other readers see it only if one was chosen. */
function buildCategoryFact(row: FindingRow, {ability, t}: PageViewerContext) {
  const label = t('finding.field.category')
  if (!canBeCategorised(row) || !can(ability, 'draft', 'Finding', row)) return optionalFact(label, row.category)
  const href = `${findingPath(row.id)}/category`
  return [{...fact(label, row.category ?? t('finding.category.title'), {href}), isPrompt: row.category === null}]
}

function buildFactRows({row}: FindingPageData, day: (of: string | null) => string | null, t: Translate) {
  return [
    fact(t('finding.field.severity'), row.severity),
    fact(t('audit.agency'), row.agencyName, {note: row.agencyClosedOn ? t('audit.problem.agencyClosed') : null}),
    ...(row.repeatOf ? [fact(t('finding.field.repeatOf'), row.repeatOf)] : []),
    fact(t('finding.field.owner'), row.owner),
    fact(t('finding.field.dueOn'), day(row.dueOn)),
    fact(t('finding.field.issuedOn'), day(row.issuedOn)),
    ...(row.edition === null ? [] : [fact(t('trail.field.edition'), String(row.edition))]),
    ...(row.sourceLetter ? [fact(t('finding.field.sourceLetter'), row.sourceLetter)] : []),
    ...(row.closedOn ? [fact(t('finding.field.closedOn'), day(row.closedOn))] : []),
  ]
}
