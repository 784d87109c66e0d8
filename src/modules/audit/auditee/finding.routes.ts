import {can, inWork, type Parts, type Work} from '#core'
import {conflict, forbidden, idPattern, type Message, notFound} from '#lib'
import {successorOf} from '#modules/personnel'
import {type Attached, filesForMany, saidOf, uploadsOf} from '#services/files'
import {actionRoute, type Ctx, callerOf, type Done, formRoute, type Given, type Routes, show, type Upload} from '#web'
import {readForm} from '#web/fields'
import {answerFiles} from '../finding/answer/answer.ts'
import {editionsOf} from '../finding/edition/edition.store.ts'
import {type FindingRow, findingFor, followUpsOf, responsesOf} from '../finding/follow-up/follow-up.store.ts'
import {agencyFiles, isFollowedUp, isUnderWay} from '../finding/follow-up/follow-up.ts'
import {readerOf} from '../reader.ts'
import {isHeaded} from './agency-head.store.ts'
import {confirmCompletion, returnCompletion} from './completion.actions.ts'
import {agencyFindingPage} from './finding.page.ts'
import {completionReturnForm, extensionForm, progressForm, responseForm, returnForm} from './finding-form.page.ts'
import {agencyFindingAddress} from './notice.ts'
import {askExtension, reportProgress} from './progress.actions.ts'
import {confirmResponse, giveResponse, removeFromResponse, returnResponse} from './response.actions.ts'
import {
  currentOf,
  extensionAsked,
  progressTold,
  responseConfirmed,
  responseGiven,
  responseReturned,
} from './response.ts'

const one = agencyFindingAddress(':id')

/** The agency's side of an issued finding: responding, confirming the response, and reporting progress. */
export function agencyFindingRoutes(router: Routes, parts: Parts): void {
  router.get(one, (ctx) => showFinding(ctx as Ctx, parts))
  formRoute(router, {
    path: `${one}/response`,
    show: (ctx, given) => showResponse(ctx, parts, given),
    submit: (ctx) => submitResponse(ctx, parts),
  })
  actionRoute(router, `${one}/response/files/:file/removal`, (ctx) =>
    change(ctx, parts, {key: 'finding.said.fileRemoved'}, (work, id) =>
      removeFromResponse(work, id, String(ctx.params.file)),
    ),
  )
  actionRoute(router, `${one}/confirmation`, (ctx) =>
    change(ctx, parts, {key: 'auditee.said.confirmed'}, (work, id) =>
      confirmResponse(work, id, readForm(responseConfirmed, ctx.state.body)),
    ),
  )
  formRoute(router, {
    path: `${one}/return`,
    show: (ctx, given) => showReturn(ctx, parts, given),
    submit: (ctx) =>
      change(ctx, parts, {key: 'auditee.said.returned'}, (work, id) =>
        returnResponse(work, id, readForm(responseReturned, ctx.state.body)),
      ),
  })
  actionRoute(router, `${one}/completion`, (ctx) =>
    change(ctx, parts, {key: 'auditee.said.completionConfirmed'}, (work, id) =>
      confirmCompletion(work, id, readForm(responseConfirmed, ctx.state.body)),
    ),
  )
  formRoute(router, {
    path: `${one}/completion/return`,
    show: (ctx, given) => showCompletionReturn(ctx, parts, given),
    submit: (ctx) =>
      change(ctx, parts, {key: 'auditee.said.returned'}, (work, id) =>
        returnCompletion(work, id, readForm(responseReturned, ctx.state.body)),
      ),
  })
  formRoute(router, {
    path: `${one}/progress`,
    show: async (ctx, given) => {
      const finding = await underWay(ctx, parts, given)
      show(ctx, parts, 'form', progressForm(finding, given, readerOf(ctx, parts)), given.status)
    },
    submit: (ctx) =>
      changeWithFiles(ctx, parts, 'auditee.said.progress', (work, id, files) =>
        reportProgress(work, id, readForm(progressTold, ctx.state.body), files),
      ),
  })
  formRoute(router, {
    path: `${one}/extension`,
    show: async (ctx, given) => {
      const finding = await underWay(ctx, parts, given)
      show(ctx, parts, 'form', extensionForm(finding, given, readerOf(ctx, parts)), given.status)
    },
    submit: (ctx) =>
      change(ctx, parts, {key: 'auditee.said.extensionAsked'}, (work, id) =>
        askExtension(work, id, readForm(extensionAsked, ctx.state.body)),
      ),
  })
}

