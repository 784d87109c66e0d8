import type {Translate} from '#core'
import {acceptedFiles} from '#lib/file-kinds'
import {type FieldDefinition, type FormState, formPage} from '#web'
import {orderPath, ordersPath} from './order.ts'
import type {OrderTable} from './tables.ts'

export const above = (t: Translate, order?: OrderTable) => [
  {label: t('order.title'), href: ordersPath},
  ...(order ? [{label: order.subject, href: orderPath(order.id)}] : []),
]

/** A field whose label is the word for its name. */
export const field = (
  name: string,
  kind: FieldDefinition['kind'],
  more: Partial<FieldDefinition> = {},
): FieldDefinition => ({
  name,
  kind,
  label: `order.${name}`,
  ...more,
})

export function proposeForm(
  order: OrderTable,
  routes: readonly {id: string; label: string}[],
  formState: FormState,
  t: Translate,
) {
  const back = orderPath(order.id)
  const labels = {title: t('order.propose.title'), lead: t('order.propose.lead'), verb: t('order.propose.submit')}
  const fields: FieldDefinition[] = [
    field('route', 'radios', {
      label: 'order.propose.route',
      options: routes.map(({id, label}) => ({value: id, label: t(label)})),
    }),
    field('note', 'textarea', {label: 'order.propose.note', optional: true, max: 2000}),
  ]
  const place = {...labels, above: above(t, order), action: `${back}/proposal`, back}
  return formPage(place, fields, formState, t, {route: routes[0]?.id ?? ''})
}

/** The usual answers: the order is dated `today` (as a person types it), and signed by whoever approved it. */
export type UsualIssue = {today: string; next: string; signature: readonly string[]}

export function issueForm(
  order: OrderTable,
  {today, next, signature: [name = '', ...post]}: UsualIssue,
  formState: FormState,
  t: Translate,
) {
  const back = orderPath(order.id)
  const labels = {title: t('order.issue.title'), lead: t('order.issue.lead'), verb: t('order.issue.submit')}
  const fields: FieldDefinition[] = [
    field('manner', 'radios', {
      label: 'order.issue.manner',
      options: ['next', 'reserved', 'back-filled'].map((value) => ({value, label: t(`order.issue.${value}`, {next})})),
    }),
    field('number', 'number', {label: 'order.issue.number', help: 'order.issue.numberHelp', optional: true}),
    field('reason', 'textarea', {label: 'order.issue.reason', optional: true, max: 1000}),
    field('orderedOn', 'date'),
    field('signedByName', 'text', {max: 200}),
    field('signedByPost', 'text', {max: 200}),
  ]
  const place = {...labels, above: above(t, order), action: `${back}/issue`, back, version: order.version}
  return formPage(place, fields, formState, t, {
    manner: 'next',
    orderedOn: today,
    signedByName: name.replace(/^\((.*)\)$/, '$1'),
    signedByPost: post.join(' '),
  })
}

export function scanForm(order: OrderTable, formState: FormState, t: Translate) {
  const back = orderPath(order.id)
  const labels = {title: t('order.scanForm.title'), lead: t('order.scanForm.lead'), verb: t('order.scanForm.submit')}
  const fields: FieldDefinition[] = [
    field('file', 'file', {label: 'order.scan', accept: acceptedFiles(['pdf', 'jpg', 'png'])}),
  ]
  return formPage({...labels, above: above(t, order), action: `${back}/scans`, back}, fields, formState, t)
}
