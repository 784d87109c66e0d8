import {type FormState, formPage} from '#web'
import {itemPath} from '../agenda/agenda-item.ts'
import {meetingPath} from '../meeting/meeting.ts'
import type {Sitting} from '../meeting/meeting-file.ts'
import {type MeetingReader, meetingCrumbs} from '../meeting/meeting-reading.ts'
import {voteFields} from '../resolution/resolution.page.ts'
import {tookPart} from '../room/sitting.ts'
import type {AgendaItemTable, BallotTable, ResolutionTable} from '../tables.ts'
import {recordPath, votePath} from './correction.ts'

const hours = new Intl.DateTimeFormat('en-GB', {timeZone: 'Asia/Bangkok', hour: '2-digit', minute: '2-digit'})
const hourOf = (instant: string | null): string => (instant === null ? '' : hours.format(new Date(instant)))

const reason = {name: 'reason', kind: 'textarea' as const, label: 'correction.reason', max: 2000}

export function recordPage({row, seats, stays}: Sitting, formState: FormState, {t}: MeetingReader) {
  const came = new Set(stays.map(({memberId}) => memberId))
  const options = seats.map(({id, name}) => ({value: id, label: name}))
  return formPage(
    {
      title: t('correction.record.title'),
      lead: t('correction.record.lead'),
      verb: t('correction.submit'),
      above: meetingCrumbs(row, t),
      action: recordPath(row.id),
      back: meetingPath(row.id),
      version: row.version,
    },
    [
      {name: 'opened', kind: 'text', label: 'correction.record.opened', width: 'short', max: 20},
      {name: 'ended', kind: 'text', label: 'correction.record.ended', width: 'short', max: 20},
      {name: 'came', kind: 'checkboxes', label: 'correction.record.came', options},
      reason,
    ],
    formState,
    t,
    {
      opened: hourOf(row.openedAt),
      ended: hourOf(row.endedAt),
      came: options.filter(({value}) => came.has(value)).map(({value}) => value),
    },
  )
}

type Decided = {
  sitting: Sitting
  item: AgendaItemTable
  resolution: ResolutionTable
  ballots: readonly BallotTable[]
}

/** The vote is corrected in the way in which it was taken. */
export function voteCorrectionPage(
  {sitting, item, resolution, ballots}: Decided,
  formState: FormState,
  {t}: MeetingReader,
) {
  const {way, votesFor, votesAgainst, casting, text} = resolution
  return formPage(
    {
      title: t('correction.vote.title'),
      lead: item.title,
      verb: t('correction.submit'),
      above: [...meetingCrumbs(sitting.row, t), {label: item.title, href: itemPath(item)}],
      action: votePath(item),
      back: itemPath(item),
      version: item.version,
      hidden: [{name: 'way', value: way}],
    },
    [
      ...voteFields(way, tookPart(sitting, item, sitting.recusals), t),
      {name: 'text', kind: 'textarea', label: 'resolution.field.text', max: 20_000, rows: 5},
      reason,
    ],
    formState,
    t,
    {
      for: String(votesFor),
      against: String(votesAgainst),
      casting: casting ?? '',
      text,
      ...Object.fromEntries(ballots.map(({memberId, choice}) => [`choice-${memberId}`, choice])),
    },
  )
}
