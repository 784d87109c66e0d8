import {can, canSome, type Deps, type Translate, transact} from '#core'
import {codeOf, conflict, forbidden, notFound} from '#lib'
import {showDestroyed} from '#services/disposal'
import {duplicateNumberQuestions, showDocument, showIssued} from '#services/documents'
import {filesFor} from '#services/files'
import {scanChoice, wrongScans} from '#services/from-paper'
import {readBefore, timelineFor} from '#services/history'
import {listRoutes} from '#services/lists'
import {
  type Ctx,
  correctionForm,
  correctionReason,
  field,
  formGroup,
  loadById,
  panelsOf,
  queryOf,
  type Routes,
  show,
  translatorFor,
  withdrawalForm,
} from '#web'
import {copyOf, zipOf} from '../copy/copy.ts'
import {ownProvince} from '../law.ts'
import {documentView} from '../paper.ts'
import {privacyCrumb} from '../privacy.ts'
import {
  answerFields,
  answerRequest,
  askAboutOwnData,
  checkAnswer,
  letterFields,
  mayWithdraw,
  notAhead,
  noteCopy,
  officialMeant,
  receiptCorrection,
  recordRequest,
  requestWithdrawal,
} from './request.actions.ts'
import {requestPage, requestsPage} from './request.page.ts'
import {answerTemplate} from './request.paper.ts'
import {requestById, requests} from './request.store.ts'
import {type RequestTable, requestPath, requestSubject, requestsPath, stoppingKinds} from './request.ts'

const one = requestPath(':id')
const above = (t: Translate) => [privacyCrumb(t), {label: t('dataRequest.many'), href: requestsPath}]
const answering = ({kind, officialId}: RequestTable) => (kind !== 'see' ? kind : officialId ? 'copy' : 'public')

