// The form in which the front office records what was signed on paper.
import {z} from 'zod'
import type {Translate} from '#core'
import {acceptedFiles} from '#lib/file-kinds'
import {field, type Upload} from '#web'
import {signatureFields} from './decision.fields.ts'
import {signatureWidgets} from './decision.page.ts'
import type {Entitled} from './entitled.ts'
import type {DecisionStepTable} from './tables.ts'

/** The kinds of file accepted for a scanned or photographed signature. */
export const scans = ['pdf', 'png', 'jpg'] as const

export const paperFields = {
  signer: field.reference({kind: 'radios', label: 'decision.paper.signer'}),
  signedOn: field.date({label: 'decision.paper.signedOn', help: 'decision.paper.signedOnHelp'}),
  ...signatureFields,
  scan: field.custom(
    {kind: 'file', label: 'decision.paper.scan', help: 'decision.paper.scanHelp', accept: acceptedFiles(scans)},
    field.file({optional: true}).schema.pipe(z.custom<Upload>((upload) => upload !== null, 'decision.problem.scan')),
  ),
}

/** `able`: everybody who could sign on some day since the request reached this step. */
export function paperWidgets(step: DecisionStepTable, steps: DecisionStepTable[], able: Entitled[], t: Translate) {
  const options = able.map(({accountId, name, capacity, mandate}) => ({
    value: accountId,
    label: name,
    ...(capacity !== 'holder' && {help: `${mandate?.position ?? ''} ${t(`decision.capacity.${capacity}`)}`}),
  }))
  return {signer: {options}, ...signatureWidgets(step, steps, t), words: {label: 'decision.paper.words'}}
}
