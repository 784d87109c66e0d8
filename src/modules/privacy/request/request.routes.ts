import {can, canSome, type Deps, type Translate, transact} from '#core'
import {conflict, forbidden, notFound, shortIdCode} from '#lib'
import {showDestroyedRecord} from '#services/disposal'
import {showDocument, showIssuedDocument, signedDocumentPart} from '#services/documents'
import {listFileViews} from '#services/files'
import {loadTimeline} from '#services/history'
import {serveList} from '#services/lists'
import {buildScanOptions, mistakenlyAttachedScansField} from '#services/signatures'
import {
  type Ctx,
  correctionForm,
  correctionReason,
  createRecordByIdLoader,
  field,
  formGroup,
  loadRecordPanels,
  type Routes,
  show,
  translatorFor,
  withdrawalForm,
} from '#web'
import {buildPersonalDataCopy, zipPersonalDataCopy} from '../copy/copy.ts'
import {requireOwnProvinceId} from '../law.ts'
import {loadPrivacyLetterSigning, privacyDocumentView} from '../paper.ts'
import {privacyCrumb} from '../privacy.ts'
import {
  answerDataRequest,
  canWithdrawDataRequest,
  dataRequestAnswerFields,
  dataRequestLetterFields,
  dataRequestReceiptCorrection,
  dataRequestWithdrawal,
  findApplicantOfficial,
  recordCopyDownload,
  recordDataRequest,
  submitOwnDataRequest,
  validateDataRequestAnswer,
  validateDateNotInFuture,
} from './request.actions.ts'
import {dataRequestList} from './request.list.ts'
import {requestPage} from './request.page.ts'
import {dataRequestAnswerLetterTemplate} from './request.paper.ts'
import {dataRequestById, dataRequests} from './request.store.ts'
import {
  dataRequestPath,
  type RequestTable,
  requestSubject,
  requestsPath,
  stopProcessingRequestKinds,
} from './request.ts'

const requestRoute = dataRequestPath(':id')
const requestCrumbs = (t: Translate) => [privacyCrumb(t), {label: t('dataRequest.many'), href: requestsPath}]
const answerVariant = ({kind, officialId}: RequestTable) => (kind !== 'see' ? kind : officialId ? 'copy' : 'public')

