// The forms for the dated steps that the chief audit executive takes: start and end of fieldwork,
// cancellation and closure. Also the forms that correct and withdraw these steps.
import type {Deps} from '#core'
import {loadRuleDeadlines} from '#modules/compliance'
import {createSignerWidgets} from '#services/signatures'
import {correctionForm, correctionReason, field, formGroup, type Routes, withdrawalForm} from '#web'
import {approvedOnField, buildApprovedOnWidgets} from './approval-date.ts'
import {engagementCorrection, loadEngagementCorrectionValues} from './correction.actions.ts'
import {columnsClearedOnWithdrawal, deriveStateFromDates} from './correction.ts'
import {engagementCorrectionFields} from './engagement.fields.ts'
import {createEngagementLoader, engagementCrumbs} from './engagement.routes.ts'
import {type EngagementRow, engagementById} from './engagement.store.ts'
import {engagementsPath} from './engagement.ts'
import {readEngagementWithRelatedRecords} from './read-engagement.ts'
import {
  cancelEngagement,
  closeEngagement,
  endFieldwork,
  engagementStageWithdrawal,
  startFieldwork,
} from './step.actions.ts'

const engagementRoute = `${engagementsPath}/:id`

const stepDateField = (step: string) => field.actDay({label: `engagement.form.${step}.day`})

export function engagementStepRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<EngagementRow>(router, deps, {
    messages: 'engagement',
    load: createEngagementLoader(deps, 'lead'),
    above: engagementCrumbs,
  })
  const today = () => deps.clock.today()
  const step = {values: () => ({onDay: today()}), version: (row: EngagementRow) => row.version}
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
  form('cancellation', {
    path: `${engagementRoute}/cancellation`,
    ...step,
    fields: {reason: field.textarea(4000, {label: 'engagement.form.cancellation.reason'})},
    run: (tx, {id}, {reason}, {version}) => cancelEngagement(tx, id, {reason, version}),
    flash: 'engagement.said.cancelled',
  })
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
