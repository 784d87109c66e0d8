import {can, type Translate} from '#core'
import {type PageViewerContext, pageHead} from '#web'
import {agencyReplyPath, takesReply} from '../agency-reply/agency-reply.ts'
import {findingsBoardCrumb} from '../finding/finding-forms.ts'
import {type RoundLetter, type RoundProgress, type RoundRow, readLetterFindingIds} from './round.store.ts'
import {
  type FollowUpRoundTable,
  followUpLetterPath,
  followUpRoundPath,
  followUpRoundsPath,
  formatFollowUpRoundName,
  roundSendingPath,
} from './round.ts'
import {buildReplyBadge, buildRoundReportPath, findRoundStep, needsReminder} from './round-step.ts'

export const roundListCrumbs = (t: Translate) => [
  findingsBoardCrumb(t),
  {label: t('followUpRound.many'), href: followUpRoundsPath},
]

export const roundCrumbs = (round: FollowUpRoundTable, t: Translate) => [
  ...roundListCrumbs(t),
  {label: formatFollowUpRoundName(round, t), href: followUpRoundPath(round.id)},
]

export type RoundPageData = {
  round: RoundProgress
  /** The findings that the reader may not handle because of an impairment. */
  barredIds: ReadonlySet<string>
  /** The sent letters whose archived copy has been destroyed. */
  destroyedIds: ReadonlySet<string>
}

export const listLettersOpenTo = (letters: readonly RoundLetter[], barredIds: ReadonlySet<string>) =>
  letters.filter(({findings}) => !findings.some(({id}) => barredIds.has(id)))

function buildRowView(row: RoundRow, {round, barredIds, destroyedIds}: RoundPageData, edits: boolean, t: Translate) {
  const {first, reminders, awaited} = row
  const letters = [first, ...reminders]
  const handled = edits ? listLettersOpenTo(letters, barredIds) : []
  const unsent = handled.find(({sentOn}) => !sentOn)
  const finding = [...awaited, ...first.findings].find((each) => takesReply(each) && !barredIds.has(each.id))
  const reply = edits && first.sentOn && finding && agencyReplyPath(finding.id, round.id)
  const isAwaited = awaited.length > 0
  return {
    agency: first.agencyName,
    findings: t('followUpRound.findingCount', {count: readLetterFindingIds(first).length || first.findings.length}),
    letters: letters.map((letter) => {
      const path = destroyedIds.has(letter.id) ? null : followUpLetterPath(letter)
      return {
        label: t(`followUpRound.letter.${letter.remindsId ? 'reminder' : 'first'}${letter.sentOn ? '' : 'Draft'}`, {
          letter: letter.letter ?? '',
        }),
        href: path && `${path}/print`,
        sentOn: letter.sentOn,
        correct: path && letter.sentOn && handled.includes(letter) ? `${path}/correction` : null,
      }
    }),
    dueOn: row.dueOn,
    isOverdue: row.isOverdue,
    badge: buildReplyBadge(row, t),
    actions: [
      ...(reply ? [{label: t(`followUpRound.action.${isAwaited ? 'reply' : 'replies'}`), href: reply}] : []),
      ...(unsent ? [{label: t('followUpRound.action.sendOne'), href: roundSendingPath(round.id, unsent.id)}] : []),
      ...(unsent?.printedTable
        ? [{label: t('followUpRound.action.discardLetter'), href: `${followUpLetterPath(unsent)}/discard`}]
        : []),
    ],
  }
}

export function followUpRoundPage(data: RoundPageData, {ability, today, t}: PageViewerContext) {
  const {round, barredIds} = data
  const {rows, unsent, endedBy} = round
  const path = followUpRoundPath(round.id)
  const edits = can(ability, 'edit', 'FollowUpRound', round)
  const step = findRoundStep(round)
  const isOpen = edits && !endedBy
  const isSent = rows.some(({reply}) => reply)
  const awaitedCount = rows.filter(({awaited}) => awaited.length > 0).length
  const link = (isOffered: unknown, label: string, href: string, icon: string) =>
    isOffered ? [{label: t(`followUpRound.${label}`), href, icon}] : []
  const links = {
    send: link(
      isOpen && listLettersOpenTo(unsent, barredIds).length > 0,
      'form.send.title',
      roundSendingPath(round.id),
      'check',
    ),
    remind: link(isOpen && awaitedCount > 0, 'form.remind.title', `${path}/reminders`, 'mail'),
    report: link(isSent, 'action.report', buildRoundReportPath(round, today), 'printer'),
    edit: link(isOpen, 'form.edit.title', `${path}/edit`, 'pencil'),
    discard: link(isOpen && !isSent, 'form.discard.title', `${path}/discard`, 'trash'),
  }
  const byStep = {...links, wait: [], empty: links.discard, ended: links.report}
  const [main = null] = byStep[step]
  const values = {
    unsent: unsent.length,
    awaited: awaitedCount,
    late: rows.filter(needsReminder).length,
    day: endedBy?.signedOn ?? '',
  }
  return {
    ...pageHead(formatFollowUpRoundName(round, t), ...roundListCrumbs(t)),
    step,
    badge: {tone: endedBy ? 'good' : 'info', label: t(`followUpRound.state.${endedBy ? 'ended' : 'open'}`)},
    lead: t(`followUpRound.next.${step}`, values),
    barred: isOpen && barredIds.size > 0 ? t('followUpRound.problem.barred') : null,
    main,
    printAll: isOpen && unsent.length > 0 ? `${path}/print` : null,
    menu: Object.values(links)
      .flat()
      .filter((each) => each !== main),
    rows: rows.map((row) => buildRowView(row, data, edits, t)),
    hasActions: edits,
  }
}
