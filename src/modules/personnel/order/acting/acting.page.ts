import {offices, type Translate} from '#core'
import type {FieldDefinition, FormState, Option} from '#web'
import {type LineParams, lineFormPage} from '../line/line.page.ts'
import type {OrderTable} from '../tables.ts'

/** The form for who acts, for which office, with which power and until when. */
export function actingForm(
  order: OrderTable,
  {matters, ...params}: LineParams & {matters: readonly Option[]},
  formState: FormState,
  t: Translate,
) {
  const {units} = params
  const mandate = (
    name: string,
    kind: FieldDefinition['kind'],
    more: Partial<FieldDefinition> = {},
  ): FieldDefinition => ({
    name,
    kind,
    label: `mandate.${name}`,
    help: `mandate.${name}Help`,
    ...more,
  })
  const officeOptions = offices.toReversed().map((value) => ({value, label: t(`decision.office.${value}`)}))
  const fields: FieldDefinition[] = [
    mandate('office', 'radios', {options: officeOptions}),
    {name: 'toUnitId', kind: 'select', label: 'order.acting.toUnitId', help: 'mandate.unitHelp', options: units},
    mandate('position', 'text', {max: 200}),
    {name: 'untilOn', kind: 'date', label: 'order.acting.untilOn', help: 'order.acting.untilHelp', optional: true},
    mandate('matters', 'checkboxes', {optional: true, options: matters}),
    mandate('limit', 'money', {optional: true}),
    mandate('agencies', 'checkboxes', {optional: true, options: units}),
  ]
  return lineFormPage(order, params, {title: t('order.line.title'), lead: t('order.line.lead'), fields}, formState, t)
}
