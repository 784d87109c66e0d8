import type {Translate} from '#core'
import type {FieldDefinition, FormState} from '#web'
import {type LineParams, lineFormPage} from '../line/line.page.ts'
import type {OrderTable} from '../tables.ts'

/** Whose contract is renewed and until when. */
export function renewalForm(order: OrderTable, params: LineParams, formState: FormState, t: Translate) {
  const fields: FieldDefinition[] = [
    {name: 'untilOn', kind: 'date', label: 'order.renewal.untilOn'},
    {
      name: 'contractNumber',
      kind: 'text',
      label: 'order.renewal.contractNumber',
      help: 'order.renewal.contractNumberHelp',
      optional: true,
      max: 60,
    },
  ]
  return lineFormPage(
    order,
    params,
    {title: t('order.renewal.title'), lead: t('order.renewal.lead'), fields},
    formState,
    t,
  )
}
