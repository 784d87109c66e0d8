// Form fields for the legally required details of an order entry, such as whose authority it rests on. Some details
// become known only later, so null means unknown. Undefined means that the field was not submitted, and keeps the
// stored value.
import type {z} from 'zod'
import type {Translate} from '#core'
import {buildTranslatedOptions, field, type Input} from '#web'
import {optionalChoice, optionalThaiDate, optionalWholeNumber, optionalYesNo} from '#web/fields'
import {administrationLevels} from '../../position/position.ts'
import {orderIssuingAuthorities} from '../order.ts'

const fact = <T>(name: string, widget: field.Widget, schema: z.ZodType<T>) =>
  field.custom({label: `order.fact.${name}`, help: `order.fact.${name}Help`, optional: true, ...widget}, schema)

const radios = (values: readonly string[], keyPrefix: string, none = 'order.fact.unknown') => ({
  kind: 'radios' as const,
  options: (t: Translate) => [...buildTranslatedOptions(values, keyPrefix, t), {value: '', label: t(none)}],
})

const yesOrNo = radios(['yes', 'no'], 'layout')

export const orderFactFields = {
  orderedBy: fact(
    'orderedBy',
    radios(orderIssuingAuthorities, 'order.power'),
    optionalChoice(orderIssuingAuthorities).optional(),
  ),
  delegationCited: fact('delegationCited', yesOrNo, optionalYesNo()),
}

export const appointmentFactFields = {
  administration: fact(
    'administration',
    radios(administrationLevels, 'position.administration', 'order.fact.asRegistered'),
    optionalChoice(administrationLevels).optional(),
  ),
  lowerLevel: fact('lowerLevel', yesOrNo, optionalYesNo().optional()),
  consent: fact('consent', yesOrNo, optionalYesNo()),
}

export const resignationFactFields = {
  submittedOn: fact('submittedOn', field.actDay().widget, optionalThaiDate().optional()),
  politicalOrElection: fact('politicalOrElection', yesOrNo, optionalYesNo().optional()),
  heldDays: fact('heldDays', {kind: 'number'}, optionalWholeNumber(0, 9999).optional()),
}

export const orderLineFactFields = {...orderFactFields, ...appointmentFactFields, ...resignationFactFields}
export type OrderLineComplianceAnswers = Partial<Input<typeof orderLineFactFields>> & {version: number}

/** The initial form values for a personnel order's compliance questions, all of them unanswered. */
export const emptyOrderComplianceAnswers = {orderedBy: '', delegationCited: '', consent: '', politicalOrElection: ''}

/** Converts a stored 1, 0 or null to the form value 'yes', 'no' or ''. */
export const toYesNoFormValue = (stored: number | null): string => (stored === null ? '' : stored === 1 ? 'yes' : 'no')
