// The form in which an officer enters a complaint. It adds details of the complaint's arrival to the shared complaint
// fields.

import type {Problem} from '#lib'
import {buildAcceptAttribute} from '#lib/file-kinds'
import type {Day} from '#thai'
import {field, type Input} from '#web'
import {buildFieldError} from '#web/fields'
import {complaintChannels, complaintsPath} from '../docket/docket.ts'
import {listOriginProblems} from '../docket/origin.ts'
import {plausibleDateRange} from '../step/ask.ts'
import {buildComplainantFields, complaintContentFields, validateAnonymityChoice} from './letter.ts'

export const newComplaintPath = `${complaintsPath}/new`

const staffChannels = complaintChannels.filter((channel) => channel !== 'web')

/**
 * The channels through which official bodies send complaints. Such a complaint is never anonymous, and its files are
 * stored unchanged.
 */
export const complaintChannelsFromAuthorities: readonly string[] = ['nacc', 'pacc', 'commander']

const optionalWithHelp = {help: true, optional: true} as const
const files = field.files({help: true, accept: buildAcceptAttribute()})
const {title, category, ...account} = complaintContentFields

/** The fields of the complaint form, grouped by heading. */
export const complaintFieldGroups = {
  arrival: {
    channel: field.radios(staffChannels, 'docket.channel', {label: 'docket.field.channel'}),
    receivedOn: field.date({label: 'docket.field.receivedOn', ...plausibleDateRange}),
    sender: field.text(240, optionalWithHelp),
    letter: field.text(120, {...optionalWithHelp, width: 'medium'}),
    centreOn: field.date({...optionalWithHelp, ...plausibleDateRange}),
    handedBy: field.text(240, optionalWithHelp),
  },
  matter: {
    title,
    category,
    accused: field.textarea(4000, {...optionalWithHelp, rows: 2}),
    ...account,
    related: field.text(240, optionalWithHelp),
    files,
  },
  writer: {...buildComplainantFields('intake'), sealedFiles: files},
}
export const complaintEntryFields = {
  ...complaintFieldGroups.arrival,
  ...complaintFieldGroups.matter,
  ...complaintFieldGroups.writer,
}
export type ComplaintEntryInput = Input<typeof complaintEntryFields>

const requiredFieldsByChannel: Record<string, (keyof ComplaintEntryInput)[]> = {
  damrongtham: ['letter', 'centreOn', 'handedBy'],
  nacc: ['letter'],
  pacc: ['letter'],
  commander: ['sender'],
}

/**
 * Validates the complaint form across fields: the complainant's details, the fields that the channel requires or
 * forbids, and the dates.
 */
export function validateComplaintEntry(input: Partial<ComplaintEntryInput>, today: Day): Problem[] {
  const {channel, receivedOn, centreOn} = input
  const needed = requiredFieldsByChannel[channel ?? ''] ?? []
  const unasked: (keyof ComplaintEntryInput)[] = !channel || channel === 'damrongtham' ? [] : ['centreOn', 'handedBy']
  // Reject `sender` for channels through which people complain directly. The sender would then be the complainant,
  // whose identity is confidential, and everyone who reads the docket can see this field.
  if (channel && needed.length === 0) unasked.push('sender')
  return [
    ...validateAnonymityChoice(input),
    ...needed.filter((name) => !input[name]).map((name) => buildFieldError(name, 'intake.problem.needed')),
    ...unasked.filter((name) => input[name]).map((name) => buildFieldError(name, 'intake.problem.unasked')),
    ...(receivedOn && receivedOn > today ? [buildFieldError('receivedOn', 'docket.problem.notYet')] : []),
    ...listOriginProblems({receivedOn, centreOn}, 'centreOn'),
  ]
}