export function requestRoutes(router: Routes, deps: Deps): void {
  const known = createRecordByIdLoader(deps, dataRequests, 'know')
  const answerable = createRecordByIdLoader(deps, dataRequests, 'answer')
  const form = formGroup(router, deps, {
    messages: 'dataRequest',
    flashOf: () => 'privacy.saved',
    above: (_, t) => requestCrumbs(t),
  })
  const scanWidget = async (row: RequestTable, t: Translate, {state}: Ctx) => ({
    wrongScans: can(state.caller.ability, 'answer', requestSubject, row)
      ? buildScanOptions(await listFileViews(deps, requestSubject, row.id, t))
      : null,
  })
  serveList(router, deps, dataRequestList)
  const ofOfficial = (name: string) => ({
    path: `${requestsPath}/${name}`,
    load(ctx: Ctx) {
      if (!canSome(ctx.state.caller.ability, 'ask', requestSubject)) throw forbidden()
    },
    redirect: dataRequestPath,
    flash: 'dataRequest.received',
    created: true as const,
  })
  form('own', {
    ...ofOfficial('own'),
    fields: {words: field.textarea(4000, {optional: true})},
    run: (tx, _, {words}) => submitOwnDataRequest(tx, deps, 'see', words),
  })
  form('objection', {
    ...ofOfficial('objection'),
    fields: {kind: field.radios(stopProcessingRequestKinds, 'dataRequest.kind'), words: field.textarea(4000)},
    run: (tx, _, {kind, words}) => submitOwnDataRequest(tx, deps, kind, words),
  })
  form('new', {
    path: dataRequestPath('new'),
    load(ctx) {
      if (!canSome(ctx.state.caller.ability, 'record', requestSubject)) throw forbidden()
    },
    fields: dataRequestLetterFields,
    values: () => ({receivedOn: deps.clock.today()}),
    check: async (input) => [
      ...validateDateNotInFuture('receivedOn', input.receivedOn, deps.clock.today()),
      ...(await findApplicantOfficial(deps.db, await requireOwnProvinceId(deps.db), input)).problems,
    ],
    run: (tx, _, input) => recordDataRequest(tx, deps, input),
    redirect: dataRequestPath,
    flash: 'dataRequest.received',
    created: true,
  })
  form('answer', {
    path: `${requestRoute}/answer`,
    load: answerable,
    requireOpen({state}) {
      if (state !== 'waiting') throw conflict('dataRequest.problem.answered')
    },
    fields: dataRequestAnswerFields,
    // The field is shown as required but parsed as optional, so that `validateDataRequestAnswer` can report a more
    // specific error.
    adapt: (row) => ({
      answer: field.withSchema(
        field.textarea(8000, {optional: answerVariant(row) === 'copy', help: true}),
        dataRequestAnswerFields.answer.schema,
      ),
    }),
    values: () => ({answeredOn: deps.clock.today()}),
    page: (row, t) => ({
      lead: t(`dataRequest.answering.${answerVariant(row)}`, {name: row.applicant}),
      back: dataRequestPath(row.id),
    }),
    check: (input, row) => validateDataRequestAnswer(input, row, deps.clock.today()),
    part: signedDocumentPart<RequestTable>(deps, dataRequestAnswerLetterTemplate, {
      day: 'answeredOn',
      number: 'letter',
      signing: ({unitId}) => loadPrivacyLetterSigning(deps, deps.db, unitId),
    }),
    run: (tx, {id}, input) => answerDataRequest(tx, deps, id, input),
    redirect: (_, {id}) => dataRequestPath(id),
  })
  form('receipt', {
    path: `${requestRoute}/receipt`,
    load: createRecordByIdLoader(deps, dataRequests, 'redate'),
    ...correctionForm(deps, dataRequestReceiptCorrection),
    fields: {receivedOn: field.actDay(), wrongScans: mistakenlyAttachedScansField, reason: field.text(500)},
    widgets: scanWidget,
    values: ({receivedOn}) => ({receivedOn}),
    async follows(db, {id}, t) {
      const row = await dataRequestById(db, id)
      return row ? [{label: t('dataRequest.one'), value: t('dataRequest.due', {day: row.dueOn})}] : []
    },
    page: ({id}) => ({back: dataRequestPath(id)}),
    check: ({receivedOn}) => validateDateNotInFuture('receivedOn', receivedOn, deps.clock.today()),
    redirect: (_, {id}) => dataRequestPath(id),
  })
  form('withdrawal', {
    path: `${requestRoute}/withdrawal`,
    async load(ctx: Ctx) {
      const row = await known(ctx)
      if (!canWithdrawDataRequest(ctx.state.caller.ability, row)) throw forbidden()
      return row
    },
    ...withdrawalForm(deps, dataRequestWithdrawal),
    fields: {wrongScans: mistakenlyAttachedScansField, reason: correctionReason},
    widgets: scanWidget,
    page: ({id, answeredOn}, t) => ({
      back: dataRequestPath(id),
      ...(answeredOn && {title: t('dataRequest.way.answerWithdrawal'), lead: t('dataRequest.answerWithdrawalLead')}),
    }),
    redirect: (_, {id}) => dataRequestPath(id),
  })
  router.get(requestRoute, (ctx) => showRequest(ctx, deps))
  router.get(`${requestRoute}/letter`, async (ctx) => {
    const {id, answeredOn} = await known(ctx)
    if (!answeredOn) throw notFound()
    await showIssuedDocument(ctx, deps, dataRequestAnswerLetterTemplate, id)
  })
  router.get(`${requestRoute}/copy`, async (ctx) =>
    showDocument(ctx, deps, privacyDocumentView, (await recordAndBuildCopy(ctx, deps)).model),
  )
  router.get(`${requestRoute}/copy/zip`, async (ctx) => {
    const copy = await recordAndBuildCopy(ctx, deps)
    ctx.body = await zipPersonalDataCopy(deps, copy)
    ctx.attachment(`${copy.model.title}.zip`, {fallback: 'personal-data.zip'})
    ctx.type = 'application/zip'
  })
}

async function recordAndBuildCopy(ctx: Ctx, deps: Deps) {
  const {id} = await createRecordByIdLoader(deps, dataRequests, 'copy')(ctx)
  const {caller} = ctx.state
  const row = await transact(deps, caller, (tx) => recordCopyDownload(tx, id))
  return buildPersonalDataCopy(deps, caller, {...row, back: dataRequestPath(id)})
}

async function showRequest(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await createRecordByIdLoader(deps, dataRequests, 'know')(ctx)
  const {caller, lang} = ctx.state
  const {id, destroyedOn} = row
  if (destroyedOn) {
    const t = translatorFor(ctx)
    return showDestroyedRecord(ctx, deps, {
      subject: requestSubject,
      id,
      title: `${t('dataRequest.one')} ${shortIdCode(id)}`,
      above: requestCrumbs(t),
      destroyedOn,
    })
  }
  const [attached, panels, history] = await Promise.all([
    listFileViews(deps, requestSubject, row.id, translatorFor(ctx)),
    loadRecordPanels(deps, caller, {subject: requestSubject, id: row.id}, lang),
    loadTimeline(deps, caller, requestSubject, row.id, lang),
  ])
  const page = requestPage(row, caller, deps.clock.today(), lang)
  show(ctx, deps, 'privacy/record', {...page, files: attached, panels, history: history.events})
}
