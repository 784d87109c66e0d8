// The fields of a step, which depend on its kind.
import {field} from '#web'
import type {StepKind} from './tables.ts'
import {fieldsOfStep, outcomes, type Part} from './tort-step.ts'

/** What the kind does not have is null, and so is its value. */
export function stepFieldsOf(kind: StepKind) {
  const parts = fieldsOfStep[kind]
  const absent = Object.keys(stepFields).filter((name) => name !== 'onDay' && !(name in parts))
  return {...allFields(kind), ...Object.fromEntries(absent.map((name) => [name, null]))}
}

function allFields(kind: StepKind) {
  const parts = fieldsOfStep[kind]
  const need = (part: Part) => ({optional: !parts[part]})
  const pays = kind === 'order' || kind === 'payment'
  return {
    onDay: field.actDay({help: 'tort.form.onDayHelp'}),
    letter: field.omissible(field.text(120, {...need('letter'), label: `tort.form.letter.${kind}`, width: 'medium'})),
    outcome: field.omissible(field.radios(outcomes, 'tort.outcome')),
    amount: field.omissible(
      field.money(
        {},
        {
          ...need('amount'),
          label: `tort.form.amount.${kind === 'reported' || kind === 'payment' ? kind : 'owed'}`,
          ...(parts.outcome && {help: 'tort.form.whenLiable'}),
        },
      ),
    ),
    occurredOn: field.date({help: 'tort.form.occurredOnHelp', optional: true}),
    persons: field.omissible(
      field.textarea(2000, {
        ...need('persons'),
        label: kind === 'payment' ? 'tort.form.payer' : 'tort.field.persons',
        help: parts.outcome ? 'tort.form.personsWhenLiable' : 'tort.form.personsHelp',
        rows: 3,
      }),
    ),
    nextDueOn: field.plannedDay({
      label: pays ? `tort.form.payBy.${kind}` : 'tort.field.nextDueOn',
      help: kind === 'payment' ? 'tort.form.instalmentHelp' : 'tort.form.nextDueOnHelp',
      optional: true,
    }),
    words: field.omissible(
      field.textarea(4000, {...need('words'), label: parts.words ? 'tort.form.grounds' : 'tort.field.words', rows: 3}),
    ),
  }
}

/** Every field that a step can have. */
export const stepFields = allFields('reported')
