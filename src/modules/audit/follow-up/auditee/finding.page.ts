import {can} from '#core'
import type {Successor} from '#modules/personnel'
import type {ShownFile} from '#services/files'
import {daysBetween, formatDay} from '#thai'
import {confirmButton, fact, type PageReader} from '#web'
import {shownAnswer} from '../finding/answer/answer.page.ts'
import {amountsOf} from '../finding/balance.ts'
import {shownEdition} from '../finding/edition/edition.page.ts'
import {shownParts} from '../finding/finding.ts'
import type {FindingRow} from '../finding/follow-up/follow-up.store.ts'
import {isFollowedUp, isOrderStep, isUnderWay} from '../finding/follow-up/follow-up.ts'
import type {FindingEditionTable, FindingResponseTable, FollowUpKind, FollowUpTable} from '../finding/tables.ts'
import {hasDeadline, mergedText} from './notice.page.ts'
import {
  agencyFindingPath,
  agencyFindingState,
  agencyFindingTones,
  noticePath,
  noticesPath,
  percentWithin,
  responsesPath,
} from './notice.ts'
import {mayAnswerAnew} from './response.actions.ts'
import {currentOf} from './response.ts'

/** The data for showing a reported completion that the agency's head has yet to confirm, or has returned. */
type CompletionPageData = {finding: FindingRow; followUps: readonly FollowUpTable[]; headed: boolean}

/** The types of follow-up step that supersede an earlier returned completion. */
const settling = new Set<FollowUpKind>(['progress', 'done-returned', 'verified', 'not-verified', 'reopened'])

function completionOf({finding, followUps, headed}: CompletionPageData, {ability, t}: PageReader) {
  const waits = isFollowedUp(finding) && finding.doneAwaitsHeadOn !== null
  const confirms = waits && can(ability, 'confirm', 'Finding', finding)
  const path = `${agencyFindingPath(finding.id)}/completion`
  const last = followUps.findLast(({kind}) => settling.has(kind))
  return {
    confirmation: confirms
      ? confirmButton(
          {
            action: path,
            label: t('auditee.completion.confirm'),
            what: t('auditee.completion.confirmWhat'),
            version: finding.version,
          },
          t,
        )
      : null,
    giveBack: confirms ? `${path}/return` : null,
    awaitsHead: waits && !confirms ? t(headed ? 'auditee.completion.awaitsHead' : 'auditee.completion.noHead') : null,
    returned:
      last?.kind === 'done-returned' && isFollowedUp(finding)
        ? {title: t('auditee.completion.returnedBy', {name: last.recordedByName}), words: last.words}
        : null,
  }
}

export type AgencyFindingRead = {
  finding: FindingRow
  responses: FindingResponseTable[]
  followUps: FollowUpTable[]
  /** The finding's issued amendments and withdrawals, without drafts. */
  editions: FindingEditionTable[]
  files: ReadonlyMap<string, ShownFile[]>
  successor: Successor | null
  /** Whether the agency has a head who can confirm on its behalf. */
  headed: boolean
  /** The findings of the same audit that await the agency's response. */
  unanswered: {id: string}[]
}

/**
 * The types of follow-up step whose text the agency may read. For other types, the agency sees only that the step
 * happened.
 */
const kindsWithText = new Set<FollowUpKind>([
  'ordered',
  'progress',
  'done-returned',
  'extension-asked',
  'extension-granted',
  'extension-refused',
  'not-verified',
  'closed',
  'reopened',
])

/**
 * The types of follow-up step that the agency takes. These show the person's name, while auditors' steps show only the
 * audit unit.
 */
const own = new Set<FollowUpKind>(['progress', 'done-confirmed', 'done-returned', 'extension-asked'])

function stepOf(row: FollowUpTable, files: ReadonlyMap<string, ShownFile[]>, {t}: PageReader) {
  return {
    what: t(`followUp.kind.${row.kind}`),
    who: own.has(row.kind) ? row.recordedByName : t(isOrderStep(row) ? 'report.one' : 'auditee.auditUnit'),
    onDay: row.onDay,
    words: kindsWithText.has(row.kind) ? row.words : null,
    percent: row.percent === null ? null : t('followUp.percentDone', {percent: row.percent}),
    newDueOn: row.newDueOn,
    mistake: null,
    files: own.has(row.kind) ? (files.get(row.id) ?? []) : [],
  }
}

