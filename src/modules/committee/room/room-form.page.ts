// The forms opened from the room: notes, recusals and substitutes.
import {type FormState, formPage} from '#web'
import {itemPath} from '../agenda/agenda-item.ts'
import {isOut, recusalWays} from '../agenda/recusal.ts'
import {isOver, meetingPath, roomPath} from '../meeting/meeting.ts'
import type {Sitting} from '../meeting/meeting-file.ts'
import {type MeetingReader, meetingCrumbs} from '../meeting/meeting-reading.ts'
import {grounds} from '../meeting/procedure.ts'
import type {AgendaItemTable} from '../tables.ts'

export function notesFormPage(
  {sitting, item}: {sitting: Sitting; item: AgendaItemTable},
  formState: FormState,
  {t}: MeetingReader,
) {
  return formPage(
    {
      title: t('room.notes'),
      lead: item.title,
      verb: t('room.keepNotes'),
      above: [...meetingCrumbs(sitting.row, t), {label: item.title, href: itemPath(item)}],
      action: `${itemPath(item)}/discussion`,
      back: isOver(sitting.row) ? itemPath(item) : roomPath(sitting.row.id),
      version: item.version,
    },
    [{name: 'discussion', kind: 'textarea', label: 'room.notes', optional: true, rows: 14}],
    formState,
    t,
    {discussion: item.discussion ?? ''},
  )
}

export function recusalFormPage(
  {sitting, item}: {sitting: Sitting; item: AgendaItemTable},
  formState: FormState,
  {t}: MeetingReader,
) {
  const out = new Set(
    sitting.recusals.filter((each) => each.itemId === item.id && isOut(each)).map((each) => each.memberId),
  )
  return formPage(
    {
      title: t('room.recuse.title'),
      lead: t('room.recuse.lead', {title: item.title}),
      verb: t('room.recuse.submit'),
      above: [...meetingCrumbs(sitting.row, t), {label: item.title, href: itemPath(item)}],
      action: `${itemPath(item)}/recusals`,
      back: item.state === 'open' ? roomPath(sitting.row.id) : itemPath(item),
    },
    [
      {
        name: 'memberId',
        kind: 'select',
        label: 'room.recuse.member',
        options: sitting.seats
          .filter(({id, counts}) => counts && !out.has(id))
          .map(({id, name}) => ({value: id, label: name})),
      },
      {
        name: 'way',
        kind: 'radios',
        label: 'room.recuse.way',
        options: recusalWays.map((value) => ({value, label: t(`room.way.${value}`)})),
      },
      {
        name: 'ground',
        kind: 'select',
        label: 'room.recuse.ground',
        options: grounds.map((value) => ({value, label: t(`meeting.ground.${value}`)})),
      },
      {name: 'note', kind: 'textarea', label: 'room.recuse.note', optional: true, max: 2000},
      {
        name: 'keepVotesFor',
        kind: 'number',
        label: 'room.recuse.keepVotesFor',
        help: 'room.recuse.keepVotesForHelp',
        optional: true,
      },
    ],
    formState,
    t,
    {way: 'declared'},
  )
}

export function substituteFormPage(sitting: Sitting, memberId: string, formState: FormState, {t}: MeetingReader) {
  const {row, seats} = sitting
  return formPage(
    {
      title: t('room.substitute.title'),
      lead: t('room.substitute.lead'),
      verb: t('room.substitute.submit'),
      above: meetingCrumbs(row, t),
      action: `${meetingPath(row.id)}/substitutes`,
      back: roomPath(row.id),
    },
    [
      {
        name: 'memberId',
        kind: 'select',
        label: 'room.substitute.member',
        options: seats.filter(({counts}) => counts).map(({id, name}) => ({value: id, label: name})),
      },
      {name: 'substitute', kind: 'text', label: 'room.substitute.name', max: 240},
    ],
    formState,
    t,
    {memberId},
  )
}
