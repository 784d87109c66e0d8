// The fields of the forms that change the office's holidays.
import {field, type Input} from '#web'
import {requiredText} from '#web/fields'
import {buddhistYearSchema} from './holiday.ts'
import {hiddenSettingVersionField} from './setting.fields.ts'

const reason = field.textarea(1000, {label: 'setting.reason', help: 'setting.holiday.reasonHelp', rows: 3})

export const newHolidayFields = {
  day: field.date({label: 'setting.holiday.day'}),
  name: field.text(200, {label: 'setting.holiday.name'}),
  reason,
}
export type NewHoliday = Input<typeof newHolidayFields>

export const holidayChangeFields = {reason, version: hiddenSettingVersionField}
export type HolidayChange = Input<typeof holidayChangeFields>

export const holidayYearFields = {
  year: field.custom({kind: 'number', label: 'setting.holiday.yearLabel'}, buddhistYearSchema()),
  days: field.custom(
    {kind: 'textarea', label: 'setting.holiday.days', help: 'setting.holiday.daysHelp', rows: 14},
    requiredText(20_000),
  ),
  reason,
}
