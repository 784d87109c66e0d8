// The form in which an officer enters a complaint. It adds details of the complaint's arrival to the shared complaint
// fields.

import type {Problem} from '#lib'
import {acceptedFiles} from '#lib/file-kinds'
import type {Day} from '#thai'
import {field, type Input} from '#web'
import {problemAt} from '#web/fields'
import {channels, complaintsPath} from '../docket/docket.ts'
import {usualDays} from '../step/ask.ts'
import {matterFields, signatureProblems, writerFields} from './letter.ts'

export const entryPath = `${complaintsPath}/new`

const entered = channels.filter((channel) => channel !== 'web')

/**
 * The channels through which official bodies send complaints. Such a complaint is never anonymous, and its files are
 * stored unchanged.
 */
export const bodies: readonly string[] = ['nacc', 'pacc', 'commander']

const helped = {help: true, optional: true} as const
const files = field.files({help: true, accept: acceptedFiles()})
const {title, category, ...account} = matterFields

/** The fields of the complaint form, grouped by heading. */
export const entryGroups = {
  arrival: {
    channel: field.radios(entered, 'docket.channel', {label: 'docket.field.channel'}),
    receivedOn: field.date({label: 'docket.field.receivedOn', ...usualDays}),
    sender: field.text(240, helped),
    letter: field.text(120, {...helped, width: 'medium'}),
    centreOn: field.date({...helped, ...usualDays}),
    handedBy: field.text(240, helped),
  },
  matter: {
    title,
    category,
    accused: field.textarea(4000, {...helped, rows: 2}),
    ...account,
    related: field.text(240, helped),
    files,
  },
  writer: {...writerFields('intake'), sealedFiles: files},
}
export const entryFields = {...entryGroups.arrival, ...entryGroups.matter, ...entryGroups.writer}
export type EntryInput = Input<typeof entryFields>

const needs: Record<string, (keyof EntryInput)[]> = {
  damrongtham: ['letter', 'centreOn', 'handedBy'],
  nacc: ['letter'],
  pacc: ['letter'],
  commander: ['sender'],
}

/**
 * Validates the complaint form across fields: the complainant's details, the fields that the channel requires or
 * forbids, and the dates.
 */
export function entryProblems(input: Partial<EntryInput>, today: Day): Problem[] {
  const {channel, receivedOn, centreOn} = input
  const needed = needs[channel ?? ''] ?? []
  const unasked: (keyof EntryInput)[] = !channel || channel === 'damrongtham' ? [] : ['centreOn', 'handedBy']
  // The sender is visible in the docket, so it is rejected for channels where it would be the complainant.
  if (channel && needed.length === 0) unasked.push('sender')
  return [
    ...signatureProblems(input),
    ...needed.filter((name) => !input[name]).map((name) => problemAt(name, 'intake.problem.needed')),
    ...unasked.filter((name) => input[name]).map((name) => problemAt(name, 'intake.problem.unasked')),
    ...(receivedOn && receivedOn > today ? [problemAt('receivedOn', 'docket.problem.notYet')] : []),
    ...(receivedOn && centreOn && centreOn > receivedOn ? [problemAt('centreOn', 'intake.problem.centreLater')] : []),
  ]
}
