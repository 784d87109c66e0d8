import {can, type Deps, type Tx, transact} from '#core'
import {conflict, forbidden, idPattern, type Message, notFound} from '#lib'
import {successorOf} from '#modules/personnel'
import {type Attached, attachedFlash, filesForMany, uploadsOf} from '#services/files'
import {
  actionRoute,
  type Ctx,
  callerOf,
  type Done,
  type FormState,
  formRoute,
  type Routes,
  show,
  type Upload,
} from '#web'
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
import {agencyFindingPath} from './notice.ts'
import {askExtension, reportProgress} from './progress.actions.ts'
import {confirmResponse, giveResponse, removeFromResponse, returnResponse} from './response.actions.ts'
import {
  currentOf,
  extensionInput,
  progressInput,
  responseConfirmed,
  responseInput,
  responseReturned,
} from './response.ts'

const one = agencyFindingPath(':id')

/** The agency's side of an issued finding: responding, confirming the response, and reporting progress. */
export function agencyFindingRoutes(router: Routes, deps: Deps): void {
  router.get(one, (ctx) => showFinding(ctx as Ctx, deps))
  formRoute(router, {
    path: `${one}/response`,
    show: (ctx, formState) => showResponse(ctx, deps, formState),
    submit: (ctx) => submitResponse(ctx, deps),
  })
  actionRoute(router, `${one}/response/files/:file/removal`, (ctx) =>
    change(ctx, deps, {key: 'finding.said.fileRemoved'}, (tx, id) =>
      removeFromResponse(tx, id, String(ctx.params.file)),
    ),
  )
  actionRoute(router, `${one}/confirmation`, (ctx) =>
    change(ctx, deps, {key: 'auditee.said.confirmed'}, (tx, id) =>
      confirmResponse(tx, id, readForm(responseConfirmed, ctx.state.body)),
    ),
  )
  formRoute(router, {
    path: `${one}/return`,
    show: (ctx, formState) => showReturn(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, {key: 'auditee.said.returned'}, (tx, id) =>
        returnResponse(tx, id, readForm(responseReturned, ctx.state.body)),
      ),
  })
  actionRoute(router, `${one}/completion`, (ctx) =>
    change(ctx, deps, {key: 'auditee.said.completionConfirmed'}, (tx, id) =>
      confirmCompletion(tx, id, readForm(responseConfirmed, ctx.state.body)),
    ),
  )
  formRoute(router, {
    path: `${one}/completion/return`,
    show: (ctx, formState) => showCompletionReturn(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, {key: 'auditee.said.returned'}, (tx, id) =>
        returnCompletion(tx, id, readForm(responseReturned, ctx.state.body)),
      ),
  })
  formRoute(router, {
    path: `${one}/progress`,
    show: async (ctx, formState) => {
      const finding = await underWay(ctx, deps, formState)
      show(ctx, deps, 'form', progressForm(finding, formState, readerOf(ctx, deps)), formState.status)
    },
    submit: (ctx) =>
      changeWithFiles(ctx, deps, 'auditee.said.progress', (tx, id, files) =>
        reportProgress(tx, id, readForm(progressInput, ctx.state.body), files),
      ),
  })
  formRoute(router, {
    path: `${one}/extension`,
    show: async (ctx, formState) => {
      const finding = await underWay(ctx, deps, formState)
      show(ctx, deps, 'form', extensionForm(finding, formState, readerOf(ctx, deps)), formState.status)
    },
    submit: (ctx) =>
      change(ctx, deps, {key: 'auditee.said.extensionAsked'}, (tx, id) =>
        askExtension(tx, id, readForm(extensionInput, ctx.state.body)),
      ),
  })
}

async function findingOf(ctx: Ctx, deps: Deps): Promise<FindingRow> {
  const id = String(ctx.params.id)
  const row = idPattern.test(id) ? await findingFor(deps.db, ctx.state.caller.ability, 'answer', id) : undefined
  if (!row) throw notFound()
  return row
}

async function showFinding(ctx: Ctx, deps: Deps): Promise<void> {
  const {db} = deps
  const finding = await findingOf(ctx, deps)
  const reader = readerOf(ctx, deps)
  const followUps = await followUpsOf(db, finding.id)
  const responses = await responsesOf(db, finding.id)
  const filesOf = (subject: string, rows: {id: string}[]) =>
    filesForMany(
      deps,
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
  show(ctx, deps, 'audit/auditee/finding', agencyFindingPage(read, reader))
}

/**
 * The finding, for a form about its progress. Opens only while the agency works on it, but a refused form is always
 * shown again with what was typed.
 */
async function underWay(ctx: Ctx, deps: Deps, {values}: FormState): Promise<FindingRow> {
  const finding = await findingOf(ctx, deps)
  if (values === null && !isUnderWay(finding))
    throw conflict(isFollowedUp(finding) ? 'auditee.problem.answerFirst' : 'auditee.problem.findingOver')
  return finding
}

async function showResponse(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const finding = await findingOf(ctx, deps)
  const reader = readerOf(ctx, deps)
  if (formState.values === null && !isFollowedUp(finding)) throw conflict('auditee.problem.findingOver')
  const current = currentOf(await responsesOf(deps.db, finding.id))
  const confirms = can(reader.ability, 'confirm', 'Finding', finding)
  show(ctx, deps, 'form', responseForm(finding, {...current, confirms}, formState, reader), formState.status)
}

async function submitResponse(ctx: Ctx, deps: Deps): Promise<Done> {
  const {confirm} = ctx.state.body
  const key = confirm ? 'auditee.said.answeredAndConfirmed' : 'auditee.said.answered'
  return changeWithFiles(ctx, deps, key, (tx, id, files) =>
    giveResponse(tx, id, readForm(responseInput, ctx.state.body), files),
  )
}

async function showReturn(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const finding = await findingOf(ctx, deps)
  const reader = readerOf(ctx, deps)
  if (!can(reader.ability, 'confirm', 'Finding', finding)) throw forbidden()
  const {waiting} = currentOf(await responsesOf(deps.db, finding.id))
  if (!waiting) throw conflict('auditee.problem.nothingToConfirm')
  show(ctx, deps, 'form', returnForm(finding, waiting, formState, reader), formState.status)
}

async function showCompletionReturn(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const finding = await findingOf(ctx, deps)
  const reader = readerOf(ctx, deps)
  if (!can(reader.ability, 'confirm', 'Finding', finding)) throw forbidden()
  if (formState.values === null && finding.doneAwaitsHeadOn === null) throw conflict('auditee.problem.noCompletion')
  show(ctx, deps, 'form', completionReturnForm(finding, formState, reader), formState.status)
}

async function changeWithFiles(
  ctx: Ctx,
  deps: Deps,
  key: string,
  act: (tx: Tx, id: string, files: Upload[]) => Promise<Attached>,
): Promise<Done> {
  let attached: Attached = {kept: 0, repeated: []}
  const after = await change(ctx, deps, {key}, async (tx, id) => {
    attached = await act(tx, id, uploadsOf(ctx.state.uploads))
  })
  return {...after, flash: attachedFlash(key, attached)}
}

async function change(
  ctx: Ctx,
  deps: Deps,
  flash: Message,
  act: (tx: Tx, id: string) => Promise<unknown>,
): Promise<Done> {
  const {id} = await findingOf(ctx, deps)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await act(tx, id)
    return agencyFindingPath(id)
  })
  return {location, flash}
}
