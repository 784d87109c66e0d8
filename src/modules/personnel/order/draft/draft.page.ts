import type {Translate} from '#core'
import {formatDay} from '#thai'
import {type FieldDefinition, type FormState, formPage} from '#web'
import {reasonField} from '../correction/correction.ts'
import {answered, delegationField, notKnownYet, powerField} from '../facts/facts.page.ts'
import {orderKinds, orderPath, ordersPath, undoes, writtenOrder} from '../order.ts'
import {above, field} from '../order-form.page.ts'
import type {OrderTable} from '../tables.ts'

/** The first values of the form for a new order, and its hidden fields. */
export type Start = {values: Record<string, string>; hidden: {name: string; value: string}[]}

function headFields(correctable: readonly OrderTable[], t: Translate): FieldDefinition[] {
  return [
    field('kind', 'select', {
      label: 'order.kindTitle',
      options: orderKinds.map((value) => ({value, label: t(`order.kind.${value}`)})),
    }),
    field('subject', 'text', {help: 'order.subjectHelp', max: 200}),
    field('effectiveOn', 'date', {help: 'order.effectiveOnHelp'}),
    field('cites', 'textarea', {help: 'order.citesHelp', optional: true, max: 2000}),
    delegationField(t),
    field('correctsOrderId', 'select', {
      help: 'order.correctsHelp',
      optional: true,
      options: correctable.map((row) => ({value: row.id, label: `${writtenOrder(row) ?? ''} ${row.subject}`})),
    }),
    field('secret', 'checkbox', {optional: true}),
  ]
}

const paperFields = (t: Translate): FieldDefinition[] => [
  field('issuer', 'text', {help: 'order.issuerHelp', max: 200}),
  powerField(t),
  field('number', 'text', {max: 40, width: 'medium', help: 'order.numberHelp'}),
  field('numberYear', 'number', {help: 'order.numberYearHelp', optional: true}),
  field('orderedOn', 'date'),
  field('signedByName', 'text', {max: 200}),
  field('signedByPost', 'text', {max: 200}),
]

export function draftForm(correctable: readonly OrderTable[], start: Start, formState: FormState, t: Translate) {
  const labels = {title: t('order.draft.title'), lead: t('order.draft.lead'), verb: t('order.draft.submit')}
  const place = {...labels, above: above(t), action: ordersPath, back: ordersPath, hidden: start.hidden}
  return formPage(place, headFields(correctable, t), formState, t, {...notKnownYet, ...start.values})
}

export function recordForm(correctable: readonly OrderTable[], start: Start, formState: FormState, t: Translate) {
  const labels = {title: t('order.record.title'), lead: t('order.record.lead'), verb: t('order.record.submit')}
  const place = {
    ...labels,
    above: above(t),
    action: `${ordersPath}/recorded`,
    back: ordersPath,
    hidden: start.hidden,
  }
  const values = {...notKnownYet, ...start.values}
  return formPage(place, [...paperFields(t), ...headFields(correctable, t)], formState, t, values)
}

const placeOf = (order: OrderTable, noun: 'heading' | 'correction' | 'discard', t: Translate) => ({
  title: t(`order.${noun}.title`),
  lead: t(`order.${noun}.lead`),
  verb: t(`order.${noun}.submit`),
  above: above(t, order),
  action: `${orderPath(order.id)}/${noun}`,
  back: orderPath(order.id),
  version: order.version,
})

/** The kind of an order cannot be changed here, because its lines depend on it. After the draft, this is a correction. */
export function headingForm(order: OrderTable, correctable: readonly OrderTable[], formState: FormState, t: Translate) {
  const isDraft = order.state === 'draft'
  const fields = [
    ...(order.origin === 'recorded' ? paperFields(t) : []),
    ...headFields(correctable, t).filter(
      ({name}) => name !== 'kind' && (name !== 'correctsOrderId' || (isDraft && undoes(order.kind))),
    ),
    ...(isDraft ? [] : [reasonField]),
  ]
  const day = (of: string | null) => (of === null ? '' : formatDay(of, 'th', 'numeric'))
  const values = {
    subject: order.subject,
    effectiveOn: day(order.effectiveOn),
    cites: order.cites ?? '',
    delegationCited: answered(order.delegationCited),
    orderedBy: order.orderedBy ?? '',
    correctsOrderId: order.correctsOrderId ?? '',
    secret: order.secret === 1 ? 'yes' : '',
    issuer: order.issuer,
    // with its year, so that what follows a stroke of its own is not taken for one
    number: (order.number?.includes('/') ? writtenOrder(order) : order.number) ?? '',
    numberYear: String(order.numberYear ?? ''),
    orderedOn: day(order.orderedOn),
    signedByName: order.signedByName ?? '',
    signedByPost: order.signedByPost ?? '',
  }
  return formPage(placeOf(order, isDraft ? 'heading' : 'correction', t), fields, formState, t, values)
}

export function discardForm(order: OrderTable, formState: FormState, t: Translate) {
  const fields = [{name: 'reason', kind: 'textarea', label: 'order.discard.reason', max: 2000}] as const
  return formPage({...placeOf(order, 'discard', t), grave: true}, fields, formState, t)
}