/** The page of an issued finding: what was found, the agency's response, and the progress. */
export function agencyFindingPage(read: AgencyFindingRead, reader: PageReader) {
  const {finding, responses, followUps, files, successor} = read
  const {ability, t} = reader
  const path = agencyFindingPath(finding.id)
  const {waiting, confirmed} = currentOf(responses)
  const open = isFollowedUp(finding)
  const mayAnswer = open && can(ability, 'answer', 'Finding', finding)
  const confirms =
    open && waiting !== null && waiting.returnedOn === null && can(ability, 'confirm', 'Finding', finding)
  const acts = mayAnswer && isUnderWay(finding) && finding.verifiedOn === null
  const state = agencyFindingState(finding, waiting)
  const percent = percentWithin(finding)
  const answers = mayAnswer && mayAnswerAnew(finding, confirmed !== null)
  const dueOn = finding.state === 'issued' || waiting ? (finding.responseDueOn ?? finding.dueOn) : finding.dueOn
  const daysLate = hasDeadline(state) && dueOn !== null ? daysBetween(dueOn, reader.today) : 0
  return {
    title: finding.title,
    crumbs: [
      {label: t('auditee.title'), href: noticesPath},
      ...(finding.engagementId === null
        ? []
        : [{label: finding.engagementTitle ?? '', href: noticePath(finding.engagementId)}]),
      {label: t('auditee.finding.one'), href: null},
    ],
    badge: {tone: agencyFindingTones[state], label: t(`auditee.finding.state.${state}`)},
    overdue: daysLate > 0 ? {tone: 'danger', label: t('auditee.daysLate', {days: daysLate})} : null,
    merged: mergedText(finding, successor, reader),
    facts: factsOf(finding, reader),
    changed: changedText(read, t),
    editions: read.editions.toReversed().map((row) => shownEdition(row, reader)),
    parts: shownParts.flatMap((part) => {
      const text = finding[part]
      return text === null ? [] : [{label: t(`finding.field.${part}`), words: text}]
    }),
    waiting: open && waiting ? shownAnswer(waiting, read, t) : null,
    removals: mayAnswer && waiting ? (files.get(waiting.id) ?? []).map((file) => removalButton(file, path, t)) : [],
    confirmed: confirmed && shownAnswer(confirmed, read, t),
    earlier: responses
      .filter((row) => row.confirmedOn !== null && row.id !== confirmed?.id)
      .map((row) => shownAnswer(row, read, t)),
    respond:
      read.unanswered.length > 1 && read.unanswered.some(({id}) => id === finding.id)
        ? responsesPath(finding.engagementId ?? '')
        : null,
    answer: answers
      ? {
          href: `${path}/response`,
          label: t(waiting ? 'auditee.response.change' : confirmed ? 'auditee.response.anew' : 'auditee.response.give'),
        }
      : null,
    confirmation: confirms ? confirmationButton(waiting, path, t) : null,
    giveBack: confirms ? `${path}/return` : null,
    awaitsHead:
      open && waiting !== null && waiting.returnedOn === null && !confirms ? t('auditee.response.awaitsHead') : null,
    completion: completionOf(read, reader),
    progress: acts ? `${path}/progress` : null,
    extension: acts && finding.extensionAskedOn === null ? `${path}/extension` : null,
    percent: percent === null ? null : {id: 'done', label: t('auditee.finding.progress'), percent, note: null},
    steps: followUps
      .toSorted((a, b) => a.onDay.localeCompare(b.onDay))
      .reverse()
      .map((row) => stepOf(row, files, reader)),
  }
}

/** Returns a warning for the agency if the finding was withdrawn, or was amended and needs a new response. */
function changedText({finding, editions}: AgencyFindingRead, t: PageReader['t']): string | null {
  const last = editions.at(-1)
  if (!last || (last.kind === 'amendment' && finding.state !== 'issued')) return null
  return t(`edition.told.${last.kind}`, {
    edition: last.edition,
    day: last.endedOn ?? '',
    due: finding.responseDueOn ?? '',
  })
}

const removalButton = ({id, name}: ShownFile, path: string, t: PageReader['t']) =>
  confirmButton(
    {
      action: `${path}/response/files/${id}/removal`,
      label: t('finding.file.remove', {name}),
      what: t('answer.removeWhat'),
      danger: true,
    },
    t,
  )

function factsOf(finding: FindingRow, {lang, t}: PageReader) {
  const day = (of: string | null) => of && formatDay(of, lang, 'long')
  return [
    fact(t('audit.agency'), finding.agencyName),
    fact(t('auditee.finding.from'), finding.engagementTitle ?? t(`followUp.source.${finding.source}`), {
      href: finding.engagementId === null ? null : noticePath(finding.engagementId),
      note: finding.sourceLetter,
    }),
    fact(t('auditee.finding.issuedOn'), day(finding.issuedOn)),
    ...(finding.state === 'issued' && finding.responseDueOn !== null
      ? [fact(t('auditee.notice.responseDueOn'), day(finding.responseDueOn))]
      : []),
    ...(finding.replyDueOn === null ? [] : [fact(t('finding.field.replyDueOn'), day(finding.replyDueOn))]),
    fact(t('auditee.finding.owner'), finding.owner),
    fact(t('auditee.finding.dueOn'), day(finding.dueOn), {
      note: finding.extensionAskedOn === null ? null : t('auditee.finding.extensionWaits'),
    }),
    ...amountsOf(finding, t).map(({part, amount, note}) =>
      fact(t(`auditee.finding.${part}`), t('audit.baht', {amount}), {note}),
    ),
  ]
}

const confirmationButton = ({version}: FindingResponseTable, path: string, t: PageReader['t']) =>
  confirmButton(
    {
      action: `${path}/confirmation`,
      label: t('auditee.response.confirm'),
      what: t('auditee.response.confirmWhat'),
      version,
    },
    t,
  )
