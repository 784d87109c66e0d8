import type {Deps} from '#core'
import {deadlines} from '#modules/compliance'
import {offerSigners} from '#services/from-paper'
import type {Routes} from '#web'
import {correctionForm, correctionReason, formGroup, withdrawalForm} from '#web'
import {engagementCorrection, typedOf} from './correction.actions.ts'
import {clearedFrom, stateByDays} from './correction.ts'
import {correctableFields} from './engagement.fields.ts'
import {engagementCrumbs, loadEngagement} from './engagement.routes.ts'
import type {EngagementRow} from './engagement.store.ts'
import {engagementById} from './engagement.store.ts'
import {engagementPath} from './engagement.ts'
import {lastStepWithdrawal} from './step.actions.ts'
export function correctionRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<EngagementRow>(router, deps, {
    messages: 'auditCorrection',
    keyOf: (name) => `auditCorrection.engagement.${name}`,
    load: loadEngagement(deps, 'lead'),
    above: engagementCrumbs,
  })
  const typed = (row: EngagementRow) => typedOf(deps.db, row, deps.clock.today())
  form('correction', {
    path: `${engagementPath(':id')}/correction`,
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
    path: `${engagementPath(':id')}/mistake`,
    ...withdrawalForm(deps, lastStepWithdrawal),
    lead: (row, t) => ({
      from: t(`engagement.state.${row.state}`),
      to: t(`engagement.state.${stateByDays({...row, ...clearedFrom[row.state]})}`),
    }),
    page: ({state}, t) => (state === 'response' ? {lead: t('auditCorrection.draft.lead')} : {}),
  })
}
