// A correction request: the part of their personnel file that an official wants corrected, and the requested values.

import {readJson} from '#lib'
import {arabicDigits, cleanLines, isSamePhoneNumber} from '#thai'
import type {FormValues} from '#web'
import {entriesPath} from '../entry/entry.ts'
import {entryKinds} from '../entry/entry-kind.ts'
import {officialPath} from '../official/official.ts'
import {withCorrectionRequestParam} from '../requested-correction.ts'

/**
 * The sections that a correction request can concern: the entry types, and `file` for the rest. Confidential entry
 * types are excluded, so requests about them are free text.
 */
export const correctableFileSections = [
  'file',
  ...entryKinds.filter(({narrow}) => !narrow).map(({name}) => name),
] as const

/**
 * The general fields for which an official can propose new values. Position, pay and status are changed by orders, so
 * requests about them are free text.
 */
export const correctionRequestableFields = [
  'title',
  'firstName',
  'surname',
  'birthDate',
  'enteredOn',
  'education',
  'phone',
  'email',
] as const

/** The changes that an official requests: for each field, its current value and the requested value as entered. */
type RequestedChanges = Record<string, {was: string; wanted: string}>

const textOf = (value: FormValues[string]): string => (typeof value === 'string' ? cleanLines(value) : '')

/** The fields in which the typed values differ from the present ones. */
export function diffRequestedChanges(
  fields: readonly string[],
  currentValues: FormValues,
  typed: FormValues,
): RequestedChanges | null {
  const differing = fields.flatMap((field) => {
    const was = textOf(currentValues[field])
    const wanted = textOf(typed[field])
    const isSame = field === 'phone' ? isSamePhoneNumber(was, wanted) : arabicDigits(was) === arabicDigits(wanted)
    return isSame || typed[field] === undefined ? [] : [[field, {was, wanted}] as const]
  })
  return differing.length === 0 ? null : Object.fromEntries(differing)
}

export const parseRequestedChanges = (json: string | null): RequestedChanges =>
  json === null ? {} : readJson<RequestedChanges>(json)

/** Parses the values that an official requested, to prefill HR's correction form. */
export const parseRequestedValues = (json: string | null): Record<string, string> =>
  Object.fromEntries(Object.entries(parseRequestedChanges(json)).map(([field, {wanted}]) => [field, wanted]))

export const correctionRequestsPath = '/personnel/correction-requests'

type RequestTarget = {id: string; officialId: string; about: string; entryId: string | null}

/** The address of the form in which HR makes the correction. Saving that form answers the request. */
export function requestCorrectionFormPath(
  {id, officialId, about, entryId}: RequestTarget,
  verb = 'correction',
): string {
  const form =
    about === 'file'
      ? `${officialPath(officialId)}/correction`
      : `${entriesPath(officialId, {name: about})}/${entryId === null ? 'new' : `${entryId}/${verb}`}`
  return withCorrectionRequestParam(form, id)
}

/** The number of days for which an answer to a correction request is shown as new. */
export const daysToShowCorrectionAnswerAsNew = 30
