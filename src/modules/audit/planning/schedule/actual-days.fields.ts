// The fields for the team's actual days, shared by the form that ends fieldwork and the form on the page of hours.
import {z} from 'zod'
import type {Translate} from '#core'
import {pluckIds} from '#lib'
import {arabicDigits, type Day} from '#thai'
import {field, rowField} from '#web'
import {optionalText} from '#web/fields'
import {
  type ActualDaysInput,
  countRecordedMinutes,
  countScheduledDays,
  proposeActualDays,
  reviewActualDays,
  type TeamWork,
} from './actual-days.ts'
import {formatWorkDays} from './work-hours.ts'

const halfDaysSchema = optionalText(8).transform((text, context) => {
  if (text === null) return null
  const digits = arabicDigits(text).replace(',', '.')
  if (/^(\d{1,3}|\d{0,3}\.[05]0?)$/.test(digits)) return Number(digits)
  context.addIssue({code: 'custom', message: 'actualDays.problem.halves'})
  return z.NEVER
})

export const buildActualDaysField = (auditors: TeamWork['auditors'] = []) =>
  field.rows({
    keys: pluckIds(auditors),
    fieldsOf(key) {
      const auditor = auditors.find(({id}) => id === key)
      const values = auditor && {
        name: auditor.name,
        scheduled: countScheduledDays(auditor),
        recorded: formatWorkDays(countRecordedMinutes(auditor)),
      }
      const help = auditor?.recorded.length ? 'actualDays.help.recorded' : 'actualDays.help.scheduled'
      const widget = {kind: 'text', label: 'actualDays.label', help, width: 'short', max: 8, optional: true} as const
      return {days: field.custom({...widget, ...(values && {values})}, halfDaysSchema)}
    },
  })

export const suggestActualDays = (work: TeamWork) =>
  Object.fromEntries(work.auditors.map((it) => [rowField('days', it.id), String(proposeActualDays(work, it) || '')]))

export const buildActualDaysSection = ({auditors}: TeamWork, t: Translate) => ({
  title: t('actualDays.title'),
  note: auditors.length > 0 ? t('actualDays.note') : null,
  fields: pluckIds(auditors),
})

/** Reviews the figures against a last day of fieldwork that is not stored yet. An impossible date has its own error. */
export function reviewActualDaysUntil(
  work: TeamWork,
  input: {actualDays?: ActualDaysInput | undefined; endedOn?: Day | undefined},
) {
  const {fromDay, toDay: today} = work.period
  const {actualDays = [], endedOn: toDay = ''} = input
  return reviewActualDays({...work, period: {fromDay, toDay}}, fromDay <= toDay && toDay <= today ? actualDays : [])
}
