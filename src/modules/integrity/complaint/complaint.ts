// The entry of a complaint by an officer: what it asks beside the letter.

import type {Translate} from '#core'
import type {Problem} from '#lib'
import {acceptedFiles} from '#lib/file-kinds'
import {type Day, readThaiDate} from '#thai'
import {type FieldDefinition, optionsOf, type State} from '#web'
import {choice, optionalText, optionalThaiDate, thaiDate} from '#web/fields'
import {channels, complaintsPath} from '../docket/docket.ts'
import {isTyped, letterFields, letterInput, signatureProblems} from './letter.ts'

export const entryPath = `${complaintsPath}/new`

const entered = channels.filter((channel) => channel !== 'web')

/** These send an official paper: it is no anonymous letter, and its files stay as they came. */
export const bodies: readonly string[] = ['nacc', 'pacc', 'commander']

export const entryInput = letterInput.extend({
  channel: choice(entered),
  receivedOn: thaiDate(),
  sender: optionalText(240),
  letter: optionalText(120),
  handedBy: optionalText(240),
  centreOn: optionalThaiDate(),
  accused: optionalText(4000),
  related: optionalText(240),
})

const needs: Record<string, string[]> = {
  damrongtham: ['letter', 'centreOn', 'handedBy'],
  nacc: ['letter'],
  pacc: ['letter'],
  commander: ['sender'],
}

/** What does not fit together. */
export function entryProblems(body: State['body'], today: Day): Problem[] {
  const problem = (field: string, key: string): Problem => ({field, message: {key}})
  const [receivedOn, centreOn] = [body.receivedOn, body.centreOn].map((typed) => {
    const read = readThaiDate(String(typed ?? ''))
    return read.ok ? read.day : null
  })
  const channel = entered.find((each) => each === body.channel) ?? ''
  const needed = needs[channel] ?? []
  const unasked = channel === '' ? [] : channel === 'damrongtham' ? [] : ['centreOn', 'handedBy']
  // the sender stands in the docket, so it must not be a person who complains
  if (channel !== '' && needed.length === 0) unasked.push('sender')
  return [
    ...signatureProblems(body),
    ...needed.filter((name) => !isTyped(body, name)).map((name) => problem(name, 'intake.problem.needed')),
    ...unasked.filter((name) => isTyped(body, name)).map((name) => problem(name, 'intake.problem.unasked')),
    ...(receivedOn && receivedOn > today ? [problem('receivedOn', 'docket.problem.notYet')] : []),
    ...(receivedOn && centreOn && centreOn > receivedOn ? [problem('centreOn', 'intake.problem.centreLater')] : []),
  ]
}

/** The fields, under their headings. */
export function entryFields(t: Translate): Record<string, FieldDefinition[]> {
  const {matter, writer} = letterFields('intake', t)
  const field = (name: string, kind: FieldDefinition['kind'], more: Partial<FieldDefinition> = {}) => ({
    name,
    kind,
    label: `intake.field.${name}`,
    help: `intake.help.${name}`,
    optional: true,
    ...more,
  })
  const files = {multiple: true, accept: acceptedFiles()}
  return {
    arrival: [
      {
        name: 'channel',
        kind: 'radios',
        label: 'docket.field.channel',
        options: optionsOf(entered, 'docket.channel', t),
      },
      {name: 'receivedOn', kind: 'date', label: 'docket.field.receivedOn'},
      field('sender', 'text', {max: 240}),
      field('letter', 'text', {max: 120, width: 'medium'}),
      field('centreOn', 'date'),
      field('handedBy', 'text', {max: 240}),
    ],
    matter: [
      ...matter.slice(0, 2),
      field('accused', 'textarea', {max: 4000, rows: 2}),
      ...matter.slice(2),
      field('related', 'text', {max: 240}),
      field('files', 'file', files),
    ],
    writer: [...writer, field('sealedFiles', 'file', files)],
  }
}
