// Form fields for the facts that the law requires about an order entry, some of which are known only later. Null means
// unknown; undefined means not submitted, which keeps the stored value.
import type {z} from 'zod'
import type {Translate} from '#core'
import {field, type Input, optionsOf} from '#web'
import {answer, optionalChoice, optionalThaiDate, optionalWholeNumber} from '#web/fields'
import {administrations} from '../../position/position.ts'
import {orderPowers} from '../order.ts'

const fact = <T>(name: string, widget: field.Widget, schema: z.ZodType<T>) =>
  field.custom({label: `order.fact.${name}`, help: `order.fact.${name}Help`, optional: true, ...widget}, schema)

const radios = (values: readonly string[], keyPrefix: string, none = 'order.fact.unknown') => ({
  kind: 'radios' as const,
  options: (t: Translate) => [...optionsOf(values, keyPrefix, t), {value: '', label: t(none)}],
})

const yesOrNo = radios(['yes', 'no'], 'layout')

export const orderFacts = {
  orderedBy: fact('orderedBy', radios(orderPowers, 'order.power'), optionalChoice(orderPowers).optional()),
  delegationCited: fact('delegationCited', yesOrNo, answer()),
}

export const appointmentFacts = {
  administration: fact(
    'administration',
    radios(administrations, 'position.administration', 'order.fact.asRegistered'),
    optionalChoice(administrations).optional(),
  ),
  lowerLevel: fact('lowerLevel', yesOrNo, answer().optional()),
  consent: fact('consent', yesOrNo, answer()),
}

export const resignationFacts = {
  submittedOn: fact('submittedOn', field.actDay().widget, optionalThaiDate().optional()),
  politicalOrElection: fact('politicalOrElection', yesOrNo, answer().optional()),
  heldDays: fact('heldDays', {kind: 'number'}, optionalWholeNumber(0, 9999).optional()),
}

export const factFields = {...orderFacts, ...appointmentFacts, ...resignationFacts}
export type LineFacts = Partial<Input<typeof factFields>> & {version: number}

/** The first values of a form: every question is unanswered. */
export const notKnownYet = {orderedBy: '', delegationCited: '', consent: '', politicalOrElection: ''}

/** A stored answer as its field shows it. */
export const answered = (stored: number | null): string => (stored === null ? '' : stored === 1 ? 'yes' : 'no')
