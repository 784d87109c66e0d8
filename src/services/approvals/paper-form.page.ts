// Two forms about a signature: what the front office records from paper, and the proposer's recall.

import type {Translate} from '#core'
import {acceptedFiles} from '#lib/file-kinds'
import {type FieldDefinition, type FormState, formPage} from '#web'
import {type Known, signatureFields, usualAnswer} from './decision.page.ts'
import {decisionPath, decisionsPath} from './decision.ts'
import type {Entitled} from './entitled.ts'
import type {DecisionStepTable} from './tables.ts'

function page(
  key: string,
  decision: Known,
  fields: FieldDefinition[],
  action: string,
  formState: FormState,
  t: Translate,
  values: FormState['values'] = usualAnswer,
) {
  const back = decisionPath(decision.id)
  const above = [
    {label: t('decision.nav'), href: decisionsPath},
    {label: decision.title, href: back},
  ]
  const labels = {title: t(`${key}.title`), lead: t(`${key}.lead`), verb: t(`${key}.submit`)}
  return formPage(
    {...labels, above, action: `${back}/${action}`, back, version: decision.version},
    fields,
    formState,
    t,
    values,
  )
}

/** `able`: everybody who could sign on some day since the request reached this step. */
export function paperForm(
  read: {decision: Known; step: DecisionStepTable; steps: DecisionStepTable[]; able: Entitled[]},
  formState: FormState,
  t: Translate,
) {
  const {decision, step, steps, able} = read
  const capacity = ({capacity, mandate}: Entitled) =>
    capacity === 'holder' ? null : `${mandate?.position ?? ''} ${t(`decision.capacity.${capacity}`)}`
  const fields: FieldDefinition[] = [
    {
      name: 'signer',
      kind: 'radios',
      label: 'decision.paper.signer',
      options: able.map((who) => {
        const help = capacity(who)
        return {value: who.accountId, label: who.name, ...(help === null ? {} : {help})}
      }),
    },
    {name: 'signedOn', kind: 'date', label: 'decision.paper.signedOn', help: 'decision.paper.signedOnHelp'},
    ...signatureFields(step, steps, {outcome: 'decision.paper.outcome', words: 'decision.paper.words'}, t),
    {
      name: 'scan',
      kind: 'file',
      label: 'decision.paper.scan',
      help: 'decision.paper.scanHelp',
      accept: acceptedFiles(scans),
    },
  ]
  const [only] = able
  const values = only && able.length === 1 ? {...usualAnswer, signer: only.accountId} : usualAnswer
  return page('decision.paper', decision, fields, 'paper', formState, t, values)
}

/** The kinds of file accepted for a scanned or photographed signature. */
export const scans = ['pdf', 'png', 'jpg'] as const

export const recallForm = (decision: Known, formState: FormState, t: Translate) =>
  page(
    'decision.recall',
    decision,
    [{name: 'reason', kind: 'textarea', label: 'decision.recall.reason', max: 2000}],
    'recall',
    formState,
    t,
  )
