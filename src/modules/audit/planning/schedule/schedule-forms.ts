// Fields and breadcrumbs shared by the forms for schedule slots and absences.
import type {Translate} from '#core'
import {fullName} from '#thai'
import {field} from '#web'
import type {AuditorRow} from '../auditor/auditor.store.ts'
import {schedulePath} from './slot.ts'

export const scheduleCrumbs = (t: Translate) => [{label: t('schedule.title'), href: schedulePath}]

export const auditorField = {officialId: field.reference({label: 'schedule.slot.auditor'})}

export const buildAuditorSelectOptions = (auditors: readonly AuditorRow[]) => ({
  officialId: {options: auditors.map((row) => ({value: row.id, label: fullName(row)}))},
})

/** Preselects the auditor in a form if there is only one. */
export const preselectSoleAuditor = (auditors: readonly AuditorRow[]) => ({
  officialId: auditors.length === 1 ? auditors[0]?.id : null,
})

export const schedulePeriodFields = {
  fromDay: field.date({label: 'schedule.slot.fromDay'}),
  toDay: field.date({label: 'schedule.slot.toDay'}),
}
