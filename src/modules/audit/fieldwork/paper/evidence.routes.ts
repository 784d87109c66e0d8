import type {Deps} from '#core'
import {notFound} from '#lib'
import {acceptedFiles} from '#lib/file-kinds'
import {fileById, sendFile} from '#services/files'
import {type Ctx, field, type Routes, translatorFor} from '#web'
import {anyTicked} from '#web/fields'
import {addEvidence, removeEvidence, replaceEvidence, useAsEvidence} from './evidence.actions.ts'
import {sentFiles} from './evidence-sent.store.ts'
import {mostSent, originOf} from './evidence-sent.ts'
import {paperForms, paperRoute} from './paper-route.ts'
import {paperFileHeadOf, paperInFile, paperOf, requireWrites} from './read-paper.ts'
import {evidenceOf} from './working-paper.store.ts'

const one = `${paperRoute}/evidence/:evidenceId`

const file = field.file({label: 'paper.evidence.file', help: 'paper.evidence.fileHelp', accept: acceptedFiles()})

/** The files of a working paper. */
export function evidenceRoutes(router: Routes, deps: Deps): void {
  const form = paperForms(router, deps)
  form('attached', {
    path: `${paperRoute}/evidence/new`,
    postTo: `${paperRoute}/evidence`,
    requireOpen: requireWrites,
    fields: {file},
    page: (_, t) => ({
      title: t('paper.evidence.add'),
      lead: t('paper.evidence.addLead'),
      verb: t('paper.evidence.attach'),
    }),
    run: (tx, {engagement, paper}, input) => addEvidence(tx, engagement.id, paper.id, input.file),
  })
  form('attached', {
    path: `${paperRoute}/evidence/sent`,
    requireOpen: requireWrites,
    fields: {sent: field.custom({kind: 'checkboxes', label: 'answer.evidence.choose'}, anyTicked())},
    async widgets({engagement}, _, ctx) {
      const options = (await sentFiles(deps.db, engagement, {most: mostSent})).map((each) => ({
        value: each.id,
        label: each.name,
        help: originOf(each, engagement.id, ctx.state.lang),
      }))
      return {sent: {options}}
    },
    page: (_, t) => ({title: t('answer.evidence.title'), lead: '', verb: t('answer.evidence.submit')}),
    view: 'audit/paper/sent',
    async model(_, shown, ctx) {
      const t = translatorFor(ctx)
      const page = await shown.page()
      const count = page.form.fields.sent?.options.length ?? 0
      const action = {label: t('answer.evidence.back'), href: page.back}
      return {
        ...page,
        lead: t(count < mostSent ? 'answer.evidence.lead' : 'answer.evidence.leadMost', {count: mostSent}),
        empty: count === 0 && shown.state.values === null ? {why: t('answer.evidence.none'), todo: null, action} : null,
      }
    },
    run: (tx, {engagement, paper}, {sent}) => useAsEvidence(tx, engagement.id, paper.id, sent),
  })
  router.get(`${one}/file`, (ctx) => download(ctx, deps))
  form('replaced', {
    path: `${one}/replacement`,
    async load(ctx) {
      const found = await paperInFile(ctx, deps)
      const old = (await evidenceOf(deps.db, found.paper.id)).find(({id}) => id === ctx.params.evidenceId)
      if (!old) throw notFound()
      return {...found, old}
    },
    requireOpen: requireWrites,
    fields: {file},
    page: ({old}, t) => ({
      title: t('paper.evidence.replace'),
      lead: t('paper.evidence.replaceLead', {name: old.name}),
      verb: t('paper.evidence.replace'),
    }),
    run: (tx, {engagement, paper, old}, input) => replaceEvidence(tx, engagement.id, paper.id, old.id, input.file),
  })
  form('evidenceRemoved', {
    postTo: `${one}/removal`,
    run: (tx, {engagement, paper}, _, {param}) => removeEvidence(tx, engagement.id, paper.id, param('evidenceId')),
  })
}

/** Whoever reads a paper reads its evidence, a peer from outside too, wherever the file is kept. */
async function download(ctx: Ctx, deps: Deps): Promise<void> {
  const paper = await paperOf(ctx, deps, (await paperFileHeadOf(ctx, deps)).engagement.id)
  const row = (await evidenceOf(deps.db, paper.id)).find(({id}) => id === ctx.params.evidenceId)
  const stored = row && (await fileById(deps.db, row.fileId))
  if (!stored) throw notFound()
  await sendFile(ctx, deps, stored, true)
}
