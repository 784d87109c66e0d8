import {categories, lineOfCommand} from '#modules/integrity'
import {field, type Versioned} from '#web'

export const handoverFields = {
  against: field.textarea(1000, {label: 'handover.against', help: 'handover.againstHelp', rows: 2}),
  category: field.radios(categories, 'docket.category', {label: 'docket.field.category'}),
  named: field.checkboxes(lineOfCommand, 'docket.desk', {
    label: 'intake.field.named',
    help: 'intake.help.named',
    optional: true,
  }),
}
export type Handover = Versioned<typeof handoverFields>
