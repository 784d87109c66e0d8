// Helpers shared by all pages of a meeting.

import {can, type Deps, type Translate} from '#core'
import {forbidden, idPattern, orNotFound} from '#lib'
import {type Ctx, idParam, type Option, type PageViewerContextWithActor} from '#web'
import {committeeRequirementsOn} from '../committee/committee-kind.ts'
import {type MeetingRow, visibleMeeting} from './meeting.store.ts'
import {meetingPath, meetingSubject, meetingsPath} from './meeting.ts'

/** Loads the meeting whose ID is in the URL. Throws not-found unless the user may see it. */
export async function requireVisibleMeeting(ctx: Ctx, deps: Pick<Deps, 'db'>): Promise<MeetingRow> {
  return orNotFound(await visibleMeeting(deps.db, ctx.state.caller.ability, idParam(ctx)))
}

export const canEditMeeting = (row: MeetingRow, {ability}: Pick<PageViewerContextWithActor, 'ability'>): boolean =>
  can(ability, 'edit', meetingSubject, row)

/** Loads the meeting whose ID is in the URL, and requires permission to edit it. */
export async function requireEditableMeeting(ctx: Ctx, deps: Pick<Deps, 'db'>): Promise<MeetingRow> {
  const row = await requireVisibleMeeting(ctx, deps)
  if (!canEditMeeting(row, ctx.state.caller)) throw forbidden()
  return row
}

export const formatMeetingName = ({committeeName, number, year}: MeetingRow, t: Translate): string =>
  t('meeting.named', {committee: committeeName, number, year})

export const meetingCrumbs = (row: MeetingRow, t: Translate) => [
  {label: t('meeting.many'), href: meetingsPath},
  {label: formatMeetingName(row, t), href: meetingPath(row.id)},
]

export const buildMemberSelectOptions = (seats: readonly {id: string; name: string}[]): Option[] =>
  seats.map(({id, name}) => ({value: id, label: name}))

export const parseOptionalId = (value: unknown): string | null =>
  typeof value === 'string' && idPattern.test(value) ? value : null

/** Returns the rules of the meeting's kind of committee that were in force on the meeting's date. */
export const meetingRequirements = (row: MeetingRow) => committeeRequirementsOn(row.committeeKind, row.heldOn)
