import {can} from '#core'
import type {SuccessorUnit} from '#modules/personnel'
import type {FileView} from '#services/files'
import {daysBetween, formatDay} from '#thai'
import {confirmButton, fact, type PageViewerContext} from '#web'
import {buildResponseView} from '../finding/answer/answer.page.ts'
import {formatFindingAmounts} from '../finding/balance.ts'
import {buildFindingEditionView} from '../finding/edition/edition.page.ts'
import {displayedFindingParts} from '../finding/finding.ts'
import {type FollowUpFindingRow, omitWithdrawnFollowUpSteps} from '../finding/follow-up/follow-up.store.ts'
import {isCorrectiveActionUnderWay, isFindingInFollowUp, isGovernorOrderEntry} from '../finding/follow-up/follow-up.ts'
import {agencyResponseDueOn, externalReplyDueOn} from '../finding/others/others.ts'
import {buildReceiptsCard} from '../finding/receipt/receipt.page.ts'
import type {
  FindingEditionTable,
  FindingReceiptTable,
  FindingResponseTable,
  FollowUpKind,
  FollowUpTable,
} from '../finding/tables.ts'
import {findingStateHasAgencyDeadline, formatAgencyMergerNote} from './notice.page.ts'
import {
  agencyAuditsPath,
  agencyFindingPath,
  agencyFindingState,
  agencyFindingTones,
  agencyProgressPercent,
  isAgencyStep,
  readStepTextAsAgency,
  responsesPath,
} from './notice.ts'
import {canSubmitFindingResponse} from './response.actions.ts'
import {findCurrentResponses} from './response.ts'

/**
 * The data for the page section about an unconfirmed completion. An agency's staff member has reported the corrective
 * action as complete, and the agency's head has either not decided yet or sent the report back.
 */
type CompletionPageData = {finding: FollowUpFindingRow; followUps: readonly FollowUpTable[]; headed: boolean}

/**
 * The agency's head can send back a report that corrective action is complete. A later follow-up entry of one of these
 * types makes that rejection out of date.
 */
const supersedingKinds = new Set<FollowUpKind>(['progress', 'done-returned', 'verified', 'not-verified', 'reopened'])

function buildCompletionView({finding, followUps, headed}: CompletionPageData, {ability, t}: PageViewerContext) {
  const waits = isFindingInFollowUp(finding) && finding.doneAwaitsHeadOn !== null
  const confirms = waits && can(ability, 'confirm', 'Finding', finding)
  const path = `${agencyFindingPath(finding.id)}/completion`
  const last = followUps.findLast(({kind}) => supersedingKinds.has(kind))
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
      last?.kind === 'done-returned' && isFindingInFollowUp(finding)
        ? {title: t('auditee.completion.returnedBy', {name: last.recordedByName}), words: last.words}
        : null,
  }
}

export type AgencyFindingPageData = {
  finding: FollowUpFindingRow
  responses: FindingResponseTable[]
  followUps: FollowUpTable[]
  receipts: FindingReceiptTable[]

  /** The finding's issued amendments and withdrawals, without drafts. */
  editions: FindingEditionTable[]
  files: ReadonlyMap<string, FileView[]>
  successor: SuccessorUnit | null
  /** Whether the agency has a head who can confirm on its behalf. */
  headed: boolean
  /** The page of the audit's notice, or null if the notice went to another agency. */
  notice: string | null
  /** The findings of the same audit that await the agency's response. */
  unanswered: {id: string}[]
}

function buildStepRow(row: FollowUpTable, files: ReadonlyMap<string, FileView[]>, {t}: PageViewerContext) {
  return {
    what: t(`followUp.kind.${row.kind}`),
    who: isAgencyStep(row) ? row.recordedByName : t(isGovernorOrderEntry(row) ? 'report.one' : 'auditee.auditUnit'),
    onDay: row.onDay,
    words: readStepTextAsAgency(row),
    percent: row.percent === null ? null : t('followUp.percentDone', {percent: row.percent}),
    newDueOn: row.newDueOn,
    mistake: null,
    files: isAgencyStep(row) ? (files.get(row.id) ?? []) : [],
  }
}

