// The form fields for recording the hours that an auditor worked.
import {z} from 'zod'
import {arabicDigits} from '#thai'
import {field, type Input} from '#web'
import {optionalText, requiredText} from '#web/fields'

const maxHours = 24

/**
 * Builds a schema that parses hours (`1.5`, `0:45`, `๒.๒๕`) into minutes. The value must be a multiple of 15 minutes.
 */
const quarterHoursSchema = () =>
  requiredText(8).transform((text, context) => {
    const minutes = parseQuarterHours(arabicDigits(text).replace(',', '.'))
    if (minutes !== null) return minutes
    context.addIssue({code: 'custom', message: 'programme.problem.quarters'})
    return z.NEVER
  })

function parseQuarterHours(text: string): number | null {
  const clock = /^(\d{1,2}):(\d{2})$/.exec(text)
  const minutes = clock
    ? Number(clock[1]) * 60 + Number(clock[2])
    : /^\d{1,2}(\.\d{1,2})?$/.test(text)
      ? Number(text) * 60
      : 0
  return minutes > 0 && minutes <= maxHours * 60 && minutes % 15 === 0 ? minutes : null
}

export const workHoursFields = {
  officialId: field.custom({kind: 'select'}, optionalText(26)),
  workedOn: field.actDay(),
  hours: field.custom(
    {kind: 'text', help: 'programme.hours.field.hoursHelp', width: 'short', max: 8},
    quarterHoursSchema(),
  ),
  what: field.text(240),
}
export type HoursInput = Input<typeof workHoursFields>
