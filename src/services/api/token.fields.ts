// The fields of a new token, for its form and for the command line.
import {z} from 'zod'
import {addYears, type Day} from '#thai'
import {field, type Input} from '#web'
import {multipleChoiceSchema, thaiDate} from '#web/fields'
import {maxTokenNameLength, tokenAccessLevels} from './token.ts'

export const tokenFields = (areas: readonly string[], today: Day) => ({
  name: field.text(maxTokenNameLength, {help: true}),
  areas: field.withSchema(
    field.checkboxes(areas, 'token.areas'),
    multipleChoiceSchema(areas).pipe(z.array(z.string()).min(1, 'form.choiceRequired')),
  ),
  access: field.radios(tokenAccessLevels, 'token.access'),
  lastDay: field.withSchema(
    field.date({help: true}),
    thaiDate().pipe(z.string().refine((day) => day >= today && day <= addYears(today, 1), 'token.withinYear')),
  ),
})

export type TokenInput = Input<ReturnType<typeof tokenFields>>
