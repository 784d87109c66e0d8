import {can, type Deps, type Translate} from '#core'
import {conflict, forbidden, idsOf, orNotFound} from '#lib'
import {successorOf} from '#modules/personnel'
import {attachedFlash, filesForMany} from '#services/files'
import {formatDay} from '#thai'
import {type Ctx, field, formGroup, idParam, type Routes, readerOf, show} from '#web'
import {answerFiles, editionOf} from '../finding/answer/answer.ts'
import {editionsOf} from '../finding/edition/edition.store.ts'
import {type FindingRow, findingFor, followUpsOf, responsesOf} from '../finding/follow-up/follow-up.store.ts'
import {agencyFiles, isFollowedUp, isUnderWay} from '../finding/follow-up/follow-up.ts'
import {agencyFindingPage} from './finding.page.ts'
import {findingsOfNotice, isHeaded} from './notice.store.ts'
import {agencyFindingPath, noticesPath, wantsResponse} from './notice.ts'
import {
  askExtension,
  confirmCompletion,
  confirmResponse,
  giveResponse,
  removeFromResponse,
  reportProgress,
  returnCompletion,
  returnResponse,
} from './response.actions.ts'
import {checkResponse, filesField, responseFields} from './response.fields.ts'
import {currentOf, suggestedRemedy, withoutSuggestion} from './response.ts'

const one = agencyFindingPath(':id')

const confirms = (ctx: Ctx, finding: FindingRow) => can(ctx.state.caller.ability, 'confirm', 'Finding', finding)

function requireUnderWay(finding: FindingRow): void {
  if (!isUnderWay(finding))
    throw conflict(isFollowedUp(finding) ? 'auditee.problem.answerFirst' : 'auditee.problem.findingOver')
}

const lead = ({dueOn}: FindingRow, _: Translate, ctx: Ctx) => ({
  due: dueOn ? formatDay(dueOn, ctx.state.lang, 'long') : '',
})

const maxQuotedLength = 300

/**
 * Builds the callout that identifies the finding and links to its full text. The forms need it because the Today page
 * links to them directly.
 */
function findingCallout({id, title}: FindingRow, quoted: string | null, t: Translate) {
  const text = quoted && quoted.length > maxQuotedLength ? `${quoted.slice(0, maxQuotedLength)}…` : quoted
  return {tone: 'info', title, text, items: [{text: t('auditee.finding.readWhole'), href: agencyFindingPath(id)}]}
}

