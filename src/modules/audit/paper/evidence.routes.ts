import type {Deps} from '#core'
import {invalidField, notFound} from '#lib'
import {fileById, sendFile} from '#services/files'
import {actionRoute, type Ctx, type FormState, formRoute, type Routes, show, translatorFor} from '#web'
import {readForm} from '#web/fields'
import {addEvidence, removeEvidence, replaceEvidence, useAsEvidence} from './evidence.actions.ts'
import {sentFiles} from './evidence-sent.store.ts'
import {mostSent, originOf, sentChosen} from './evidence-sent.ts'
import {evidenceForm, sentEvidenceForm} from './paper-form.page.ts'
import {changePaper, paperRoute} from './paper-route.ts'
import {paperFileHeadOf, paperOf, writtenFileOf} from './read-paper.ts'
import {evidenceOf} from './working-paper.store.ts'

const one = `${paperRoute}/evidence/:evidenceId`

/** The files of a working paper. */
export function evidenceRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: `${paperRoute}/evidence/new`,
    action: `${paperRoute}/evidence`,
    show: (ctx, formState) => showForm(ctx, deps, formState),
    submit: (ctx) =>
      changePaper(ctx, deps, 'paper.said.attached', (tx, id, paperId) => addEvidence(tx, id, paperId, uploadOf(ctx))),
  })
  formRoute(router, {
    path: `${paperRoute}/evidence/sent`,
    show: (ctx, formState) => showSent(ctx, deps, formState),
    submit: (ctx) =>
      changePaper(ctx, deps, 'paper.said.attached', (tx, id, paperId) =>
        useAsEvidence(tx, id, paperId, readForm(sentChosen, ctx.state.body).sent),
      ),
  })
  router.get(`${one}/file`, (ctx) => download(ctx as Ctx, deps))
  formRoute(router, {
    path: `${one}/replacement`,
    show: (ctx, formState) => showForm(ctx, deps, formState),
    submit: (ctx) =>
      changePaper(ctx, deps, 'paper.said.replaced', (tx, id, paperId) =>
        replaceEvidence(tx, id, paperId, String(ctx.params.evidenceId), uploadOf(ctx)),
      ),
  })
  actionRoute(router, `${one}/removal`, (ctx) =>
    changePaper(ctx, deps, 'paper.said.evidenceRemoved', (tx, id, paperId) =>
      removeEvidence(tx, id, paperId, String(ctx.params.evidenceId)),
    ),
  )
}

/** Whoever reads a paper reads its evidence, a peer from outside too, wherever the file is kept. */
async function download(ctx: Ctx, deps: Deps): Promise<void> {
  const paper = await paperOf(ctx, deps, (await paperFileHeadOf(ctx, deps)).engagement.id)
  const row = (await evidenceOf(deps.db, paper.id)).find(({id}) => id === ctx.params.evidenceId)
  const file = row && (await fileById(deps.db, row.fileId))
  if (!file) throw notFound()
  await sendFile(ctx, deps, file, true)
}

async function showSent(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const engagement = await writtenFileOf(ctx, deps, formState)
  const paper = await paperOf(ctx, deps, engagement.id)
  const options = (await sentFiles(deps.db, engagement, {most: mostSent})).map((file) => ({
    value: file.id,
    label: file.name,
    help: originOf(file, engagement.id, ctx.state.lang),
  }))
  show(
    ctx,
    deps,
    'audit/paper/sent',
    sentEvidenceForm({engagement, paper}, options, formState, translatorFor(ctx)),
    formState.status,
  )
}

function uploadOf(ctx: Ctx) {
  const upload = ctx.state.uploads.find(({field}) => field === 'file')
  if (!upload) throw invalidField('file', 'form.required')
  return upload
}

async function showForm(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const engagement = await writtenFileOf(ctx, deps, formState)
  const paper = await paperOf(ctx, deps, engagement.id)
  const {evidenceId} = ctx.params
  const replaced = evidenceId ? (await evidenceOf(deps.db, paper.id)).find(({id}) => id === evidenceId) : null
  if (replaced === undefined) throw notFound()
  show(ctx, deps, 'form', evidenceForm({engagement, paper}, replaced, formState, translatorFor(ctx)), formState.status)
}
