import {type Action, type Caller, can, type Deps, type Module, type Translate, translator} from '#core'
import type {Message} from '#lib'
import {type FileView, listFileViewsByRecord} from '#services/files'
import {formatDay} from '#thai'
import {fact, type PageViewerContext, type Panel} from '#web'
import {takesReply} from '../../agency-reply/agency-reply.ts'
import {buildResponseView} from '../answer/answer.page.ts'
import {canReplyToResponse, isResponseConfirmed, responseFilesSubject} from '../answer/answer.ts'
import {isClosedWithOutstandingDebt} from '../balance.ts'
import {describeFindingDeadline, findingProgressBadge} from '../board/board.page.ts'
import {findingPath} from '../finding.ts'
import {buildReceiptsCard} from '../receipt/receipt.page.ts'
import {listFindingReceipts} from '../receipt/receipt.store.ts'
import type {FindingResponseTable, FollowUpTable} from '../tables.ts'
import {
  type FollowUpFindingRow,
  findPermittedFinding,
  listFindingFollowUps,
  listFindingResponses,
} from './follow-up.store.ts'
import {
  awaitingResponseMessage,
  awaitsVerification,
  followUpWithdrawalPermissions,
  isFindingInFollowUp,
  isGovernorOrderEntry,
  isStepShownToAuditors,
  progressReportFilesSubject,
  verificationFilesSubject,
} from './follow-up.ts'

export const followUpPanelTemplateName = 'audit/follow-up/_panel'

/** How many of the latest follow-up steps are shown above the fold of the earlier ones. */
const unfoldedSteps = 2

type FollowUpPageData = {
  finding: FollowUpFindingRow
  responses: FindingResponseTable[]
  steps: FollowUpTable[]
  files: ReadonlyMap<string, FileView[]>
}

/** The agency's answer, the history of the follow-up, and what this reader can do next. */
function followUpPanel(
  {finding, responses, steps, files}: FollowUpPageData,
  {ability, lang, today, t}: PageViewerContext,
) {
  const path = findingPath(finding.id)
  const open = isFindingInFollowUp(finding)
  const linkTo = (action: Action<'Finding'>, end: string, holds: boolean) =>
    holds && can(ability, action, 'Finding', finding) ? `${path}/${end}` : null
  function withdrawalLink({id, kind}: FollowUpTable) {
    const action = followUpWithdrawalPermissions[kind]
    return action ? linkTo(action, `follow-ups/${id}/mistake`, open || action === 'follow-up') : null
  }
  const waiting = awaitingResponseMessage(finding, today)
  const due = describeFindingDeadline(finding, today, t)
  const day = (of: string | null) => (of === null ? null : formatDay(of, lang, 'long'))
  const confirmed = responses.filter(isResponseConfirmed)
  const response = confirmed.at(-1)
  const fromAgency = [...confirmed, ...steps.filter(({kind}) => kind === 'progress')]
  const goesOn = open && finding.engagementState !== 'cancelled'
  const replies =
    response && linkTo('follow-up', 'reply', goesOn && canReplyToResponse(response, finding.reportSubmittedOn))
  const extensionRequest =
    finding.extensionAskedOn === null ? undefined : steps.findLast(({kind}) => kind === 'extension-asked')
  const stepViews = steps
    .filter(isStepShownToAuditors)
    .reverse()
    .map((row) => ({
      what: t(`followUp.kind.${row.kind}`),
      who: isGovernorOrderEntry(row) ? t('report.one') : row.recordedByName,
      onDay: row.onDay,
      words: row.words,
      percent: row.percent === null ? null : t('followUp.percentDone', {percent: row.percent}),
      newDueOn: row.newDueOn,
      files: files.get(row.id) ?? [],
      mistake: withdrawalLink(row),
    }))
  return {
    badge: findingProgressBadge(finding, t),
    awaitsVerification: awaitsVerification(finding),
    facts: [
      fact(t('followUp.column.dueOn'), day(finding.dueOn), {note: due.words}),
      fact(t('followUp.column.respondedOn'), day(finding.respondedOn)),
      fact(t('followUp.column.lastFollowedUpOn'), day(finding.lastFollowedUpOn)),
      fact(t('followUp.verifiedOn'), day(finding.verifiedOn)),
    ],
    percent:
      finding.percent === null
        ? null
        : {id: 'done', label: t('auditee.finding.progress'), percent: finding.percent, note: null},
    response: response ? buildResponseView(response, {finding, files}, t) : null,
    earlier: confirmed
      .slice(0, -1)
      .toReversed()
      .map((row) => buildResponseView(row, {finding, files}, t)),
    reply: replies
      ? {href: `${path}/reply`, label: t(response.reply === null ? 'finding.reply.title' : 'answer.changeReply')}
      : null,
    extensionAsked: extensionRequest?.newDueOn
      ? {
          text: t('followUp.extensionAsked', {day: formatDay(extensionRequest.newDueOn, lang, 'long')}),
          words: extensionRequest.words,
        }
      : null,
    steps: stepViews,
    latestSteps: stepViews.slice(0, unfoldedSteps),
    earlierSteps: stepViews.slice(unfoldedSteps),
    // The response is folded once the agency or an auditor has reported on the action that it promised.
    isResponseLatest: steps.every(isGovernorOrderEntry),
    ways: {
      followUp: linkTo('follow-up', 'follow-ups', open || isClosedWithOutstandingDebt(finding)),
      answerLetter: linkTo('follow-up', 'answer-letter', finding.state === 'issued'),
      progressLetter: linkTo('follow-up', 'progress-letter', takesReply(finding)),
      mistake: linkTo('issue', 'mistake', open && finding.engagementId === null),
      extension: linkTo('extend', 'extension', open && finding.extensionAskedOn !== null),
      verification: linkTo('verify', 'verification', open && waiting === null),
      closure: linkTo('close', 'closure', open && finding.verifiedOn !== null),
      reopening: linkTo('close', 'reopening', finding.state === 'closed' && finding.engagementState !== 'closed'),
    },
    wrongFiles: linkTo(
      'follow-up',
      'agency-files/removal',
      fromAgency.some(({id}) => files.get(id)?.length),
    ),
    notYet: describeClosureObstacle(open && finding.verifiedOn === null, waiting, t),
  }
}

