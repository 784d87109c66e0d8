import type {Translate} from '#core'
import {formatDay, fullName} from '#thai'
import {type FieldDefinition, type FormState, formPage, type Option} from '#web'
import type {OfficialRow} from '../../official/official-row.ts'
import {administrations} from '../../position/position.ts'
import {linePath, orderPath, orderPowers, ordersPath} from '../order.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import type {FactsKind} from './facts.ts'

const notKnown = (t: Translate): Option => ({value: '', label: t('order.fact.unknown')})

const answers = (t: Translate): Option[] => [
  {value: 'yes', label: t('layout.yes')},
  {value: 'no', label: t('layout.no')},
  notKnown(t),
]

/** The first values of the form: every question is unanswered. */
export const notKnownYet: Readonly<Record<string, string>> = {
  orderedBy: '',
  delegationCited: '',
  consent: '',
  politicalOrElection: '',
}

const fact = (name: string, kind: FieldDefinition['kind'], more: Partial<FieldDefinition> = {}): FieldDefinition => ({
  name,
  kind,
  label: `order.fact.${name}`,
  help: `order.fact.${name}Help`,
  optional: true,
  ...more,
})

export const consentField = (t: Translate): FieldDefinition => fact('consent', 'radios', {options: answers(t)})

export const delegationField = (t: Translate): FieldDefinition =>
  fact('delegationCited', 'radios', {options: answers(t)})

export const powerField = (t: Translate): FieldDefinition =>
  fact('orderedBy', 'radios', {
    options: [...orderPowers.map((value) => ({value, label: t(`order.power.${value}`)})), notKnown(t)],
  })

export const resignationFields = (t: Translate): FieldDefinition[] => [
  fact('submittedOn', 'date'),
  fact('politicalOrElection', 'radios', {options: answers(t)}),
  fact('heldDays', 'number'),
]

const appointmentFields = (order: OrderTable, t: Translate): FieldDefinition[] => [
  ...(order.origin === 'recorded' ? [powerField(t)] : []),
  delegationField(t),
  fact('administration', 'radios', {
    options: [
      ...administrations.map((value) => ({value, label: t(`position.administration.${value}`)})),
      {value: '', label: t('order.fact.asRegistered')},
    ],
  }),
  fact('lowerLevel', 'radios', {options: answers(t)}),
  consentField(t),
]

export type LineRead = {asked: FactsKind; line: OrderLineTable; order: OrderTable; official: OfficialRow | undefined}

export function lineFactsPage({asked, line, order, official}: LineRead, formState: FormState, t: Translate) {
  const fields = asked === 'resignation' ? resignationFields(t) : appointmentFields(order, t)
  const place = {
    title: t('order.fact.title'),
    lead: t(`order.fact.lead.${asked}`, {name: official ? fullName(official) : ''}),
    verb: t('order.fact.submit'),
    above: [
      {label: t('order.title'), href: ordersPath},
      {label: order.subject, href: orderPath(order.id)},
    ],
    action: `${linePath(line.id)}/facts`,
    back: orderPath(order.id),
    version: order.version,
  }
  return formPage(place, fields, formState, t, storedFacts(line, order))
}

export const answered = (stored: number | null): string => (stored === null ? '' : stored === 1 ? 'yes' : 'no')

const storedFacts = (line: OrderLineTable, order: OrderTable) => ({
  orderedBy: order.orderedBy ?? '',
  delegationCited: answered(order.delegationCited),
  administration: line.administration ?? '',
  lowerLevel: answered(line.lowerLevel),
  consent: answered(line.consent),
  submittedOn: line.submittedOn === null ? '' : formatDay(line.submittedOn, 'th', 'numeric'),
  politicalOrElection: answered(line.politicalOrElection),
  heldDays: line.heldDays === null ? '' : String(line.heldDays),
})