/** The agency's side of an issued finding: responding, confirming the response, and reporting progress. */
export function agencyFindingRoutes(router: Routes, deps: Deps): void {
  const responsesTo = async ({id}: FindingRow) => currentOf(await responsesOf(deps.db, id))
  async function loadForHead(ctx: Ctx) {
    const finding = await findingOf(ctx, deps)
    if (!confirms(ctx, finding)) throw forbidden()
    return finding
  }
  const form = formGroup<FindingRow>(router, deps, {
    messages: 'auditee',
    keyOf: (name) => `auditee.${name}Form`,
    load: (ctx) => findingOf(ctx, deps),
    above: ({id, title}, t) => [
      {label: t('auditee.title'), href: noticesPath},
      {label: title, href: agencyFindingPath(id)},
    ],
  })
  router.get(one, (ctx) => showFinding(ctx, deps))
  form('response', {
    path: `${one}/response`,
    requireOpen(finding) {
      if (!isFollowedUp(finding)) throw conflict('auditee.problem.findingOver')
    },
    fields: responseFields,
    widgets: (finding, _, ctx) => (confirms(ctx, finding) ? {} : {confirm: null}),
    async values(finding) {
      const {waiting, confirmed} = await responsesTo(finding)
      // A further response is prefilled with the text of the previous response.
      return waiting ?? confirmed ?? suggestedRemedy(finding, deps.clock.today())
    },
    suggest: () => ({confirm: true}),
    version: async (finding) => (await responsesTo(finding)).waiting?.version ?? 0,
    lead,
    // A rejected form also gets the finding's current version, so that it can be resubmitted.
    page: (finding, t) => ({
      hidden: [{name: 'edition', value: String(editionOf(finding))}],
      callout: findingCallout(finding, finding.conditionFound, t),
    }),
    check: checkResponse,
    async run(tx, finding, {files, ...input}, {version}) {
      const attached = await giveResponse(tx, finding.id, {...withoutSuggestion(input, finding), version}, files)
      return attachedFlash(input.confirm ? 'auditee.said.answeredAndConfirmed' : 'auditee.said.answered', attached)
    },
    flash: (message) => message,
  })
  form('fileRemoval', {
    postTo: `${one}/response/files/:file/removal`,
    run: (tx, {id}, _, {param}) => removeFromResponse(tx, id, param('file')),
    flash: 'finding.said.fileRemoved',
  })
  form('confirmation', {
    postTo: `${one}/confirmation`,
    run: (tx, {id}, _, {version}) => confirmResponse(tx, id, {version}),
    flash: 'auditee.said.confirmed',
  })
  form('return', {
    path: `${one}/return`,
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
    postTo: `${one}/completion`,
    run: (tx, {id}, _, {version}) => confirmCompletion(tx, id, {version}),
    flash: 'auditee.said.completionConfirmed',
  })
  form('completionReturn', {
    path: `${one}/completion/return`,
    load: loadForHead,
    requireOpen({doneAwaitsHeadOn}) {
      if (doneAwaitsHeadOn === null) throw conflict('auditee.problem.noCompletion')
    },
    fields: {words: field.textarea(2000, {label: 'auditee.completionReturnForm.words'})},
    version: (finding) => finding.version,
    lead,
    run: (tx, {id}, input, {version}) => returnCompletion(tx, id, {...input, version}),
    flash: 'auditee.said.returned',
  })
  form('progress', {
    path: `${one}/progress`,
    requireOpen: requireUnderWay,
    fields: {
      percent: field.integer(0, 100, {label: 'auditee.progressForm.percent', help: 'auditee.progressForm.percentHelp'}),
      words: field.prose(8000, {label: 'auditee.progressForm.words'}),
      files: filesField('auditee.progressForm.files'),
    },
    values: ({percent}) => ({percent}),
    page: (finding, t) => ({callout: findingCallout(finding, finding.recommendation, t)}),
    lead,
    run: (tx, {id}, {files, ...input}) => reportProgress(tx, id, input, files),
    flash: (attached) => attachedFlash('auditee.said.progress', attached),
  })
  form('extension', {
    path: `${one}/extension`,
    requireOpen: requireUnderWay,
    fields: {
      newDueOn: field.plannedDay({label: 'auditee.extensionForm.newDueOn'}),
      words: field.textarea(4000, {label: 'auditee.extensionForm.words'}),
    },
    lead,
    run: (tx, {id}, input) => askExtension(tx, id, input),
    flash: 'auditee.said.extensionAsked',
  })
}

async function findingOf(ctx: Ctx, deps: Deps): Promise<FindingRow> {
  return orNotFound(await findingFor(deps.db, ctx.state.caller.ability, 'answer', idParam(ctx)))
}

async function showFinding(ctx: Ctx, deps: Deps): Promise<void> {
  const {db} = deps
  const finding = await findingOf(ctx, deps)
  const reader = readerOf(ctx, deps)
  const followUps = await followUpsOf(db, finding.id)
  const responses = await responsesOf(db, finding.id)
  const filesOf = (subject: string, rows: {id: string}[]) => filesForMany(deps, subject, idsOf(rows), reader.t)
  const data = {
    finding,
    responses,
    followUps,
    editions:
      finding.edition === null ? [] : (await editionsOf(db, finding.id)).filter(({state}) => state === 'issued'),
    files: new Map([...(await filesOf(agencyFiles, followUps)), ...(await filesOf(answerFiles, responses))]),
    successor: finding.agencyClosedOn === null ? null : await successorOf(db, finding.agencyId),
    unanswered: (await findingsOfNotice(db, reader.ability, finding.engagementId ?? '')).filter(wantsResponse),
    headed: finding.doneAwaitsHeadOn === null || (await isHeaded(db, finding.agencyId, reader.today)),
  }
  show(ctx, deps, 'audit/auditee/finding', agencyFindingPage(data, reader))
}
