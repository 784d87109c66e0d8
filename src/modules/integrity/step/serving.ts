// Records how a document was served on the accused, and the date on which it is deemed served.
import deemed from '#rules/parameters/deemed-receipt.json' with {type: 'json'}
import {addDays, type Day} from '#thai'
import type {DocumentServiceMethod} from '../docket/details.ts'
import type {StepSummary} from '../docket/dossier.ts'
import * as ask from './ask.ts'
import type {FieldErrorCallback} from './step.ts'

/** The type of document served. `order` covers both appointment orders and penalty orders. */
type ServedDocumentKind = keyof typeof deemed
export type DocumentServiceDetails = {way: DocumentServiceMethod; knownOn: Day}

/** Returns the date on which a document is deemed served. `onDay` is the date on which it was handed over or posted. */
export const calculateDeemedServiceDate = (
  documentKind: ServedDocumentKind,
  method: DocumentServiceMethod,
  onDay: Day,
): Day => (method === 'hand' || method === 'refused' ? onDay : addDays(onDay, deemed[documentKind].days[method]))

const fieldLabels = (name: string) => ({label: `serving.${name}`, help: `serving.${name}Help`})

/** Builds the form questions on how a document was served, for use as a step kind's `asks`. */
export const buildDocumentDeliveryQuestions = () => ({
  way: ask.singleChoice(
    ask.translatedChoices('serving.ways', ['hand', 'refused', 'post', 'post-abroad']),
    fieldLabels('way'),
  ),
  witness: ask.optionalText(240, fieldLabels('witness')),
  posted: ask.optionalText(60, {...fieldLabels('posted'), width: 'medium'}),
})

/**
 * Builds the details to store when a document is delivered to the accused: the method, and the date on which it legally
 * counts as delivered. If the accused refused to sign for it, a witness is required.
 */
export function buildDocumentServiceDetails(
  documentKind: ServedDocumentKind,
  input: {way: DocumentServiceMethod; onDay: Day; witness: string | null},
  refuse: FieldErrorCallback,
): DocumentServiceDetails {
  const {way, onDay, witness} = input
  if (way === 'refused' && witness === null) refuse('witness', 'serving.noWitness')
  return {way, knownOn: calculateDeemedServiceDate(documentKind, way, onDay)}
}

/**
 * Appends to a docket step's summary the date on which the document legally counts as delivered to the accused. Pass
 * this function as `says` when defining a step.
 */
export const appendDeemedServiceDate = (
  _at: unknown,
  {details}: {details: DocumentServiceDetails},
  answers: StepSummary,
): StepSummary => [...answers, {label: 'serving.knownOn', value: {key: 'docket.day', values: {day: details.knownOn}}}]
