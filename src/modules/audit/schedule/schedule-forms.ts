// What the forms of slots and of leave share.
import type {Translate} from '#core'
import {type Day, fullName} from '#thai'
import {field} from '#web'
import {problemAt} from '#web/fields'
import type {AuditorRow} from '../auditor/auditor.store.ts'
import {schedulePath} from './slot.ts'

export const aboveSchedule = (t: Translate) => [{label: t('schedule.title'), href: schedulePath}]

export const auditorField = {officialId: field.reference({label: 'schedule.slot.auditor'})}

export const auditorChoice = (auditors: readonly AuditorRow[]) => ({
  officialId: {options: auditors.map((row) => ({value: row.id, label: fullName(row)}))},
})

/** Chosen from the start if there is nobody else. */
export const onlyAuditor = (auditors: readonly AuditorRow[]) => ({
  officialId: auditors.length === 1 ? auditors[0]?.id : null,
})

export const spanFields = {
  fromDay: field.date({label: 'schedule.slot.fromDay'}),
  toDay: field.date({label: 'schedule.slot.toDay'}),
}

export const checkSpan = ({fromDay, toDay}: {fromDay?: Day; toDay?: Day}) =>
  fromDay && toDay && toDay < fromDay ? [problemAt('toDay', 'audit.problem.endsBeforeItBegins')] : []
