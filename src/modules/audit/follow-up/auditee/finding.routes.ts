import {can, type Deps, type Translate} from '#core'
import {conflict, forbidden, orNotFound, pluckIds} from '#lib'
import {findSuccessorUnit} from '#modules/personnel'
import {buildUploadSuccessMessage, listFileViewsByRecord} from '#services/files'
import {formatDay} from '#thai'
import {type Ctx, field, formGroup, getPageViewerContext, idParam, type Routes, show} from '#web'
import {omitSharedComment} from '../../fieldwork/report/order.ts'
import {findingVersionNumber, responseFilesSubject} from '../finding/answer/answer.ts'
import {listFindingEditions} from '../finding/edition/edition.store.ts'
import {
  type FollowUpFindingRow,
  findPermittedFinding,
  listFindingFollowUps,
  listFindingResponses,
} from '../finding/follow-up/follow-up.store.ts'
import {
  isCorrectiveActionUnderWay,
  isFindingInFollowUp,
  progressReportFilesSubject,
} from '../finding/follow-up/follow-up.ts'
import {listFindingReceipts} from '../finding/receipt/receipt.store.ts'
import {agencyFindingPage} from './finding.page.ts'
import {findVisibleAuditNotice, hasAgencyHeadAccount, listAgencyEngagementFindings} from './notice.store.ts'
import {agencyAuditsPath, agencyFindingPath, auditeeNoticePath, needsAgencyResponse} from './notice.ts'
import {
  confirmCorrectiveActionComplete,
  confirmResponse,
  rejectReportedCompletion,
  removeResponseFile,
  reportFindingProgress,
  requestFindingExtension,
  returnResponse,
  saveFindingResponse,
} from './response.actions.ts'
import {filesField, responseFields, validateFindingResponse} from './response.fields.ts'
import {clearUnusedResponseDefaults, findCurrentResponses, findingResponseDefaults} from './response.ts'

const findingRoute = agencyFindingPath(':id')

const canConfirm = (ctx: Ctx, finding: FollowUpFindingRow) =>
  can(ctx.state.caller.ability, 'confirm', 'Finding', finding)

function requireUnderWay(finding: FollowUpFindingRow): void {
  if (!isCorrectiveActionUnderWay(finding))
    throw conflict(isFindingInFollowUp(finding) ? 'auditee.problem.answerFirst' : 'auditee.problem.findingOver')
}

const lead = ({dueOn}: FollowUpFindingRow, _: Translate, ctx: Ctx) => ({
  due: dueOn ? formatDay(dueOn, ctx.state.lang, 'long') : '',
})

const maxQuotedLength = 300

/**
 * Builds the callout that identifies the finding and links to its full text. The forms need it because the Today page
 * links to them directly.
 */
function findingCallout({id, title}: FollowUpFindingRow, quoted: string | null, t: Translate) {
  const text = quoted && quoted.length > maxQuotedLength ? `${quoted.slice(0, maxQuotedLength)}…` : quoted
  return {tone: 'info', title, text, items: [{text: t('auditee.finding.readWhole'), href: agencyFindingPath(id)}]}
}

