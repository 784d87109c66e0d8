import {field, type Input} from '#web'
import {optionalText} from '#web/fields'
import {pictureFields} from './pictures.ts'
import {readCoordinates} from './visit.ts'

export const longestPlace = 240

export const visitFields = {
  visitedOn: field.actDay({label: 'matter.field.visitedOn'}),
  place: field.text(longestPlace),
  coordinates: field.custom(
    {kind: 'text', max: 60, help: true, optional: true},
    optionalText(60)
      .refine((typed) => typed === null || readCoordinates(typed) !== null, 'siteVisit.problem.coordinates')
      .transform((typed) => typed && readCoordinates(typed)),
  ),
  visitors: field.textarea(2000, {help: true, rows: 3}),
  found: field.textarea(16_000, {help: true, rows: 8}),
  ...pictureFields,
}
export type VisitInput = Input<typeof visitFields>
