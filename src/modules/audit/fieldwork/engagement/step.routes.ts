// The forms for the dated steps that the chief audit executive takes: notice, start and end of fieldwork, draft report
// and closure. Also the forms that correct and withdraw these steps.
import type {Deps} from '#core'
import {conflict} from '#lib'
import {deadlines} from '#modules/compliance'
import {draftCallout, duplicateNumberQuestions, originalFields, showIssued, signerNote} from '#services/documents'
import {offerSigners} from '#services/from-paper'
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
import {staffedSlotsOf} from '../../planning/schedule/slot.store.ts'
import {hullOf} from '../../planning/schedule/working-time.ts'
import {recordNotes} from '../../signer-notes.ts'
import {engagementOf} from '../programme/programme-reading.ts'
import {approveWhereFree} from '../programme/programme-review.actions.ts'
import {draftLetterPath, draftReportLetter, isDraftLetterOpen} from '../report/draft-letter.page.ts'
import {engagementCorrection, typedOf} from './correction.actions.ts'
import {clearedFrom, stateByDays} from './correction.ts'
import {correctableFields} from './engagement.fields.ts'
import {engagementCrumbs, loadEngagement} from './engagement.routes.ts'
import {type EngagementRow, engagementById} from './engagement.store.ts'
import {engagementsPath, isConsulting} from './engagement.ts'
import {newDaysKind, newDaysLetter, newDaysPath, notifiedDays} from './new-days.paper.ts'
import {noticeLetter, noticeQuestions} from './notice.page.ts'
import {readEngagementFile} from './read-engagement.ts'
import {
  cancelEngagement,
  closeEngagement,
  endFieldwork,
  issueDraft,
  issueNotice,
  lastStepWithdrawal,
  notifyNewDays,
  startFieldwork,
} from './step.actions.ts'

const one = `${engagementsPath}/:id`

const answer = 'comptroller-general/finding-responded'
const law = (deps: Deps) => deadlines(deps, deps.db, {answer}, {days: {rule: answer, name: 'days'}})

/** Returns the default due date for the agency's response to a draft report issued today. */
export const usualResponseDay = async (deps: Deps) => (await law(deps)).dueOn('answer', {issuedOn: deps.clock.today()})

const dayOf = (step: string) => field.actDay({label: `engagement.form.${step}.day`})
const letter = field.text(120, {label: 'engagement.form.letter'})

export function stepRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<EngagementRow>(router, deps, {
    messages: 'engagement',
    load: loadEngagement(deps, 'lead'),
    above: engagementCrumbs,
  })
  const today = () => deps.clock.today()
  const step = {values: () => ({onDay: today()}), version: (row: EngagementRow) => row.version}
  form('notice', {
    path: `${one}/notice`,
    ...step,
    fields: {onDay: dayOf('notice'), letter, ...originalFields},
    page: ({id, state}, t) => ({
      callout:
        state === 'planned' ? draftCallout(t, noticeLetter.name, id, `${engagementsPath}/${id}/notice/print`) : null,
    }),
    questions: async (row, {onDay, letter}) => [
      ...noticeQuestions((await readEngagementFile(deps.db, row, today())).small.slot, onDay),
      ...(await duplicateNumberQuestions(deps.db, letter, onDay, {kind: noticeLetter.name, subjectId: row.id})),
    ],
    async run(tx, {id}, input, {version}) {
      await issueNotice(tx, deps, id, {...input, version})
      // A work programme that was signed before the notice takes effect with the notice.
      await approveWhereFree(tx, {id})
    },
    flash: 'engagement.said.notified',
  })
  form('newDays', {
    path: newDaysPath(':id'),
    async requireOpen(row) {
      if (!(await notifiedDays(deps.db, row))?.differs) throw conflict('engagement.newDays.same')
    },
    values: step.values,
    fields: {onDay: dayOf('notice'), letter, ...originalFields},
    async model({id, unitId}, {page}, ctx) {
      const t = translatorFor(ctx)
      const shown = await page()
      const days = hullOf(await staffedSlotsOf(deps.db, {id, unitId}))
      const {items} = draftCallout(t, newDaysKind, id, `${newDaysPath(id)}/print`)
      const notice = days && {tone: 'info', title: t('engagement.newDays.days', days), text: null, items}
      return {...shown, refused: shown.refused ?? notice}
    },
    questions: async ({id, unitId}, {onDay, letter}) => [
      ...noticeQuestions(await staffedSlotsOf(deps.db, {id, unitId}), onDay),
      ...(await duplicateNumberQuestions(deps.db, letter, onDay, {kind: newDaysKind, subjectId: id})),
    ],
    run: (tx, {id}, input) => notifyNewDays(tx, deps, id, input),
    redirect: (_, {id}) => `${newDaysPath(id)}/print`,
  })
  for (const [name, path, action, flash] of [
    ['start', 'start', startFieldwork, 'engagement.said.started'],
    ['fieldworkEnd', 'fieldwork-end', endFieldwork, 'engagement.said.fieldworkEnded'],
    ['closure', 'closure', closeEngagement, 'engagement.said.closed'],
  ] as const)
    form(name, {
      path: `${one}/${path}`,
      ...step,
      fields: {onDay: dayOf(name)},
      run: (tx, {id}, {onDay}, {version}) => action(tx, id, {onDay, version}),
      flash,
    })
  form('draftReport', {
    path: `${one}/draft-report`,
    ...step,
    fields: {
      onDay: dayOf('draftReport'),
      letter,
      responseDueOn: field.plannedDay({
        label: 'engagement.form.draftReport.due',
        help: 'engagement.form.draftReport.dueHelp',
      }),
      ...originalFields,
    },
    page: (row, t) => ({
      callout: isDraftLetterOpen(row) ? draftCallout(t, draftReportLetter.name, row.id, draftLetterPath(row.id)) : null,
    }),
    questions: ({id}, {onDay, letter}) =>
      duplicateNumberQuestions(deps.db, letter, onDay, {kind: draftReportLetter.name, subjectId: id}),
    widgets: async () => ({responseDueOn: {values: {days: (await law(deps)).number('days', today())}}}),
    values: async () => ({onDay: today(), responseDueOn: await usualResponseDay(deps)}),
    run: (tx, {id}, input, {version}) => issueDraft(tx, deps, id, {...input, version}),
    flash: 'engagement.said.draftIssued',
  })
  form('cancellation', {
    path: `${one}/cancellation`,
    ...step,
    fields: {reason: field.textarea(4000, {label: 'engagement.form.cancellation.reason'})},
    run: (tx, {id}, {reason}, {version}) => cancelEngagement(tx, id, {reason, version}),
    flash: 'engagement.said.cancelled',
  })
  router.get(`${one}/notice/print`, (ctx) => showNotice(ctx, deps))
  router.get(`${newDaysPath(':id')}/print`, (ctx) => showNewDays(ctx, deps))
}

