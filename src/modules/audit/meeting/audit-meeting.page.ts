import {confirmButton, type PersonalReader, pageHead} from '#web'
import type {AuditMeetingTable} from '../engagement/tables.ts'
import {above, type FileRead, mayWork} from '../programme/programme-reading.ts'
import {meetingPath, meetingsPath} from './audit-meeting.ts'

export function meetingsPage({engagement, file}: FileRead, rows: readonly AuditMeetingTable[], reader: PersonalReader) {
  const {t} = reader
  const works = mayWork(file, reader)
  const base = meetingsPath(engagement.id)
  return {
    ...pageHead(t('programme.meeting.many'), ...above(engagement, t)),
    lead: t('programme.lead', {title: engagement.title, agency: engagement.agencyName}),
    add: works ? `${base}/new` : null,
    items: rows.map((row) => ({
      id: row.id,
      kind: t(`programme.meeting.kind.${row.kind}`),
      heldOn: row.heldOn,
      place: row.place,
      attendees: row.attendees,
      minutes: row.minutes,
      edit: works ? `${meetingPath(engagement.id, row.id)}/edit` : null,
      print: `${meetingPath(engagement.id, row.id)}/print`,
      removal: works
        ? confirmButton(
            {
              action: `${meetingPath(engagement.id, row.id)}/removal`,
              label: t('programme.meeting.remove'),
              what: t('programme.meeting.removeWhat', {kind: t(`programme.meeting.kind.${row.kind}`), day: row.heldOn}),
              danger: true,
            },
            t,
          )
        : null,
    })),
    next: null,
    total: rows.length,
    empty: {
      why: t('programme.meeting.none'),
      todo: t('programme.meeting.noneTodo'),
      action: works ? {label: t('programme.meeting.new.title'), href: `${base}/new`} : null,
    },
  }
}
