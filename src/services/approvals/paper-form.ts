// The form in which signatures on paper are recorded: a part for each office, and one scan.

import type {Ability, Deps} from '#core'
import {
  buildCapacityWidgets,
  buildSignerWidget,
  optionalSignerField,
  type Signer,
  signedPaperFieldOptions,
  signerCapacityFields,
  signerChangesField,
} from '#services/signatures'
import {type FormModel, field} from '#web'
import {optionalChoice} from '#web/fields'
import {signatureFields} from './decision.fields.ts'
import {allStepOutcomes, canRecordPaperSignature, currentStep, listLatestApprovalSteps} from './decision.ts'
import {excludeBarredDelegates, findPrintedSignerId, listStepSigners} from './request-signer.ts'
import type {DecisionStepTable, DecisionTable} from './tables.ts'

export const scanField = {
  ...signedPaperFieldOptions.scan,
  label: 'decision.paper.scan',
  help: 'decision.paper.scanHelp',
}

const signerFields = {signer: optionalSignerField, ...signerCapacityFields}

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
  signerChanges: signerChangesField,
}

/**
 * An approval step for which the user can now enter a handwritten signature. `able` lists the step's possible signers.
 * It includes anyone who had that authority at some time since the request reached its current approver. `printedId` is
 * the signer whom the latest printout named.
 */
export type StepOpenForPaperSignature = {step: DecisionStepTable; able: Signer[]; printedId: string | null}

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
    const signers = await listStepSigners(deps, deps.db, step, {since: current.sinceOn ?? deps.clock.today()})
    const able = await excludeBarredDelegates(deps, deps.db, step, signers)
    if (step !== current && step.kind === 'opinion' && able.length === 0) continue
    if (!canRecordPaperSignature(ability, decision, step)) break
    stops.push({step, able, printedId: await findPrintedSignerId(deps.db, step, decision.subjectId)})
  }
  return stops
}

/** Builds the widgets that choose who signed a step. `named` converts a base name to the field's name in the form. */
export function buildStepSignerWidgets(able: readonly Signer[], named: (part: string) => string) {
  const signer = buildSignerWidget(
    able.map((each) => ({...each, choice: each.id})),
    true,
  )
  return {...buildCapacityWidgets(signer, named), [named('signer')]: {...signer, optional: false}}
}

/** Returns the preselected signer: the only one, or among several the one who was printed. */
export const defaultSignerOption = ({able, printedId}: Omit<StepOpenForPaperSignature, 'step'>) =>
  able.find(({id}) => able.length === 1 || id === printedId)?.id ?? null

/** Builds the view model for one signer's section of the form that records signatures made on paper. */
export const buildSignatureSection = (form: FormModel, title: string, named: (part: string) => string) => ({
  title,
  fields: pickFormFields(
    form,
    ...[...Object.keys(optionalSignatureFields), ...Object.keys(signatureFields)].map(named),
  ),
})

export const pickFormFields = ({list}: FormModel, ...wanted: string[]) => ({
  list: list.filter(({name}) => wanted.includes(name)),
})