async function findingOf(ctx: Ctx, parts: Parts): Promise<FindingRow> {
  const id = String(ctx.params.id)
  const row = idPattern.test(id) ? await findingFor(parts.db, ctx.state.caller.ability, 'answer', id) : undefined
  if (!row) throw notFound()
  return row
}

async function showFinding(ctx: Ctx, parts: Parts): Promise<void> {
  const {db} = parts
  const finding = await findingOf(ctx, parts)
  const reader = readerOf(ctx, parts)
  const followUps = await followUpsOf(db, finding.id)
  const responses = await responsesOf(db, finding.id)
  const filesOf = (subject: string, rows: {id: string}[]) =>
    filesForMany(
      parts,
      subject,
      rows.map(({id}) => id),
      reader.t,
    )
  const read = {
    finding,
    responses,
    followUps,
    editions:
      finding.edition === null ? [] : (await editionsOf(db, finding.id)).filter(({state}) => state === 'issued'),
    files: new Map([...(await filesOf(agencyFiles, followUps)), ...(await filesOf(answerFiles, responses))]),
    successor: finding.agencyClosedOn === null ? null : await successorOf(db, finding.agencyId),
    headed: finding.doneAwaitsHeadOn === null || (await isHeaded(db, finding.agencyId, reader.today)),
  }
  show(ctx, parts, 'audit/auditee/finding', agencyFindingPage(read, reader))
}

/**
 * The finding, for a form about its progress. Opens only while the agency works on it, but a refused form is always
 * shown again with what was typed.
 */
async function underWay(ctx: Ctx, parts: Parts, {values}: Given): Promise<FindingRow> {
  const finding = await findingOf(ctx, parts)
  if (values === null && !isUnderWay(finding))
    throw conflict(isFollowedUp(finding) ? 'auditee.problem.answerFirst' : 'auditee.problem.findingOver')
  return finding
}

async function showResponse(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const finding = await findingOf(ctx, parts)
  const reader = readerOf(ctx, parts)
  if (given.values === null && !isFollowedUp(finding)) throw conflict('auditee.problem.findingOver')
  const current = currentOf(await responsesOf(parts.db, finding.id))
  const confirms = can(reader.ability, 'confirm', 'Finding', finding)
  show(ctx, parts, 'form', responseForm(finding, {...current, confirms}, given, reader), given.status)
}

async function submitResponse(ctx: Ctx, parts: Parts): Promise<Done> {
  const {confirm} = ctx.state.body
  const key = confirm ? 'auditee.said.answeredAndConfirmed' : 'auditee.said.answered'
  return changeWithFiles(ctx, parts, key, (work, id, files) =>
    giveResponse(work, id, readForm(responseGiven, ctx.state.body), files),
  )
}

async function showReturn(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const finding = await findingOf(ctx, parts)
  const reader = readerOf(ctx, parts)
  if (!can(reader.ability, 'confirm', 'Finding', finding)) throw forbidden()
  const {waiting} = currentOf(await responsesOf(parts.db, finding.id))
  if (!waiting) throw conflict('auditee.problem.nothingToConfirm')
  show(ctx, parts, 'form', returnForm(finding, waiting, given, reader), given.status)
}

async function showCompletionReturn(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const finding = await findingOf(ctx, parts)
  const reader = readerOf(ctx, parts)
  if (!can(reader.ability, 'confirm', 'Finding', finding)) throw forbidden()
  if (given.values === null && finding.doneAwaitsHeadOn === null) throw conflict('auditee.problem.noCompletion')
  show(ctx, parts, 'form', completionReturnForm(finding, given, reader), given.status)
}

async function changeWithFiles(
  ctx: Ctx,
  parts: Parts,
  key: string,
  act: (work: Work, id: string, files: Upload[]) => Promise<Attached>,
): Promise<Done> {
  let attached: Attached = {kept: 0, repeated: []}
  const after = await change(ctx, parts, {key}, async (work, id) => {
    attached = await act(work, id, uploadsOf(ctx.state.uploads))
  })
  return {...after, said: saidOf(key, attached)}
}

async function change(
  ctx: Ctx,
  parts: Parts,
  said: Message,
  act: (work: Work, id: string) => Promise<unknown>,
): Promise<Done> {
  const {id} = await findingOf(ctx, parts)
  const location = await inWork(parts, callerOf(ctx), async (work) => {
    await act(work, id)
    return agencyFindingAddress(id)
  })
  return {location, said}
}
