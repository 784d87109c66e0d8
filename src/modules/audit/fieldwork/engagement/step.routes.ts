// The forms for the dated steps that the chief audit executive takes: notice, start and end of fieldwork, draft report
// and closure. Also the forms that correct and withdraw these steps.
import type {Deps} from '#core'
import {conflict} from '#lib'
import {loadRuleDeadlines} from '#modules/compliance'
import {
  buildDraftLinksNotice,
  showIssuedDocument,
  signedDocumentPart,
  signedOriginalFields,
  signerNote,
} from '#services/documents'
import {createSignerWidgets} from '#services/signatures'
import {
  type Ctx,
  correctionForm,
  correctionReason,
  field,
  formGroup,
  type Routes,
  translatorFor,
  withdrawalForm,
} from '#web'
import {listSlotsTrimmedAtDeparture} from '../../planning/schedule/slot.store.ts'
import {enclosingSpan} from '../../planning/schedule/working-time.ts'
import {loadRecordWarningNotes} from '../../signer-notes.ts'
import {loadRequestedEngagement} from '../programme/programme-loaders.ts'
import {activateProgrammeIfReady} from '../programme/programme-review.actions.ts'
import {canPrepareDraftReportLetter, draftLetterPath, draftReportLetter} from '../report/draft-letter.page.ts'
import {approvedOnField, buildApprovedOnWidgets} from './approval-date.ts'
import {engagementCorrection, loadEngagementCorrectionValues} from './correction.actions.ts'
import {columnsClearedOnWithdrawal, deriveStateFromDates} from './correction.ts'
import {engagementCorrectionFields} from './engagement.fields.ts'
import {createEngagementLoader, engagementCrumbs} from './engagement.routes.ts'
import {type EngagementRow, engagementById} from './engagement.store.ts'
import {engagementsPath, isConsulting} from './engagement.ts'
import {auditNoticeLetter, buildAuditNoticeDateWarnings} from './notice.page.ts'
import {readEngagementWithRelatedRecords} from './read-engagement.ts'
import {
  compareScheduledAndNotifiedDates,
  rescheduleLetter,
  rescheduleLetterKind,
  rescheduleLetterPath,
} from './reschedule-letter.paper.ts'
import {loadResponseDueWidgets, responseDueField} from './response-deadline.ts'
import {
  cancelEngagement,
  closeEngagement,
  endFieldwork,
  engagementStageWithdrawal,
  issueAuditNotice,
  issueDraftReport,
  notifyRescheduledDates,
  startFieldwork,
} from './step.actions.ts'

const engagementRoute = `${engagementsPath}/:id`

const stepDateField = (step: string) => field.actDay({label: `engagement.form.${step}.day`})
const letter = field.text(120, {label: 'engagement.form.letter'})

export function engagementStepRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<EngagementRow>(router, deps, {
    messages: 'engagement',
    load: createEngagementLoader(deps, 'lead'),
    above: engagementCrumbs,
  })
  const today = () => deps.clock.today()
  const step = {values: () => ({onDay: today()}), version: (row: EngagementRow) => row.version}
  form('notice', {
    path: `${engagementRoute}/notice`,
    ...step,
    fields: {onDay: stepDateField('notice'), letter, ...signedOriginalFields},
    page: ({id, state}, t) => ({
      callout:
        state === 'planned'
          ? buildDraftLinksNotice(t, auditNoticeLetter.name, id, `${engagementsPath}/${id}/notice/print`)
          : null,
    }),
    part: signedDocumentPart(deps, auditNoticeLetter, {day: 'onDay', number: 'letter'}),
    questions: async (row, {onDay}) =>
      buildAuditNoticeDateWarnings((await readEngagementWithRelatedRecords(deps.db, row, today())).small.slot, onDay),
    async run(tx, {id}, input, {version}) {
      await issueAuditNotice(tx, deps, id, {...input, version})
      // A work programme cannot take effect before the agency is notified of the audit. If the programme is already
      // signed, activate it now.
      await activateProgrammeIfReady(tx, {id})
    },
    flash: 'engagement.said.notified',
  })
  form('newDays', {
    path: rescheduleLetterPath(':id'),
    async requireOpen(row) {
      if (!(await compareScheduledAndNotifiedDates(deps.db, row, today()))?.differs)
        throw conflict('engagement.newDays.same')
    },
    values: step.values,
    fields: {onDay: stepDateField('notice'), letter, ...signedOriginalFields},
    async model(row, {page}, ctx) {
      const {id} = row
      const t = translatorFor(ctx)
      const shown = await page()
      const days = enclosingSpan(await listSlotsTrimmedAtDeparture(deps.db, row, today()))
      const {items} = buildDraftLinksNotice(t, rescheduleLetterKind, id, `${rescheduleLetterPath(id)}/print`)
      const notice = days && {tone: 'info', title: t('engagement.newDays.days', days), text: null, items}
      return {...shown, refused: shown.refused ?? notice}
    },
    part: signedDocumentPart(deps, rescheduleLetter(), {day: 'onDay', number: 'letter'}),
    questions: async (row, {onDay}) =>
      buildAuditNoticeDateWarnings(await listSlotsTrimmedAtDeparture(deps.db, row, today()), onDay),
    run: (tx, {id}, input) => notifyRescheduledDates(tx, deps, id, input),
    redirect: (_, {id}) => `${rescheduleLetterPath(id)}/print`,
  })
  form('start', {
    path: `${engagementRoute}/start`,
    ...step,
    fields: {onDay: stepDateField('start'), approvedOn: approvedOnField},
    widgets: async (row, _, ctx) =>
      buildApprovedOnWidgets(await readEngagementWithRelatedRecords(deps.db, row, today()), ctx),
    run: (tx, {id}, input, {version}) => startFieldwork(tx, id, {...input, version}),
    flash: 'engagement.said.started',
  })
  for (const [name, path, action, flash] of [
    ['fieldworkEnd', 'fieldwork-end', endFieldwork, 'engagement.said.fieldworkEnded'],
    ['closure', 'closure', closeEngagement, 'engagement.said.closed'],
  ] as const)
    form(name, {
      path: `${engagementRoute}/${path}`,
      ...step,
      fields: {onDay: stepDateField(name)},
      run: (tx, {id}, {onDay}, {version}) => action(tx, id, {onDay, version}),
      flash,
    })
  form('draftReport', {
    path: `${engagementRoute}/draft-report`,
    ...step,
    fields: {
      onDay: stepDateField('draftReport'),
      letter,
      responseDueOn: responseDueField,
      ...signedOriginalFields,
    },
    page: (row, t) => ({
      callout: canPrepareDraftReportLetter(row)
        ? buildDraftLinksNotice(t, draftReportLetter.name, row.id, draftLetterPath(row.id))
        : null,
    }),
    part: signedDocumentPart(deps, draftReportLetter, {day: 'onDay', number: 'letter'}),
    widgets: () => loadResponseDueWidgets(deps),
    run: (tx, {id}, input, {version}) => issueDraftReport(tx, deps, id, {...input, version}),
    flash: 'engagement.said.draftIssued',
  })
  form('cancellation', {
    path: `${engagementRoute}/cancellation`,
    ...step,
    fields: {reason: field.textarea(4000, {label: 'engagement.form.cancellation.reason'})},
    run: (tx, {id}, {reason}, {version}) => cancelEngagement(tx, id, {reason, version}),
    flash: 'engagement.said.cancelled',
  })
  router.get(`${engagementRoute}/notice/print`, (ctx) => showNotice(ctx, deps))
  router.get(`${rescheduleLetterPath(':id')}/print`, (ctx) => showRescheduleLetter(ctx, deps))
}

