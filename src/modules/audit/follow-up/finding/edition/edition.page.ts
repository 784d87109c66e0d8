import {can, type Translate} from '#core'
import {decisionStateBadge} from '#services/approvals'
import {addDays} from '#thai'
import {type Crumb, callout, type FormViewContext, fact, type PageViewerContext, pageHead} from '#web'
import {isEngagementClosedOrCancelled} from '../../../fieldwork/engagement/engagement.ts'
import {
  findAvailableReviewMethod,
  listReviewMethodStatuses,
  type ReviewerEligibilityParams,
} from '../../../fieldwork/programme/review-method.ts'
import type {ApprovalRequestSummary} from '../../../paper-refs.ts'
import type {EngagementTable} from '../../../tables.ts'
import {findingPath} from '../finding.ts'
import type {FindingEditionTable, FindingTable} from '../tables.ts'
import {describeAmendmentChanges, formatFindingPart} from './edition.text.ts'
import {
  amendableFindingFields,
  findAmendmentBlocker,
  findingChangeNeedsGovernorApproval,
  findingEditionPath,
  isEditionInForce,
  isEditionPending,
  lacksLetterNumber,
  parseFindingEditionContent,
} from './edition.ts'

type Locale = Pick<PageViewerContext, 'lang' | 't'>

const tones = {proposed: 'attention', 'with-governor': 'attention', issued: 'info', dropped: 'neutral'} as const

export const formatFindingEditionName = ({kind, edition}: FindingEditionTable, t: Translate): string =>
  t(`edition.name.${kind}`, {edition})

const statusBadge = ({state}: FindingEditionTable, t: Translate) => ({
  tone: tones[state],
  label: t(`edition.state.${state}`),
})

/**
 * Builds the view of an amendment or withdrawal for both auditors and agency (`audit/finding/_edition`): the reason,
 * the changes and the previous version.
 */
export function buildFindingEditionView(row: FindingEditionTable, {lang, t}: Locale) {
  const {was} = parseFindingEditionContent(row)
  const parts = amendableFindingFields.flatMap((part) => {
    const text = formatFindingPart(was, part, lang)
    return text === null ? [] : [{label: t(`finding.field.${part}`), words: text}]
  })
  return {
    name: formatFindingEditionName(row, t),
    onDay: row.endedOn ?? row.proposedOn,
    letter: row.letter,
    reason: row.reason,
    changes: describeAmendmentChanges(row, lang),
    earlier: row.kind === 'amendment' ? {label: t('edition.earlier', {edition: row.edition - 1}), parts} : null,
  }
}

/**
 * Builds the list of amendments and withdrawals on the auditors' page of a finding, with the links for proposing
 * another.
 */
export function buildFindingEditionList(
  {finding, engagement, rows}: {finding: FindingTable; engagement: EngagementTable; rows: FindingEditionTable[]},
  {ability, t}: PageViewerContext,
) {
  const waiting = rows.find(isEditionPending)
  const why = findAmendmentBlocker(finding, engagement)
  const drafts = can(ability, 'draft', 'Finding', finding)
  const proposes = drafts && why === null && !waiting
  const path = `${findingPath(finding.id)}/editions`
  return {
    amend: proposes ? `${path}/amendment` : null,
    withdraw: proposes ? `${path}/withdrawal` : null,
    why: drafts && why?.key === 'edition.problem.reportOnItsWay' ? t(why.key) : null,
    waiting: waiting ? {text: t(`edition.waiting.${waiting.kind}`), href: findingEditionPath(waiting.id)} : null,
    items: rows.toReversed().map((row) => ({
      href: findingEditionPath(row.id),
      name: formatFindingEditionName(row, t),
      badge: statusBadge(row, t),
      onDay: row.endedOn ?? row.proposedOn,
      reason: row.reason,
    })),
  }
}

export type FindingEditionPageData = {
  edition: FindingEditionTable
  finding: FindingTable
  engagement: EngagementTable
  above: Crumb[]
  review: ReviewerEligibilityParams & {byHead: boolean}
  accountId: string | null
  papers: ApprovalRequestSummary[]
}

/** Builds the auditors' page of an amendment or withdrawal, with the form by which its reviewer issues it. */
export function findingEditionPage(
  read: FindingEditionPageData,
  {form, state}: FormViewContext,
  reader: PageViewerContext,
) {
  const {edition, finding, engagement, review: params} = read
  const {ability, t} = reader
  const path = findingEditionPath(edition.id)
  const drafts = can(ability, 'draft', 'Finding', finding) && !isEngagementClosedOrCancelled(engagement)
  const acts = drafts && edition.state === 'proposed'
  const governor = findingChangeNeedsGovernorApproval(engagement)
  const issues = acts && !governor && findAvailableReviewMethod(params, read.accountId) !== null
  const again = drafts && edition.state === 'dropped' && edition.kind === 'amendment'
  return {
    ...pageHead(formatFindingEditionName(edition, t), ...read.above),
    lead: read.above.at(-1)?.label ?? '',
    badge: statusBadge(edition, t),
    refused: state.refused && callout('attention', t(state.refused.key)),
    waits: edition.state === 'proposed' && !issues ? describeAwaitedReviewer(read, t) : null,
    dropped: edition.droppedWords,
    edition: buildFindingEditionView(edition, reader),
    facts: buildFactRows(edition, t),
    issue: issues
      ? {
          action: `${path}/issue`,
          follows: t(`edition.follows.${edition.kind}`, {days: edition.answerDays ?? 0}),
          form,
        }
      : null,
    propose: acts && governor && can(ability, 'propose', 'Engagement', engagement) ? `${path}/proposal` : null,
    drop: acts ? `${path}/drop` : null,
    again:
      again && findAmendmentBlocker(finding, engagement) === null
        ? `${findingPath(finding.id)}/editions/amendment?from=${edition.id}`
        : null,
    correctLetter: drafts && edition.letter && isEditionInForce(edition, finding) ? `${path}/letter` : null,
    numbering: drafts && lacksLetterNumber(edition, finding) ? `${path}/letter` : null,
    print: edition.state === 'issued' ? `${path}/print` : null,
    papers: read.papers.map((approvalRequest) => ({
      ...approvalRequest,
      badge: decisionStateBadge(approvalRequest.state, t),
    })),
  }
}

function describeAwaitedReviewer({engagement, edition, review: params}: FindingEditionPageData, t: Translate): string {
  if (findingChangeNeedsGovernorApproval(engagement)) return t('edition.waits.governor')
  if (params.byHead) return t('edition.waits.head')
  if (listReviewMethodStatuses(params).some(({way, open}) => way === 'colleague' && open))
    return t('edition.waits.colleague')
  return t('edition.waits.secondLook', {day: addDays(edition.proposedOn, params.secondLookDays)})
}

function buildFactRows(edition: FindingEditionTable, t: Translate) {
  const {state, way, endedByName, endedOn, answerDays} = edition
  const datedFact = (label: string, value: string, day: string | null) =>
    fact(t(`edition.fact.${label}`), value, {note: day && t('edition.fact.on', {day})})
  const ender = endedByName ?? t('decision.office.governor')
  return [
    datedFact('proposedBy', edition.recordedByName, edition.proposedOn),
    ...(answerDays === null ? [] : [datedFact('answerDays', t('edition.fact.days', {days: answerDays}), null)]),
    ...(endedOn === null ? [] : [datedFact(state === 'dropped' ? 'dropped' : String(way), ender, endedOn)]),
  ]
}