/** The agency's side of an issued finding: responding, confirming the response, and reporting progress. */
export function agencyFindingRoutes(router: Routes, deps: Deps): void {
  const responsesTo = async ({id}: FollowUpFindingRow) => findCurrentResponses(await listFindingResponses(deps.db, id))
  async function loadForHead(ctx: Ctx) {
    const finding = await loadFinding(ctx, deps)
    if (!canConfirm(ctx, finding)) throw forbidden()
    return finding
  }
  const form = formGroup<FollowUpFindingRow>(router, deps, {
    messages: 'auditee',
    keyOf: (name) => `auditee.${name}Form`,
    load: (ctx) => loadFinding(ctx, deps),
    above: ({id, title}, t) => [
      {label: t('auditee.title'), href: agencyAuditsPath},
      {label: title, href: agencyFindingPath(id)},
    ],
  })
  router.get(findingRoute, (ctx) => showFinding(ctx, deps))

  form('response', {
    path: `${findingRoute}/response`,
    requireOpen(finding) {
      if (!isFindingInFollowUp(finding)) throw conflict('auditee.problem.findingOver')
    },
    fields: responseFields,
    widgets: (finding, _, ctx) => (canConfirm(ctx, finding) ? {} : {confirm: null}),
    async values(finding) {
      const {waiting, confirmed} = await responsesTo(finding)
      // A further response is prefilled with the text of the previous response.
      return waiting ?? confirmed ?? findingResponseDefaults(finding, deps.clock.today())
    },
    suggest: () => ({confirm: true}),
    version: async (finding) => (await responsesTo(finding)).waiting?.version ?? 0,
    lead,
    // The form is rejected if the finding was amended after the form was opened. When it is shown again, it carries the
    // finding's current version number, so that the next submission succeeds.
    page: (finding, t) => ({
      hidden: [{name: 'edition', value: String(findingVersionNumber(finding))}],
      callout: findingCallout(finding, finding.conditionFound, t),
    }),
    check: validateFindingResponse,
    async run(tx, finding, {files, ...input}, {version}) {
      const attached = await saveFindingResponse(
        tx,
        finding.id,
        {...clearUnusedResponseDefaults(input, finding), version},
        files,
      )
      return buildUploadSuccessMessage(
        input.confirm ? 'auditee.said.answeredAndConfirmed' : 'auditee.said.answered',
        attached,
      )
    },
    flash: (message) => message,
  })
  form('fileRemoval', {
    postTo: `${findingRoute}/response/files/:file/removal`,
    run: (tx, {id}, _, {param}) => removeResponseFile(tx, id, param('file')),
    flash: 'finding.said.fileRemoved',
  })
  form('confirmation', {
    postTo: `${findingRoute}/confirmation`,
    run: (tx, {id}, _, {version}) => confirmResponse(tx, id, {version}),
    flash: 'auditee.said.confirmed',
  })
  form('return', {
    path: `${findingRoute}/return`,
    load: loadForHead,
    fields: {words: field.textarea(2000, {label: 'auditee.returnForm.words'})},
    async version(finding) {
      const {waiting} = await responsesTo(finding)
      if (!waiting) throw conflict('auditee.problem.nothingToConfirm')
      return waiting.version
    },
    lead,
    run: (tx, {id}, input, {version}) => returnResponse(tx, id, {...input, version}),
    flash: 'auditee.said.returned',
  })
  form('completion', {
    postTo: `${findingRoute}/completion`,
    run: (tx, {id}, _, {version}) => confirmCorrectiveActionComplete(tx, id, {version}),
    flash: 'auditee.said.completionConfirmed',
  })
  form('completionReturn', {
    path: `${findingRoute}/completion/return`,
    load: loadForHead,
    requireOpen({doneAwaitsHeadOn}) {
      if (doneAwaitsHeadOn === null) throw conflict('auditee.problem.noCompletion')
    },
    fields: {words: field.textarea(2000, {label: 'auditee.completionReturnForm.words'})},
    version: (finding) => finding.version,
    lead,
    run: (tx, {id}, input, {version}) => rejectReportedCompletion(tx, id, {...input, version}),
    flash: 'auditee.said.returned',
  })
  form('progress', {
    path: `${findingRoute}/progress`,
    requireOpen: requireUnderWay,
    fields: {
      percent: field.integer(0, 100, {label: 'auditee.progressForm.percent', help: 'auditee.progressForm.percentHelp'}),
      words: field.prose(8000, {label: 'auditee.progressForm.words'}),
      files: filesField('auditee.progressForm.files'),
    },
    values: ({percent}) => ({percent}),
    page: (finding, t) => ({callout: findingCallout(finding, finding.recommendation, t)}),
    lead,
    run: (tx, {id}, {files, ...input}) => reportFindingProgress(tx, id, input, files),
    flash: (attached) => buildUploadSuccessMessage('auditee.said.progress', attached),
  })
  form('extension', {
    path: `${findingRoute}/extension`,
    requireOpen: requireUnderWay,
    fields: {
      newDueOn: field.plannedDay({label: 'auditee.extensionForm.newDueOn'}),
      words: field.textarea(4000, {label: 'auditee.extensionForm.words'}),
    },
    lead,
    run: (tx, {id}, input) => requestFindingExtension(tx, id, input),
    flash: 'auditee.said.extensionAsked',
  })
}

async function loadFinding(ctx: Ctx, deps: Deps): Promise<FollowUpFindingRow> {
  return orNotFound(await findPermittedFinding(deps.db, ctx.state.caller.ability, 'answer', idParam(ctx)))
}

async function showFinding(ctx: Ctx, deps: Deps): Promise<void> {
  const {db} = deps
  const finding = await loadFinding(ctx, deps)
  const reader = getPageViewerContext(ctx, deps)
  const followUps = await omitSharedComment(db, finding, await listFindingFollowUps(db, finding.id))
  const responses = await listFindingResponses(db, finding.id)
  const filesOf = (subject: string, rows: {id: string}[]) =>
    listFileViewsByRecord(deps, subject, pluckIds(rows), reader.t)
  const notice =
    finding.engagementId && (await findVisibleAuditNotice(db, reader.ability, finding.engagementId, finding.agencyId))
  const data = {
    notice: notice ? auditeeNoticePath(notice.id) : null,
    finding,
    responses,
    followUps,
    receipts: await listFindingReceipts(db, finding.id),

    editions:
      finding.edition === null
        ? []
        : (await listFindingEditions(db, finding.id)).filter(({state}) => state === 'issued'),
    files: new Map([
      ...(await filesOf(progressReportFilesSubject, followUps)),
      ...(await filesOf(responseFilesSubject, responses)),
    ]),
    successor: finding.agencyClosedOn === null ? null : await findSuccessorUnit(db, finding.agencyId),
    unanswered: (await listAgencyEngagementFindings(db, reader.ability, finding.engagementId ?? '')).filter(
      needsAgencyResponse,
    ),
    headed: finding.doneAwaitsHeadOn === null || (await hasAgencyHeadAccount(db, finding.agencyId, reader.today)),
  }
  show(ctx, deps, 'audit/auditee/finding', agencyFindingPage(data, reader))
}
