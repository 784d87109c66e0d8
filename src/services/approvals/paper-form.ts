// The form in which signatures on paper are recorded: a part for each office, and one scan.

import {type Ability, type Deps, mandateKinds} from '#core'
import {signedOriginalFields, signedPaperFieldOptions} from '#services/documents'
import {isSameName} from '#thai'
import {type Ctx, type FormModel, field, translatorFor} from '#web'
import {optionalChoice} from '#web/fields'
import {signatureFields} from './decision.fields.ts'
import {listPreviousSignerNames} from './decision.store.ts'
import {allStepOutcomes, canRecordPaperSignature, currentStep, listLatestApprovalSteps} from './decision.ts'
import {unlistedSignerOption} from './on-paper.actions.ts'
import {type EligibleSigner, listSignersSinceStepBegan} from './paper-signers.ts'
import {findPrintedSignerId} from './request-signer.ts'
import type {DecisionStepTable, DecisionTable} from './tables.ts'

export const scanField = {
  ...signedPaperFieldOptions.scan,
  label: 'decision.paper.scan',
  help: 'decision.paper.scanHelp',
}

/**
 * The fields that identify the signer. Name, capacity and position are read only if the signer is not chosen from the
 * list.
 */
export const signerFields = {
  signer: field.reference({kind: 'radios', label: 'decision.paper.signer', optional: true}),
  signerName: field.text(200, {label: 'decision.paper.signerName', optional: true}),
  signerCapacity: field.select(['holder', ...mandateKinds], 'decision.capacity', {
    label: 'decision.paper.signerCapacity',
    optional: true,
    blank: null,
  }),
  signerPost: field.text(200, {
    label: 'decision.paper.signerPost',
    help: 'decision.paper.signerPostHelp',
    optional: true,
  }),
}

/**
 * The form fields for an approver who may not have signed yet. If the date is left empty, no signature is recorded for
 * that approver.
 */
export const optionalSignatureFields = {
  ...signerFields,
  signedOn: field.date({label: 'decision.paper.signedOn', help: 'decision.paper.laterHelp', optional: true}),
}

const commentField = {
  ...signatureFields.words,
  widget: {...signatureFields.words.widget, label: 'decision.paper.words', rows: 2},
}

export const buildLaterApproverFields = (places: readonly number[]) =>
  field.rows({
    keys: places.map(String),
    fieldsOf: () => ({
      ...optionalSignatureFields,
      outcome: field.withSchema(signatureFields.outcome, optionalChoice(allStepOutcomes)),
      words: commentField,
    }),
  })

export const paperSignatureFields = {
  ...signerFields,
  signedOn: field.date({
    ...signedPaperFieldOptions.date,
    label: 'decision.paper.signedOn',
    help: 'decision.paper.signedOnHelp',
  }),
  ...signatureFields,
  words: commentField,
  later: buildLaterApproverFields([]),
  letter: field.text(120, signedPaperFieldOptions.number),
  scan: field.file({...scanField, optional: true}),
  signerChanges: signedOriginalFields.signerChanges,
}

/**
 * An approval step for which the user can now enter a handwritten signature. `able` lists the step's possible signers.
 * It includes anyone who had that authority at some time since the request reached its current approver. `printedId` is
 * the signer whom the latest printout named.
 */
export type StepOpenForPaperSignature = {step: DecisionStepTable; able: EligibleSigner[]; printedId: string | null}

/**
 * Lists the approval steps for which the user can enter a paper signature. The list starts at the current step and
 * stops before the first that the user may not record. Later opinion steps that nobody can sign are left out, because
 * they will be skipped.
 */
export async function listStepsOpenForPaperSignature(
  deps: Deps,
  ability: Ability,
  decision: DecisionTable,
  steps: DecisionStepTable[],
) {
  const current = currentStep(steps)
  const stops: StepOpenForPaperSignature[] = []
  if (!current) return stops
  for (const step of listLatestApprovalSteps(steps).filter(({place}) => place >= current.place)) {
    const able = await listSignersSinceStepBegan(deps, deps.db, {...step, sinceOn: current.sinceOn}, deps.clock.today())
    if (step !== current && step.kind === 'opinion' && able.length === 0) continue
    if (!canRecordPaperSignature(ability, decision, step)) break
    stops.push({step, able, printedId: await findPrintedSignerId(deps.db, step, decision.subjectId)})
  }
  return stops
}

/**
 * Builds the form controls for choosing who signed an approval step on paper. `named` converts a base name, such as
 * 'signer', to the field's name in the form.
 */
export async function signerWidgets(
  ctx: Ctx,
  {db}: Deps,
  {step, able}: Pick<StepOpenForPaperSignature, 'step' | 'able'>,
  named: (part: string) => string,
) {
  const t = translatorFor(ctx)
  const earlier = await listPreviousSignerNames(db, ctx.state.caller.ability, step)
  const suggestions = earlier.filter((each) => !able.some(({name}) => isSameName(name, each)))
  const listed = able.map(({id, name, capacity, mandate}) => ({
    value: id,
    label: name,
    ...(capacity !== 'holder' && {help: `${mandate?.position ?? ''} ${t(`decision.capacity.${capacity}`)}`}),
  }))
  return {
    [named('signer')]: {
      options: [...listed, {value: unlistedSignerOption, label: t('decision.paper.typed')}],
      optional: false,
    },
    [named('signerName')]: {optional: false, suggestions},
    [named('signerCapacity')]: {optional: false},
  }
}

/**
 * Returns the preselected signer option: the only eligible signer, manual entry if there is none, and among several the
 * one who was printed, or else null.
 */
export const defaultSignerOption = ({able, printedId}: Omit<StepOpenForPaperSignature, 'step'>) =>
  able.length > 1 ? (able.find(({id}) => id === printedId)?.id ?? null) : (able[0]?.id ?? unlistedSignerOption)

const typedParts = ['signerName', 'signerCapacity', 'signerPost']

/** Builds the view model for one signer's section of the form that records signatures made on paper. */
export function buildSignatureSection({list}: FormModel, title: string, named: (part: string) => string) {
  const of = (parts: string[]) => ({list: list.filter(({name}) => parts.some((part) => named(part) === name))})
  return {title, who: of(['signer']), typed: of(typedParts), what: of(['signedOn', 'outcome', 'returnTo', 'words'])}
}

export const pickFormFields = ({list}: FormModel, ...wanted: string[]) => ({
  list: list.filter(({name}) => wanted.includes(name)),
})
