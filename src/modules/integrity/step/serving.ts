// How a paper reached the accused, and from which day he counts as knowing it.
import deemed from '#rules/parameters/deemed-receipt.json' with {type: 'json'}
import {addDays, type Day} from '#thai'
import type {Service} from '../docket/details.ts'
import type {StepSummary} from '../docket/dossier.ts'
import * as ask from './ask.ts'
import type {Refuse} from './step.ts'

/** `order`: any order, of appointment or of a penalty. */
type ServedDocumentKind = keyof typeof deemed
export type Served = {way: Service; knownOn: Day}

/** `onDay` is the day of handing over or posting. */
export const knownOn = (documentKind: ServedDocumentKind, method: Service, onDay: Day): Day =>
  method === 'hand' || method === 'refused' ? onDay : addDays(onDay, deemed[documentKind].days[method])

const labelled = (name: string) => ({label: `serving.${name}`, help: `serving.${name}Help`})

/** For `asks`. */
export const servingAsks = () => ({
  way: ask.one(ask.worded('serving.ways', ['hand', 'refused', 'post', 'post-abroad']), labelled('way')),
  witness: ask.optionalText(240, labelled('witness')),
  posted: ask.optionalText(60, {...labelled('posted'), width: 'medium'}),
})

/** For `details`. A refusal to sign counts only before a witness. */
export function served(
  documentKind: ServedDocumentKind,
  input: {way: Service; onDay: Day; witness: string | null},
  refuse: Refuse,
): Served {
  const {way, onDay, witness} = input
  if (way === 'refused' && witness === null) refuse('witness', 'serving.noWitness')
  return {way, knownOn: knownOn(documentKind, way, onDay)}
}

/** For `says`. */
export const servingSummary = (_at: unknown, {details}: {details: Served}, answers: StepSummary): StepSummary => [
  ...answers,
  {label: 'serving.knownOn', value: {key: 'docket.day', values: {day: details.knownOn}}},
]