export function requestRoutes(router: Routes, deps: Deps): void {
  const known = loadById(deps, requests, 'know')
  const answerable = loadById(deps, requests, 'answer')
  const form = formGroup(router, deps, {
    messages: 'dataRequest',
    flashOf: () => 'privacy.saved',
    above: (_, t) => above(t),
  })
  const scanWidget = async (row: RequestTable, t: Translate, {state}: Ctx) => ({
    wrongScans: can(state.caller.ability, 'answer', requestSubject, row)
      ? scanChoice(await filesFor(deps, requestSubject, row.id, t))
      : null,
  })
  listRoutes(router, deps, {
    path: requestsPath,
    view: 'privacy/requests',
    async page(ctx) {
      const {caller, lang} = ctx.state
      if (!canSome(caller.ability, 'know', requestSubject)) throw notFound()
      return requestsPage(deps, caller, readBefore(queryOf(ctx).before), lang)
    },
  })
  const ofOfficial = (name: string) => ({
    path: `${requestsPath}/${name}`,
    load(ctx: Ctx) {
      if (!canSome(ctx.state.caller.ability, 'ask', requestSubject)) throw forbidden()
    },
    redirect: requestPath,
    flash: 'dataRequest.received',
    created: true as const,
  })
  form('own', {
    ...ofOfficial('own'),
    fields: {words: field.textarea(4000, {optional: true})},
    run: (tx, _, {words}) => askAboutOwnData(tx, deps, 'see', words),
  })
  form('objection', {
    ...ofOfficial('objection'),
    fields: {kind: field.radios(stoppingKinds, 'dataRequest.kind'), words: field.textarea(4000)},
    run: (tx, _, {kind, words}) => askAboutOwnData(tx, deps, kind, words),
  })
  form('new', {
    path: requestPath('new'),
    load(ctx) {
      if (!canSome(ctx.state.caller.ability, 'record', requestSubject)) throw forbidden()
    },
    fields: letterFields,
    values: () => ({receivedOn: deps.clock.today()}),
    check: async (input) => [
      ...notAhead('receivedOn', input.receivedOn, deps.clock.today()),
      ...(await officialMeant(deps.db, await ownProvince(deps.db), input)).problems,
    ],
    run: (tx, _, input) => recordRequest(tx, deps, input),
    redirect: requestPath,
    flash: 'dataRequest.received',
    created: true,
  })
  form('answer', {
    path: `${one}/answer`,
    load: answerable,
    requireOpen({state}) {
      if (state !== 'waiting') throw conflict('dataRequest.problem.answered')
    },
    fields: answerFields,
    // The field is shown as required but parsed as optional, so that `checkAnswer` can report a more specific error.
    adapt: (row) => ({
      answer: field.parsedBy(
        field.textarea(8000, {optional: answering(row) === 'copy', help: true}),
        answerFields.answer.schema,
      ),
    }),
    values: () => ({answeredOn: deps.clock.today()}),
    page: (row, t) => ({
      lead: t(`dataRequest.answering.${answering(row)}`, {name: row.applicant}),
      back: requestPath(row.id),
    }),
    check: (input, row) => checkAnswer(input, row, deps.clock.today()),
    questions: ({id}, {letter, answeredOn}) =>
      duplicateNumberQuestions(deps.db, letter, answeredOn, {kind: answerTemplate.name, subjectId: id}),
    run: (tx, {id}, input) => answerRequest(tx, deps, id, input),
    redirect: (_, {id}) => requestPath(id),
  })
  form('receipt', {
    path: `${one}/receipt`,
    load: loadById(deps, requests, 'redate'),
    ...correctionForm(deps, receiptCorrection),
    fields: {receivedOn: field.actDay(), wrongScans, reason: field.text(500)},
    widgets: scanWidget,
    values: ({receivedOn}) => ({receivedOn}),
    async follows(db, {id}, t) {
      const row = await requestById(db, id)
      return row ? [{label: t('dataRequest.one'), value: t('dataRequest.due', {day: row.dueOn})}] : []
    },
    page: ({id}) => ({back: requestPath(id)}),
    check: ({receivedOn}) => notAhead('receivedOn', receivedOn, deps.clock.today()),
    redirect: (_, {id}) => requestPath(id),
  })
  form('withdrawal', {
    path: `${one}/withdrawal`,
    async load(ctx: Ctx) {
      const row = await known(ctx)
      if (!mayWithdraw(ctx.state.caller.ability, row)) throw forbidden()
      return row
    },
    ...withdrawalForm(deps, requestWithdrawal),
    fields: {wrongScans, reason: correctionReason},
    widgets: scanWidget,
    page: ({id, answeredOn}, t) => ({
      back: requestPath(id),
      ...(answeredOn && {title: t('dataRequest.way.answerWithdrawal'), lead: t('dataRequest.answerWithdrawalLead')}),
    }),
    redirect: (_, {id}) => requestPath(id),
  })
  router.get(one, (ctx) => showRequest(ctx, deps))
  router.get(`${one}/letter`, async (ctx) => {
    const {id, answeredOn} = await known(ctx)
    if (!answeredOn) throw notFound()
    await showIssued(ctx, deps, answerTemplate, id)
  })
  router.get(`${one}/copy`, async (ctx) => showDocument(ctx, deps, documentView, (await taken(ctx, deps)).model))
  router.get(`${one}/copy/zip`, async (ctx) => {
    const copy = await taken(ctx, deps)
    ctx.body = await zipOf(deps, copy)
    ctx.attachment(`${copy.model.title}.zip`, {fallback: 'personal-data.zip'})
    ctx.type = 'application/zip'
  })
}

async function taken(ctx: Ctx, deps: Deps) {
  const {id} = await loadById(deps, requests, 'copy')(ctx)
  const {caller} = ctx.state
  const row = await transact(deps, caller, (tx) => noteCopy(tx, id))
  return copyOf(deps, caller, {...row, back: requestPath(id)})
}

async function showRequest(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await loadById(deps, requests, 'know')(ctx)
  const {caller, lang} = ctx.state
  const {id, destroyedOn} = row
  if (destroyedOn) {
    const t = translatorFor(ctx)
    return showDestroyed(ctx, deps, {
      subject: requestSubject,
      id,
      title: `${t('dataRequest.one')} ${codeOf(id)}`,
      above: above(t),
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
