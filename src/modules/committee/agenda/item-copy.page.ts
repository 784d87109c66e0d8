import type {Translate} from '#core'
import {formatDay} from '#thai'
import {type FieldDefinition, type FormState, formPage} from '#web'
import type {MeetingRow} from '../meeting/meeting.store.ts'
import {isOver} from '../meeting/meeting.ts'
import {type MeetingReader, meetingCrumbs} from '../meeting/meeting-reading.ts'
import type {Seat} from '../meeting/seat.store.ts'
import type {AgendaItemTable} from '../tables.ts'
import {itemPath} from './agenda-item.ts'
import type {CopyOut} from './item-copy.store.ts'
import {copiesPath} from './item-copy.ts'
import type {ItemCopyTable} from './tables.ts'

type Of = {row: MeetingRow; item: AgendaItemTable}

/** The register of copies on the item's page; null if the item was never secret. */
export function copiesCard({row, item}: Of, copies: readonly ItemCopyTable[]) {
  if (item.secrecy === 'open' && copies.length === 0) return null
  const path = copiesPath(item)
  return {
    give: item.secrecy !== 'open' && !isOver(row) ? path : null,
    takeBack: copies.some(({returnedOn}) => returnedOn === null) ? `${path}/returns` : null,
    print: copies.some(({returnedOn}) => returnedOn === null) ? `${path}/print` : null,
    rows: copies.map(({number, memberName, givenOn, returnedOn}) => ({number, name: memberName, givenOn, returnedOn})),
  }
}

/** Reminds the secretary, once the meeting is over, of copies that were not returned. */
export const copiesNotice = (out: readonly CopyOut[], t: Translate) => ({
  tone: 'attention',
  title: t('agenda.copy.stillOut', {count: out.length}),
  text: null,
  items: out.map(({itemId, meetingId, number, memberName, title}) => ({
    text: t('agenda.copy.outWith', {number, name: memberName, title}),
    href: `${itemPath({id: itemId, meetingId})}#copies`,
  })),
})

type Shown = Of & {form: 'give' | 'takeBack'; action: string; fields: FieldDefinition[]; day: string}

const copyForm = (
  {row, item, form, action, fields, day}: Shown,
  formState: FormState,
  {t, today, lang}: MeetingReader,
) =>
  formPage(
    {
      title: t(`agenda.copy.${form}.title`),
      lead: t(`agenda.copy.${form}.lead`),
      verb: t(`agenda.copy.${form}.submit`),
      above: [...meetingCrumbs(row, t), {label: item.title, href: itemPath(item)}],
      action,
      back: itemPath(item),
    },
    [...fields, {name: day, kind: 'date', label: `agenda.copy.${day}`}],
    formState,
    t,
    {[day]: formatDay(today, lang, 'numeric')},
  )

export const givingPage = (of: Of, seats: readonly Seat[], formState: FormState, reader: MeetingReader) =>
  copyForm(
    {
      ...of,
      form: 'give',
      action: copiesPath(of.item),
      day: 'givenOn',
      fields: [
        {
          name: 'memberIds',
          kind: 'checkboxes',
          label: 'agenda.copy.members',
          options: seats.map(({id, name}) => ({value: id, label: name})),
        },
      ],
    },
    formState,
    reader,
  )

export const returnPage = (of: Of, out: readonly ItemCopyTable[], formState: FormState, reader: MeetingReader) =>
  copyForm(
    {
      ...of,
      form: 'takeBack',
      action: `${copiesPath(of.item)}/returns`,
      day: 'returnedOn',
      fields: [
        {
          name: 'copyIds',
          kind: 'checkboxes',
          label: 'agenda.copy.many',
          options: out.map(({id, number, memberName}) => ({
            value: id,
            label: reader.t('agenda.copy.with', {number, name: memberName}),
          })),
        },
      ],
    },
    formState,
    reader,
  )