async function showNotice(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await loadRequestedEngagement(ctx, deps)
  const {last, edition} = (await compareScheduledAndNotifiedDates(deps.db, row, deps.clock.today())) ?? {}
  const text = last && translatorFor(ctx)('engagement.newDays.sent', {letter: last.letter, day: last.sentOn})
  const since = text ? [{text, href: `${rescheduleLetterPath(row.id)}/print?edition=${edition}`}] : []
  const drafting = row.state === 'planned' && !row.notifiedOn
  const warnings = drafting ? await loadRecordWarningNotes(ctx, deps, 'Engagement', row.id) : []
  const questions =
    drafting && !isConsulting(row)
      ? buildAuditNoticeDateWarnings(
          await listSlotsTrimmedAtDeparture(deps.db, row, deps.clock.today()),
          deps.clock.today(),
        )
      : []
  warnings.push(...questions.map((message) => signerNote(translatorFor(ctx), message)))
  await showIssuedDocument(ctx, deps, auditNoticeLetter, row.id, {since: [...since, ...warnings], drafting})
}

async function showRescheduleLetter(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await loadRequestedEngagement(ctx, deps)
  const days = await compareScheduledAndNotifiedDates(deps.db, row, deps.clock.today())
  const drafting = !days?.last || days.differs
  const since = drafting ? await loadRecordWarningNotes(ctx, deps, 'Engagement', row.id) : []
  await showIssuedDocument(ctx, deps, rescheduleLetter(), row.id, {drafting, since})
}

export function engagementCorrectionRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<EngagementRow>(router, deps, {
    messages: 'auditCorrection',
    keyOf: (name) => `auditCorrection.engagement.${name}`,
    load: createEngagementLoader(deps, 'lead'),
    above: engagementCrumbs,
  })
  const typed = (row: EngagementRow) => loadEngagementCorrectionValues(deps.db, row, deps.clock.today())
  form('correction', {
    path: `${engagementRoute}/correction`,
    ...correctionForm(deps, engagementCorrection),
    fields: {...engagementCorrectionFields, reason: correctionReason},
    async adapt(row) {
      const names: string[] = (await typed(row)).names
      return Object.fromEntries(
        Object.keys(engagementCorrectionFields).flatMap((name) => (names.includes(name) ? [] : [[name, null]])),
      )
    },
    widgets: createSignerWidgets(deps, 'engagement-programme-approved', 'programmeApprovedOn'),
    values: async (row) => (await typed(row)).values,
    async follows(db, {id}, t) {
      const {fieldworkEndedOn = null, draftIssuedOn = null} = (await engagementById(db, id)) ?? {}
      const law = await loadRuleDeadlines(deps, db, {report: 'comptroller-general/audit-report-within-two-months'})
      const days = {reportDueOn: fieldworkEndedOn && law.dueOn('report', {fieldworkEndedOn}), issuedOn: draftIssuedOn}
      return Object.entries(days).map(([name, day]) => ({
        label: t(`auditCorrection.follows.${name}`),
        value: day && t('auditCorrection.day', {day}),
      }))
    },
  })
  form('mistake', {
    path: `${engagementRoute}/mistake`,
    ...withdrawalForm(deps, engagementStageWithdrawal),
    lead: (row, t) => ({
      from: t(`engagement.state.${row.state}`),
      to: t(`engagement.state.${deriveStateFromDates({...row, ...columnsClearedOnWithdrawal[row.state]})}`),
    }),
    page: ({state}, t) => (state === 'response' ? {lead: t('auditCorrection.draft.lead')} : {}),
  })
}
