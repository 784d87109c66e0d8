import {field, type Input, type Versioned} from '#web'
import {flag, optionalChoice} from '#web/fields'
import {concernFields} from '../concern/concern.form.ts'
import {listedField} from '../entry/entry.fields.ts'
import {natures} from '../matter/matter.ts'
import {closingFields, fieldLabels} from '../telling/telling.fields.ts'
import {longest, tellingChannels} from '../telling/telling.ts'

export const sortingFields = {
  asksConcern: field.hidden(flag()),
  end: field.radios(['ours', 'advised', 'referred', 'hr'], 'sorting.end', {label: 'sorting.whose'}),
  ...concernFields,
  topic: listedField([]),
  nature: field.select(natures, 'matter.nature'),
  importance: listedField([]),
  urgent: field.checkbox({optional: true}),
  words: field.textarea(longest, {...fieldLabels('sorting'), optional: true}),
  elsewhere: closingFields.elsewhere,
  way: field.custom(
    {kind: 'radios', label: 'sorting.way', help: 'sorting.wayHelp'},
    optionalChoice([...tellingChannels, 'later']),
  ),
}
export type SortingInput = Input<typeof sortingFields>
export type Sorting = Omit<Versioned<typeof sortingFields>, 'asksConcern' | keyof typeof concernFields>
