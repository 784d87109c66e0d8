import {canSome, type Deps, type Tx, transact} from '#core'
import {codeOf, conflict, forbidden, notFound} from '#lib'
import {acceptedFiles} from '#lib/file-kinds'
import {showDestroyed} from '#services/disposal'
import {showDocument, showIssued} from '#services/documents'
import {filesFor, uploadsOf} from '#services/files'
import {readBefore, timelineFor} from '#services/history'
import {formatDay} from '#thai'
import {
  type Ctx,
  callerOf,
  changing,
  type FieldDefinition,
  type FormState,
  fieldsIn,
  formPage,
  formRoute,
  optionsOf,
  panelsOf,
  queryOf,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {copyOf, zipOf} from '../copy/copy.ts'
import {opening} from '../opening.ts'
import {paperView} from '../paper.ts'
import {privacyCrumb} from '../privacy.ts'
import {
  answerRequest,
  applicants,
  askToSee,
  correctReceipt,
  noteCopy,
  outcomes,
  recordRequest,
} from './request.actions.ts'
import {requestPage, requestsPage} from './request.page.ts'
import {answerPaper} from './request.paper.ts'
import {requests} from './request.store.ts'
import {requestKinds, requestPath, requestSubject, requestsPath} from './request.ts'

const one = requestPath(':id')
const field = fieldsIn('dataRequest')
const files = field('files', 'file', {optional: true, multiple: true, accept: acceptedFiles()})

const opened = opening(requests, requestSubject)

export function requestRoutes(router: Routes, deps: Deps): void {
  const form = (
    ctx: Ctx,
    formState: FormState,
    name: string,
    fields: FieldDefinition[],
    back = requestsPath,
    lead = '',
  ) => {
    const t = translatorFor(ctx)
    const today = formatDay(deps.clock.today(), 'th', 'numeric')
    const say = (part: string) => t(`dataRequest.form.${name}.${part}`)
    const above = [privacyCrumb(t), {label: t('dataRequest.many'), href: requestsPath}]
    const place = {
      title: say('title'),
      lead: lead || say('lead'),
      verb: say('verb'),
      above,
      action: `${back}/${name}`,
      back,
    }
    show(
      ctx,
      deps,
      'form',
      formPage(place, fields, formState, t, {receivedOn: today, answeredOn: today}),
      formState.status,
    )
  }
  const received = async (ctx: Ctx, act: (tx: Tx) => Promise<string>) => ({
    location: await transact(deps, callerOf(ctx), async (tx) => requestPath(await act(tx))),
    flash: {key: 'dataRequest.received'},
    created: true as const,
  })

  router.get(requestsPath, async (params) => {
    const ctx = params as Ctx
    const {caller, lang} = ctx.state
    if (!canSome(caller.ability, 'know', requestSubject)) throw notFound()
    show(ctx, deps, 'privacy/requests', await requestsPage(deps, caller, readBefore(queryOf(ctx).before), lang))
  })
  formRoute(router, {
    path: `${requestsPath}/own`,
    async show(ctx, formState) {
      if (!canSome(ctx.state.caller.ability, 'ask', requestSubject)) throw forbidden()
      form(ctx, formState, 'own', [field('words', 'textarea', {max: 4000, optional: true})])
    },
    submit: (ctx) => received(ctx, (tx) => askToSee(tx, deps, ctx.state.body)),
  })
  formRoute(router, {
    path: `${requestsPath}/new`,
    async show(ctx, formState) {
      if (!canSome(ctx.state.caller.ability, 'record', requestSubject)) throw forbidden()
      const t = translatorFor(ctx)
      form(ctx, formState, 'new', [
        field('kind', 'radios', {options: optionsOf(requestKinds, 'dataRequest.kind', t)}),
        field('from', 'radios', {options: optionsOf(applicants, 'dataRequest.from', t)}),
        field('applicant', 'text', {max: 240}),
        field('postNumber', 'text', {max: 60, optional: true, help: true, width: 'short'}),
        field('contact', 'textarea', {max: 500, rows: 2}),
        field('identifiedBy', 'text', {max: 240, help: true}),
        field('words', 'textarea', {max: 4000}),
        field('receivedOn', 'date'),
        files,
      ])
    },
    submit: (ctx) => received(ctx, (tx) => recordRequest(tx, deps, ctx.state.body, uploadsOf(ctx.state.uploads))),
  })
  formRoute(router, {
    path: `${one}/answer`,
    async show(ctx, formState) {
      const row = await opened(ctx, deps, 'answer')
      const t = translatorFor(ctx)
      if (row.state !== 'waiting' && formState.values === null) throw conflict('dataRequest.problem.answered')
      const what = row.kind === 'correct' ? 'correct' : row.officialId ? 'copy' : 'public'
      const fields = [
        field('state', 'radios', {options: optionsOf(outcomes, 'dataRequest.state', t)}),
        field('answer', 'textarea', {max: 8000, optional: what === 'copy', help: true}),
        field('answeredOn', 'date'),
        field('letter', 'text', {max: 120, optional: true}),
        files,
      ]
      form(
        ctx,
        formState,
        'answer',
        fields,
        requestPath(row.id),
        t(`dataRequest.answering.${what}`, {name: row.applicant}),
      )
    },
    submit: (ctx) =>
      changing(opened, requestPath)(ctx, deps, 'privacy.saved', (tx, id) =>
        answerRequest(tx, deps, id, ctx.state.body, uploadsOf(ctx.state.uploads)),
      ),
  })
  formRoute(router, {
    path: `${one}/receipt`,
    async show(ctx, formState) {
      const {id} = await opened(ctx, deps, 'redate')
      form(
        ctx,
        formState,
        'receipt',
        [field('receivedOn', 'date'), field('reason', 'text', {max: 500})],
        requestPath(id),
      )
    },
    submit: (ctx) =>
      changing(opened, requestPath)(ctx, deps, 'privacy.saved', (tx, id) =>
        correctReceipt(tx, deps, id, ctx.state.body),
      ),
  })
  router.get(one, (ctx) => showRequest(ctx as Ctx, deps))
  router.get(`${one}/letter`, async (ctx) =>
    showIssued(ctx as Ctx, deps, answerPaper, (await opened(ctx as Ctx, deps)).id),
  )
  router.get(`${one}/copy`, async (ctx) =>
    showDocument(ctx as Ctx, deps, paperView, (await taken(ctx as Ctx, deps)).model),
  )
  router.get(`${one}/copy/zip`, async (ctx) => {
    const copy = await taken(ctx as Ctx, deps)
    ctx.body = await zipOf(deps, copy)
    ctx.attachment(`${copy.model.title}.zip`, {fallback: 'personal-data.zip'})
    ctx.type = 'application/zip'
  })
}

async function taken(ctx: Ctx, deps: Deps) {
  const {id} = await opened(ctx, deps, 'copy')
  const {caller} = ctx.state
  const row = await transact(deps, caller, (tx) => noteCopy(tx, id))
  return copyOf(deps, caller, {...row, back: requestPath(id)})
}

async function showRequest(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await opened(ctx, deps)
  const {caller, lang} = ctx.state
  const {id, destroyedOn} = row
  if (destroyedOn) {
    const t = translatorFor(ctx)
    const above = [privacyCrumb(t), {label: t('dataRequest.many'), href: requestsPath}]
    return showDestroyed(ctx, deps, {
      subject: requestSubject,
      id,
      title: `${t('dataRequest.one')} ${codeOf(id)}`,
      above,
      destroyedOn,
    })
  }
  const [attached, panels, history] = await Promise.all([
    filesFor(deps, requestSubject, row.id, translatorFor(ctx)),
    panelsOf(deps, caller, {subject: requestSubject, id: row.id}, lang),
    timelineFor(deps, caller, requestSubject, row.id, lang),
  ])
  const page = requestPage(row, caller, deps.clock.today(), lang)
  show(ctx, deps, 'privacy/record', {...page, files: attached, panels, history: history.events})
}
