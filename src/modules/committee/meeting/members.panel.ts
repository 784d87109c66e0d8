// The panels about members on a meeting's page: a member's own declarations of interest, and the expected attendance
// for the secretary.
import {type Caller, type Deps, type Translate, translator} from '#core'
import {dispatchPath} from '#services/dispatch'
import {isMailEnabled} from '#services/mail'
import {confirmButton, type Panel, type PanelLoader} from '#web'
import {listAgendaItemPositions, listVisibleAgendaItems} from '../agenda/agenda-item.store.ts'
import {agendaItemPath, numberAgendaItems} from '../agenda/agenda-item.ts'
import {listItemRecusals} from '../agenda/recusal.store.ts'
import {interestDeclarationPath, isRecusalActive} from '../agenda/recusal.ts'
import {isDeclarationRetractable, isRecusalDeclaredBy} from '../agenda/recusal-declaration.actions.ts'
import {hasReducedQuorum} from '../room/sitting.ts'
import {invitationWithdrawnMailName, listDepartedInvitees} from './leaver.mail.ts'
import {listMeetingReplies, type MeetingRow, visibleMeeting} from './meeting.store.ts'
import {meetingSubject} from './meeting.ts'
import {canEditMeeting} from './meeting-reading.ts'
import {calculateQuorum} from './procedure.ts'
import {listSeatsOnDate} from './seat.store.ts'

export const meetingMemberPanels: PanelLoader = async (deps, caller, {subject, id}, lang) => {
  if (subject !== meetingSubject) return []
  const row = await visibleMeeting(deps.db, caller.ability, id)
  if (row?.state !== 'called' && row?.state !== 'open') return []
  const t = translator(lang)
  return [
    ...(await declarationPanels(deps, caller, row, t)),
    ...(row.state === 'called' && canEditMeeting(row, caller)
      ? [await expectedAttendancePanel(deps, caller, row, t)]
      : []),
  ]
}

/**
 * Builds the panel that lists the conflicts of interest that the user has declared for this meeting. It shows only the
 * agenda items' numbers, because a recused member may no longer read those items.
 */
async function declarationPanels({db}: Deps, {actor}: Caller, row: MeetingRow, t: Translate): Promise<Panel[]> {
  const places = await listAgendaItemPositions(db, row.id)
  const numbers = numberAgendaItems(places)
  const all = await listItemRecusals(db, [...numbers.keys()])
  const declarations = places.flatMap((item) =>
    all
      .filter(
        (recusal) => recusal.itemId === item.id && isRecusalActive(recusal) && isRecusalDeclaredBy(recusal, actor),
      )
      .map(({id, ground}) => {
        const number = numbers.get(item.id) ?? ''
        const retraction = {
          action: `${interestDeclarationPath({id: item.id, meetingId: row.id})}/${id}/retraction`,
          label: t('declaredInterest.retract'),
          what: t('declaredInterest.retractWhat', {number}),
        }
        return {
          number,
          ground: t(`meeting.ground.${ground}`),
          retract: isDeclarationRetractable(row, item) ? confirmButton(retraction, t) : null,
        }
      }),
  )
  return declarations.length === 0 ? [] : [{view: 'committee/meeting/_declarations', model: {declarations}}]
}

/**
 * Builds the panel of expected attendance from the replies of the members on the meeting's date. A member who has not
 * replied counts as neither attending nor absent.
 */
async function expectedAttendancePanel(deps: Deps, {ability}: Caller, row: MeetingRow, t: Translate): Promise<Panel> {
  const {db} = deps
  const seats = (await listSeatsOnDate(db, row.committeeId, row.heldOn)).filter(({counts}) => counts)
  const members = seats.map(({id}) => id)
  const replies = (await listMeetingReplies(db, row.id)).filter(({memberId}) => members.includes(memberId))
  const present = new Set(replies.filter(({answer}) => answer !== 'cannot').map(({memberId}) => memberId))
  const quorumWithout = (recused: readonly string[]) =>
    calculateQuorum({members, present, recused: new Set(recused), recalled: hasReducedQuorum(row)})
  const items = (await listVisibleAgendaItems(db, ability, row.id)).filter(({state}) => state === 'waiting')
  const numbers = numberAgendaItems(await listAgendaItemPositions(db, row.id))
  const ids = items.map(({id}) => id)
  const recusals = (await listItemRecusals(db, ids)).filter(isRecusalActive)
  const leavers = await listDepartedInvitees(db, row)
  const model = {
    ...quorumWithout([]),
    absent: replies.length - present.size,
    unanswered: members.length - replies.length,
    items: items.flatMap((item) => {
      const out = seats.filter(({id}) => recusals.some((each) => each.itemId === item.id && each.memberId === id))
      if (out.length === 0) return []
      const {present, needed} = quorumWithout(out.map(({id}) => id))
      const names = out.map(({name}) => name).join(', ')
      const text = t('memberActs.expected.without', {names, present, needed})
      return [{href: agendaItemPath(item), number: numbers.get(item.id) ?? '', text}]
    }),
    leavers: leavers.map(({name}) => name).join(', ') || null,
    release:
      isMailEnabled(deps) && leavers.length > 0
        ? dispatchPath({subject: meetingSubject, id: row.id}, invitationWithdrawnMailName)
        : null,
  }
  return {view: 'committee/meeting/_expected', model}
}
