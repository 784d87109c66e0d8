import type {Translate} from '#core'
import {type FieldDefinition, type FormState, formPage} from '#web'
import type {EngagementTable} from '../../tables.ts'
import {valuesOf} from '../draft/draft.page.ts'
import {crumbsToFinding} from '../finding.page.ts'
import type {FindingRow} from '../finding.store.ts'
import {findingPath, longParts} from '../finding.ts'
import type {FindingEditionTable} from '../tables.ts'
import {amounts, type Content, needsGovernor} from './edition.ts'

type Of = {finding: FindingRow; engagement: EngagementTable}

const placeOf = ({finding, engagement}: Of, kind: FindingEditionTable['kind'], t: Translate) => ({
  title: t(`edition.form.${kind}`),
  lead: t(needsGovernor(engagement) ? 'edition.form.leadDecided' : 'edition.form.lead'),
  verb: t('edition.form.submit'),
  above: crumbsToFinding(finding, t),
  action: `${findingPath(finding.id)}/editions/${kind}`,
  back: findingPath(finding.id),
  version: finding.version,
})

const reason: FieldDefinition = {
  name: 'reason',
  kind: 'textarea',
  label: 'edition.reason',
  help: 'edition.form.reasonHelp',
  max: 4000,
}

export const withdrawalForm = (of: Of, formState: FormState, t: Translate) =>
  formPage(placeOf(of, 'withdrawal', t), [reason], formState, t)

/** `from`: an amendment that was dropped, whose words the form begins with. */
type EditionFormParams = Of & {
  severities: readonly string[]
  usualDays: number
  from: (FindingEditionTable & Content) | null
}

export function amendmentForm(
  {severities, usualDays, from, ...of}: EditionFormParams,
  formState: FormState,
  t: Translate,
) {
  const {finding} = of
  const part = (name: string) => ({name, label: `finding.field.${name}`})
  const options = [...new Set([...severities, finding.severity])].map((word) => ({value: word, label: word}))
  const fields: FieldDefinition[] = [
    reason,
    {...part('title'), kind: 'text', max: 240},
    {...part('severity'), kind: 'select', help: 'finding.form.severityHelp', options},
    ...longParts.map((name): FieldDefinition => ({...part(name), kind: 'textarea', max: 8000, rows: 4})),
    {...part('owner'), kind: 'text', max: 240},
    {...part('dueOn'), kind: 'date'},
    ...amounts.map((name): FieldDefinition => ({...part(name), kind: 'money', optional: true, width: 'medium'})),
    {name: 'answerDays', kind: 'number', label: 'edition.answerDays', help: 'edition.form.answerDaysHelp'},
  ]
  return formPage(placeOf(of, 'amendment', t), fields, formState, t, {
    ...valuesOf({...finding, ...from?.changes}, []),
    ...(from && {reason: from.reason}),
    ...(formState.values === null && {answerDays: String(from?.answerDays ?? usualDays)}),
  })
}