async function showNotice(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await engagementOf(ctx, deps)
  const {last, edition} = (await notifiedDays(deps.db, row)) ?? {}
  const text = last && translatorFor(ctx)('engagement.newDays.sent', {letter: last.letter, day: last.sentOn})
  const since = text ? [{text, href: `${newDaysPath(row.id)}/print?edition=${edition}`}] : []
  const drafting = row.state === 'planned' && !row.notifiedOn
  const warnings = drafting ? await recordNotes(ctx, deps, 'Engagement', row.id) : []
  const questions =
    drafting && !isConsulting(row) ? noticeQuestions(await staffedSlotsOf(deps.db, row), deps.clock.today()) : []
  warnings.push(...questions.map((message) => signerNote(translatorFor(ctx), message)))
  await showIssued(ctx, deps, noticeLetter, row.id, {since: [...since, ...warnings], drafting})
}

async function showNewDays(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await engagementOf(ctx, deps)
  const days = await notifiedDays(deps.db, row)
  const drafting = !days?.last || days.differs
  const since = drafting ? await recordNotes(ctx, deps, 'Engagement', row.id) : []
  await showIssued(ctx, deps, newDaysLetter(), row.id, {drafting, since})
}

export function correctionRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<EngagementRow>(router, deps, {
    messages: 'auditCorrection',
    keyOf: (name) => `auditCorrection.engagement.${name}`,
    load: loadEngagement(deps, 'lead'),
    above: engagementCrumbs,
  })
  const typed = (row: EngagementRow) => typedOf(deps.db, row, deps.clock.today())
  form('correction', {
    path: `${one}/correction`,
    ...correctionForm(deps, engagementCorrection),
    fields: {...correctableFields, reason: correctionReason},
    async adapt(row) {
      const names: string[] = (await typed(row)).names
      return Object.fromEntries(
        Object.keys(correctableFields).flatMap((name) => (names.includes(name) ? [] : [[name, null]])),
      )
    },
    widgets: offerSigners(deps, 'engagement-programme-approved', 'programmeApprovedOn'),
    values: async (row) => (await typed(row)).values,
    async follows(db, {id}, t) {
      const {fieldworkEndedOn = null, draftIssuedOn = null} = (await engagementById(db, id)) ?? {}
      const law = await deadlines(deps, db, {report: 'comptroller-general/audit-report-within-two-months'})
      const days = {reportDueOn: fieldworkEndedOn && law.dueOn('report', {fieldworkEndedOn}), issuedOn: draftIssuedOn}
      return Object.entries(days).map(([name, day]) => ({
        label: t(`auditCorrection.follows.${name}`),
        value: day && t('auditCorrection.day', {day}),
      }))
    },
  })
  form('mistake', {
    path: `${one}/mistake`,
    ...withdrawalForm(deps, lastStepWithdrawal),
    lead: (row, t) => ({
      from: t(`engagement.state.${row.state}`),
      to: t(`engagement.state.${stateByDays({...row, ...clearedFrom[row.state]})}`),
    }),
    page: ({state}, t) => (state === 'response' ? {lead: t('auditCorrection.draft.lead')} : {}),
  })
}
