import {canSome, type Deps, type Translate, type Tx} from '#core'
import {conflict, forbidden, notFound, readJson, shortIdCode} from '#lib'
import {buildAcceptAttribute} from '#lib/file-kinds'
import {showDestroyedRecord} from '#services/disposal'
import {buildDraftLinksNotice, showIssuedDocument, signedDocumentPart, signedOriginalFields} from '#services/documents'
import {listFileViews} from '#services/files'
import {loadTimeline} from '#services/history'
import {serveList} from '#services/lists'
import {buildScanOptions, mistakenlyAttachedScansField} from '#services/signatures'
import {bangkokDateTime, bangkokDay} from '#thai'
import {
  type Ctx,
  correctionReason,
  createRecordByIdLoader,
  type FormSubmissionContext,
  field,
  formGroup,
  loadRecordPanels,
  parseQueryParams,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {buildFieldError} from '#web/fields'
import {loadPrivacyLetterSigning} from '../paper.ts'
import * as act from './breach.actions.ts'
import {
  boundedDateField,
  breachDetailFields,
  breachNoticeFields,
  breachSupplementFields,
  dataSubjectNotificationFields,
  noticeCompletenessField,
  validateBreachDetails,
  validateBreachNotice,
} from './breach.fields.ts'
import {breachList} from './breach.list.ts'
import {breachCrumbs, breachPage} from './breach.page.ts'
import {
  breachNoticeTemplate,
  breachPrintPages,
  breachSupplementDraftTemplate,
  dataSubjectNotificationTemplate,
} from './breach.papers.ts'
import {breaches} from './breach.store.ts'
import {
  type BreachStepName,
  type BreachTable,
  breachPath,
  breachResponseSteps,
  breachSubject,
  getBreachNoticeCompletionDate,
  listBlankBreachNoticeParts,
  listPartsBlankAtNotice,
} from './breach.ts'

const breachRoute = breachPath(':id')
const saveButtonOptions = {page: (_: unknown, t: Translate) => ({verb: t('privacy.save')})}

/** The page of a form that records a signed letter. It links to the letter's wording and draft. */
const pageWithDraft =
  (name: string, printPage: string) =>
  ({id}: BreachTable, t: Translate) => ({
    verb: t('privacy.save'),
    callout: buildDraftLinksNotice(t, name, id, `${breachPath(id)}/papers/${printPage}`),
  })

function breachFormRoutes(router: Routes, deps: Deps): void {
  const today = () => deps.clock.today()
  const moment = () => ({now: deps.clock.now(), today: today()})
  const since = (first: string) => boundedDateField(first, today())
  const form = formGroup<BreachTable | null>(router, deps, {
    messages: 'dataBreach',
    keyOf: (name) => `dataBreach.step.${name}`,
    flashOf: () => 'privacy.saved',
    above: (row, t) => [...breachCrumbs(t), ...(row ? [{label: row.title, href: breachPath(row.id)}] : [])],
  })
  const step = (name: BreachStepName) => ({
    path: `${breachRoute}/${name}`,
    async load(ctx: Ctx) {
      const row = await createRecordByIdLoader(deps, breaches, breachResponseSteps[name].action)(ctx)
      if (row.destroyedOn) throw notFound()
      return row
    },
    requireOpen(row: BreachTable) {
      if (!breachResponseSteps[name].offered(row)) throw conflict('dataBreach.problem.notNow')
    },
    ...saveButtonOptions,
  })
  /** Adds optimistic locking to a form. */
  const versioned = <T>(action: (tx: Tx, deps: Deps, id: string, input: T, version: number) => Promise<void>) => ({
    version: (row: BreachTable) => row.version,
    run: (tx: Tx, row: BreachTable, input: T, {version}: FormSubmissionContext) =>
      action(tx, deps, row.id, input, version),
  })

  form('new', {
    path: breachPath('new'),
    async load(ctx) {
      if (!canSome(ctx.state.caller.ability, 'edit', breachSubject)) throw forbidden()
      return null
    },
    ...saveButtonOptions,
    fields: breachDetailFields,
    adapt: () => ({knownOn: since(''), lateReason: null}),
    values: () => ({knownOn: today(), risk: 'some'}),
    check: (input) => validateBreachDetails(input, null, moment()),
    run: (tx, _, input) => act.recordBreach(tx, deps, input),
    redirect: breachPath,
    created: true,
  })
  form('facts', {
    ...step('facts'),
    fields: {
      ...breachDetailFields,
      isNoticeComplete: noticeCompletenessField,
      completedOn: field.actDay({optional: true}),
      wrongScans: mistakenlyAttachedScansField,
      reason: field.textarea(2000, {label: 'dataBreach.removalReason', optional: true, rows: 2}),
    },
    async widgets({id}, t) {
      const choice = buildScanOptions(await listFileViews(deps, breachSubject, id, t))
      return {wrongScans: choice, reason: choice && {}}
    },
    // Once the notice is sent, the time at which the office learned of the breach cannot be changed, because the
    // deadline counts from that time.
    adapt: (row) => ({
      ...(row.notifiedAt ? {knownOn: null, knownTime: null, lateReason: null} : {knownOn: since('')}),
      ...(getBreachNoticeCompletionDate(row) === null && {completedOn: null}),
      ...(!(row.notifiedAt && listPartsBlankAtNotice(row).length > 0) && {isNoticeComplete: null}),
    }),
    values: ({knownAt, kinds, ...row}) => ({
      ...row,
      knownOn: bangkokDay(knownAt),
      knownTime: bangkokDateTime(knownAt).slice(11),
      kinds: readJson(kinds),
      isNoticeComplete: row.isNoticeComplete === null ? null : row.isNoticeComplete ? 'yes' : 'no',
    }),
    check: (input, row) => validateBreachDetails(input, row, moment()),
    ...versioned(act.updateBreachDetails),
  })
  form('notice', {
    ...step('notice'),
    fields: {...breachNoticeFields, ...signedOriginalFields},
    page: pageWithDraft(breachNoticeTemplate.name, breachPrintPages.notice),
    part: signedDocumentPart(deps, breachNoticeTemplate, {day: 'notifiedOn', number: 'letter'}),
    adapt: (row) => ({
      notifiedOn: since(bangkokDay(row.knownAt)),
      ...(listBlankBreachNoticeParts(row).length === 0 && {isNoticeComplete: null}),
    }),
    values: ({lateReason}) => ({notifiedOn: today(), lateReason}),
    check: (input, row) => validateBreachNotice(input, row, moment()),
    ...versioned(act.recordBreachNotice),
  })
  form('supplement', {
    ...step('supplement'),
    fields: {...breachSupplementFields, ...signedOriginalFields},
    page: pageWithDraft(breachSupplementDraftTemplate.name, breachPrintPages.supplement),
    part: signedDocumentPart(deps, breachSupplementDraftTemplate, {day: 'lastSentOn', number: 'letter'}),
    adapt: ({lastSentOn}) => ({lastSentOn: since(lastSentOn ?? '')}),
    values: () => ({lastSentOn: today()}),
    ...versioned(act.recordBreachSupplement),
  })
  form('telling', {
    ...step('telling'),
    fields: dataSubjectNotificationFields,
    part: signedDocumentPart<BreachTable>(deps, dataSubjectNotificationTemplate, {
      day: 'toldOn',
      signing: ({unitId}) => loadPrivacyLetterSigning(deps, deps.db, unitId),
    }),
    adapt: ({knownAt}) => ({toldOn: since(bangkokDay(knownAt))}),
    values: () => ({toldOn: today()}),
    ...versioned(act.recordDataSubjectNotification),
  })
  const sendings = ['notice', 'telling'] as const
  form('mistake', {
    ...step('mistake'),
    fields: {sending: field.radios(sendings, 'dataBreach.sending'), reason: correctionReason},
    adapt: ({notifiedAt, toldOn}) => ({
      sending: field.radios(
        sendings.filter((each) => (each === 'notice' ? notifiedAt : toldOn)),
        'dataBreach.sending',
      ),
    }),
    ...versioned(act.withdrawBreachNotification),
  })
  form('extract', {
    ...step('extract'),
    fields: {from: field.date(), to: field.date()},
    adapt: () => ({from: since(''), to: since('')}),
    values: ({knownAt}) => ({from: bangkokDay(knownAt), to: today()}),
    check: ({from, to}) => (from && to && to < from ? [buildFieldError('to', 'privacy.notBefore', {day: from})] : []),
    run: (tx, {id}, {from, to}) => act.attachBreachTrailExtract(tx, deps, id, from, to),
  })
  form('attach', {
    ...step('attach'),
    fields: {files: field.files({optional: false, accept: buildAcceptAttribute()})},
    run: (tx, {id}, {files}) => act.attachBreachEvidence(tx, deps, id, files),
  })
}

export function breachRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, breachList)
  breachFormRoutes(router, deps)
  router.get(breachRoute, (ctx) => showBreach(ctx, deps))
  for (const [name, paper] of Object.entries({notice: breachNoticeTemplate, telling: dataSubjectNotificationTemplate}))
    router.get(`${breachRoute}/papers/${name}`, async (ctx) => {
      const {id, destroyedOn, notifiedAt, toldOn} = await createRecordByIdLoader(deps, breaches, 'know')(ctx)
      if (destroyedOn) throw notFound()
      if (parseQueryParams(ctx).draft === 'supplement')
        return showIssuedDocument(ctx, deps, breachSupplementDraftTemplate, id)
      await showIssuedDocument(ctx, deps, paper, id, {drafting: !(name === 'notice' ? notifiedAt : toldOn)})
    })
}

async function showBreach(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await createRecordByIdLoader(deps, breaches, 'know')(ctx)
  const {caller, lang} = ctx.state
  const {id, destroyedOn} = row
  if (destroyedOn) {
    const t = translatorFor(ctx)
    const title = `${t('dataBreach.one')} ${shortIdCode(id)}`
    return showDestroyedRecord(ctx, deps, {subject: breachSubject, id, title, above: breachCrumbs(t), destroyedOn})
  }
  const [page, files, panels, history] = await Promise.all([
    breachPage(deps, row, caller.ability, lang),
    listFileViews(deps, breachSubject, row.id, translatorFor(ctx)),
    loadRecordPanels(deps, caller, {subject: breachSubject, id: row.id}, lang),
    loadTimeline(deps, caller, breachSubject, row.id, lang),
  ])
  show(ctx, deps, 'privacy/record', {...page, files, panels, history: history.events})
}