function describeClosureObstacle(toVerify: boolean, waiting: Message | null, t: Translate): string | null {
  if (waiting) return t(waiting.key, waiting.values)
  return toVerify ? t('followUp.closedAfterVerification') : null
}

/**
 * Loads a finding's follow-up panel (view `audit/follow-up/_panel`). Returns null if the finding does not exist, is not
 * issued, or may not be inspected by the user.
 */
async function loadFollowUpPanel(
  deps: Deps,
  {ability}: Pick<Caller, 'ability'>,
  id: string,
  lang: PageViewerContext['lang'],
): Promise<Panel | null> {
  const {db, clock} = deps
  const finding = await findPermittedFinding(db, ability, 'inspect', id)
  if (!finding || finding.issuedOn === null) return null
  const t = translator(lang)
  const steps = await listFindingFollowUps(db, id)
  const ids = steps.map((row) => row.id)
  const responses = await listFindingResponses(db, id)
  const answered = responses.filter(isResponseConfirmed).map((row) => row.id)
  const files = new Map([
    ...(await listFileViewsByRecord(deps, responseFilesSubject, answered, t)),
    ...(await listFileViewsByRecord(deps, progressReportFilesSubject, ids, t)),
    ...(await listFileViewsByRecord(deps, verificationFilesSubject, ids, t)),
  ])
  const read = {finding, responses, steps, files}
  const reader = {ability, lang, today: clock.today(), t}
  const receipts = buildReceiptsCard(finding, await listFindingReceipts(db, id), reader)
  return {view: followUpPanelTemplateName, model: {...followUpPanel(read, reader), receipts}}
}

/**
 * Adds the follow-up panel to the page of an issued finding. The panel shows the agency's responses and the follow-up
 * steps.
 */
export const followUpPanels: NonNullable<Module['panels']> = async (deps, caller, {subject, id}, lang) => {
  const panel = subject === 'Finding' ? await loadFollowUpPanel(deps, caller, id, lang) : null
  return panel ? [panel] : []
}
