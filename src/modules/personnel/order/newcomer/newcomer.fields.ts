// A newcomer is entered in the appointment order itself, which opens the personnel file.
import {field, type Input, toUntranslatedOptions} from '#web'
import {optionalChoice} from '#web/fields'
import {personalDetailFields} from '../../official/change/index.ts'
import {positionLevels} from '../../position/position-level.ts'
import {orderHeadingFields} from '../draft/draft.fields.ts'

const {nationalId, title, firstName, surname, birthDate, education} = personalDetailFields

/** These fields are labelled and validated as on the form for a new official. */
export const newcomerPersonFields = {nationalId, title, firstName, surname, birthDate, education}

export const newcomerFields = {
  positionId: field.reference({label: 'newcomer.field.positionId', help: 'newcomer.help.positionId'}),
  ...newcomerPersonFields,
  toSalary: field.money({}, {label: 'official.field.salary'}),
  toPositionLevel: field.custom(
    {
      kind: 'select',
      label: 'official.field.positionLevel',
      help: 'newcomer.help.level',
      options: toUntranslatedOptions(positionLevels),
      width: 'medium',
      optional: true,
    },
    optionalChoice(positionLevels),
  ),
}

const {effectiveOn, preamble, cites} = orderHeadingFields

export const appointmentHeadingFields = {effectiveOn, preamble, cites}

export type NewcomerInput = Input<typeof newcomerFields>
export type AppointmentInput = NewcomerInput & Input<typeof appointmentHeadingFields>
