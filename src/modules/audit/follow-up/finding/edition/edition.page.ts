import {can, type Translate} from '#core'
import {stateBadge} from '#services/approvals'
import {addDays} from '#thai'
import {type Crumb, callout, fact, type PageReader, pageHead, type ShownForm} from '#web'
import {isOver} from '../../../fieldwork/engagement/engagement.ts'
import {type ReviewParams, reviewMethodOf, reviewMethods} from '../../../fieldwork/programme/review-method.ts'
import type {ApprovalRef} from '../../../paper-refs.ts'
import type {EngagementTable} from '../../../tables.ts'
import {findingPath} from '../finding.ts'
import type {FindingEditionTable, FindingTable} from '../tables.ts'
import {describeChanges, describePart} from './edition.text.ts'
import {
  amendable,
  contentOf,
  editionPath,
  isInForce,
  isWaiting,
  lacksLetter,
  needsGovernor,
  whyNoEdition,
} from './edition.ts'

type Locale = Pick<PageReader, 'lang' | 't'>

const tones = {proposed: 'attention', 'with-governor': 'attention', issued: 'info', dropped: 'neutral'} as const

export const editionName = ({kind, edition}: FindingEditionTable, t: Translate): string =>
  t(`edition.name.${kind}`, {edition})

const badgeOf = ({state}: FindingEditionTable, t: Translate) => ({
  tone: tones[state],
  label: t(`edition.state.${state}`),
})

/**
 * Builds the view of an amendment or withdrawal for both auditors and agency (`audit/finding/_edition`): the reason,
 * the changes and the previous version.
 */
export function shownEdition(row: FindingEditionTable, {lang, t}: Locale) {
  const {was} = contentOf(row)
  const parts = amendable.flatMap((part) => {
    const text = describePart(was, part, lang)
    return text === null ? [] : [{label: t(`finding.field.${part}`), words: text}]
  })
  return {
    name: editionName(row, t),
    onDay: row.endedOn ?? row.proposedOn,
    letter: row.letter,
    reason: row.reason,
    changes: describeChanges(row, lang),
    earlier: row.kind === 'amendment' ? {label: t('edition.earlier', {edition: row.edition - 1}), parts} : null,
  }
}

/**
 * Builds the list of amendments and withdrawals on the auditors' page of a finding, with the links for proposing
 * another.
 */
export function editionsOfFinding(
  {finding, engagement, rows}: {finding: FindingTable; engagement: EngagementTable; rows: FindingEditionTable[]},
  {ability, t}: PageReader,
) {
  const waiting = rows.find(isWaiting)
  const why = whyNoEdition(finding, engagement)
  const drafts = can(ability, 'draft', 'Finding', finding)
  const proposes = drafts && why === null && !waiting
  const path = `${findingPath(finding.id)}/editions`
  return {
    amend: proposes ? `${path}/amendment` : null,
    withdraw: proposes ? `${path}/withdrawal` : null,
    why: drafts && why?.key === 'edition.problem.reportOnItsWay' ? t(why.key) : null,
    waiting: waiting ? {text: t(`edition.waiting.${waiting.kind}`), href: editionPath(waiting.id)} : null,
    items: rows.toReversed().map((row) => ({
      href: editionPath(row.id),
      name: editionName(row, t),
      badge: badgeOf(row, t),
      onDay: row.endedOn ?? row.proposedOn,
      reason: row.reason,
    })),
  }
}

export type EditionRead = {
  edition: FindingEditionTable
  finding: FindingTable
  engagement: EngagementTable
  above: Crumb[]
  review: ReviewParams & {byHead: boolean}
  accountId: string | null
  papers: ApprovalRef[]
}

/** Builds the auditors' page of an amendment or withdrawal, with the form by which its reviewer issues it. */
export function editionPage(read: EditionRead, {form, state}: ShownForm, reader: PageReader) {
  const {edition, finding, engagement, review: params} = read
  const {ability, t} = reader
  const path = editionPath(edition.id)
  const drafts = can(ability, 'draft', 'Finding', finding) && !isOver(engagement)
  const acts = drafts && edition.state === 'proposed'
  const governor = needsGovernor(engagement)
  const issues = acts && !governor && reviewMethodOf(params, read.accountId) !== null
  const again = drafts && edition.state === 'dropped' && edition.kind === 'amendment'
  return {
    ...pageHead(editionName(edition, t), ...read.above),
    lead: read.above.at(-1)?.label ?? '',
    badge: badgeOf(edition, t),
    refused: state.refused && callout('attention', t(state.refused.key)),
    waits: edition.state === 'proposed' && !issues ? waitsFor(read, t) : null,
    dropped: edition.droppedWords,
    edition: shownEdition(edition, reader),
    facts: factsOf(edition, t),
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
      again && whyNoEdition(finding, engagement) === null
        ? `${findingPath(finding.id)}/editions/amendment?from=${edition.id}`
        : null,
    correctLetter: drafts && edition.letter && isInForce(edition, finding) ? `${path}/letter` : null,
    numbering: drafts && lacksLetter(edition, finding) ? `${path}/letter` : null,
    print: edition.state === 'issued' ? `${path}/print` : null,
    papers: read.papers.map((approvalRequest) => ({...approvalRequest, badge: stateBadge(approvalRequest.state, t)})),
  }
}

function waitsFor({engagement, edition, review: params}: EditionRead, t: Translate): string {
  if (needsGovernor(engagement)) return t('edition.waits.governor')
  if (params.byHead) return t('edition.waits.head')
  if (reviewMethods(params).some(({way, open}) => way === 'colleague' && open)) return t('edition.waits.colleague')
  return t('edition.waits.secondLook', {day: addDays(edition.proposedOn, params.secondLookDays)})
}

function factsOf(edition: FindingEditionTable, t: Translate) {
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