/** The page of an issued finding: what was found, the agency's response, and the progress. */
export function agencyFindingPage(read: AgencyFindingPageData, reader: PageViewerContext) {
  const {finding, responses, followUps, files, successor} = read
  const {ability, t} = reader
  const path = agencyFindingPath(finding.id)
  const {waiting, confirmed} = findCurrentResponses(responses)
  const open = isFindingInFollowUp(finding)
  const mayAnswer = open && can(ability, 'answer', 'Finding', finding)
  const confirms =
    open && waiting !== null && waiting.returnedOn === null && can(ability, 'confirm', 'Finding', finding)
  const acts = mayAnswer && isCorrectiveActionUnderWay(finding) && finding.verifiedOn === null
  const state = agencyFindingState(finding, waiting)
  const percent = agencyProgressPercent(finding)
  const answers = mayAnswer && canSubmitFindingResponse(finding, confirmed !== null)
  const dueOn = finding.state === 'issued' || waiting ? agencyResponseDueOn(finding) : finding.dueOn
  const daysLate = findingStateHasAgencyDeadline(state) && dueOn !== null ? daysBetween(dueOn, reader.today) : 0
  return {
    title: finding.title,
    crumbs: [
      {label: t('auditee.title'), href: agencyAuditsPath},
      ...(read.notice ? [{label: finding.engagementTitle ?? '', href: read.notice}] : []),
      {label: t('auditee.finding.one'), href: null},
    ],
    badge: {tone: agencyFindingTones[state], label: t(`auditee.finding.state.${state}`)},
    overdue: daysLate > 0 ? {tone: 'danger', label: t('auditee.daysLate', {days: daysLate})} : null,
    merged: formatAgencyMergerNote(finding, successor, reader),
    facts: buildFactRows(read, reader),
    changed: changedText(read, t),
    editions: read.editions.toReversed().map((row) => buildFindingEditionView(row, reader)),
    parts: displayedFindingParts.flatMap((part) => {
      const text = finding[part]
      return text === null ? [] : [{label: t(`finding.field.${part}`), words: text}]
    }),
    waiting: open && waiting ? buildResponseView(waiting, read, t) : null,
    removals: mayAnswer && waiting ? (files.get(waiting.id) ?? []).map((file) => removalButton(file, path, t)) : [],
    confirmed: confirmed && buildResponseView(confirmed, read, t),
    earlier: responses
      .filter((row) => row.confirmedOn !== null && row.id !== confirmed?.id)
      .map((row) => buildResponseView(row, read, t)),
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
    completion: buildCompletionView(read, reader),
    progress: acts ? `${path}/progress` : null,
    extension: acts && finding.extensionAskedOn === null ? `${path}/extension` : null,
    percent: percent === null ? null : {id: 'done', label: t('auditee.finding.progress'), percent, note: null},

    receipts: buildReceiptsCard(finding, read.receipts, reader),
    steps: omitReplacedReports(followUps)
      .toSorted((a, b) => a.onDay.localeCompare(b.onDay))
      .reverse()
      .map((row) => buildStepRow(row, files, reader)),
  }
}

/** Leaves out the withdrawn progress reports and their withdrawals, once a later report has replaced them. */
function omitReplacedReports(steps: FollowUpTable[]): FollowUpTable[] {
  const latest = steps.findLastIndex(({kind}) => kind === 'progress')
  const standing = omitWithdrawnFollowUpSteps(steps.slice(0, Math.max(latest, 0)))
  return steps.filter((step, at) => at >= latest || !step.kind.startsWith('progress') || standing.includes(step))
}

/** Returns a warning for the agency if the finding was withdrawn, or was amended and needs a new response. */
function changedText({finding, editions}: AgencyFindingPageData, t: PageViewerContext['t']): string | null {
  const last = editions.at(-1)
  if (!last || (last.kind === 'amendment' && finding.state !== 'issued')) return null
  return t(`edition.told.${last.kind}`, {
    edition: last.edition,
    day: last.endedOn ?? '',
    due: finding.responseDueOn ?? '',
  })
}

const removalButton = ({id, name}: FileView, path: string, t: PageViewerContext['t']) =>
  confirmButton(
    {
      action: `${path}/response/files/${id}/removal`,
      label: t('finding.file.remove', {name}),
      what: t('answer.removeWhat'),
      danger: true,
    },
    t,
  )

function buildFactRows({finding, notice}: AgencyFindingPageData, {lang, t}: PageViewerContext) {
  const day = (of: string | null) => of && formatDay(of, lang, 'long')
  return [
    fact(t('audit.agency'), finding.agencyName),
    fact(t('auditee.finding.from'), finding.engagementTitle ?? t(`followUp.source.${finding.source}`), {
      href: notice,
      note: finding.sourceLetter,
    }),
    fact(t('auditee.finding.issuedOn'), day(finding.issuedOn)),
    ...(finding.state === 'issued' && finding.responseDueOn !== null
      ? [fact(t('auditee.notice.responseDueOn'), day(finding.responseDueOn))]
      : []),
    ...(externalReplyDueOn(finding) === null ? [] : [fact(t('finding.field.replyDueOn'), day(finding.replyDueOn))]),
    fact(t('auditee.finding.owner'), finding.owner),
    fact(t('auditee.finding.dueOn'), day(finding.dueOn), {
      note: finding.extensionAskedOn === null ? null : t('auditee.finding.extensionWaits'),
    }),
    ...formatFindingAmounts(finding, t).map(({part, amount, note}) =>
      fact(t(`auditee.finding.${part}`), t('audit.baht', {amount}), {note}),
    ),
  ]
}

const confirmationButton = ({version}: FindingResponseTable, path: string, t: PageViewerContext['t']) =>
  confirmButton(
    {
      action: `${path}/confirmation`,
      label: t('auditee.response.confirm'),
      what: t('auditee.response.confirmWhat'),
      version,
    },
    t,
  )
