// The panels about members on a meeting's page: a member's own declarations of interest, and the expected attendance
// for the secretary.
import {type Caller, type Deps, type Translate, translator} from '#core'
import {dispatchPath} from '#services/dispatch'
import {hasMail} from '#services/mail'
import {confirmButton, type Panel, type PanelsFor} from '#web'
import {itemPlaces, visibleItems} from '../agenda/agenda-item.store.ts'
import {itemNumbers, itemPath} from '../agenda/agenda-item.ts'
import {recusalsOf} from '../agenda/recusal.store.ts'
import {declarationPath, isOut} from '../agenda/recusal.ts'
import {isDeclaredBy, isRetractable} from '../agenda/recusal-declaration.actions.ts'
import {recalledOf} from '../room/sitting.ts'
import {leaversOf, releasePaper} from './leaver.mail.ts'
import {type MeetingRow, repliesOf, visibleMeeting} from './meeting.store.ts'
import {meetingSubject} from './meeting.ts'
import {mayEdit} from './meeting-reading.ts'
import {quorumNow} from './procedure.ts'
import {seatsOn} from './seat.store.ts'

export const memberPanels: PanelsFor = async (deps, caller, {subject, id}, lang) => {
  if (subject !== meetingSubject) return []
  const row = await visibleMeeting(deps.db, caller.ability, id)
  if (row?.state !== 'called' && row?.state !== 'open') return []
  const t = translator(lang)
  return [
    ...(await declarationPanels(deps, caller, row, t)),
    ...(row.state === 'called' && mayEdit(row, caller) ? [await expectedPanel(deps, caller, row, t)] : []),
  ]
}

/**
 * Builds the panel of the user's own declarations of interest. Items appear only by number, because a recused member
 * may no longer read them.
 */
async function declarationPanels({db}: Deps, {actor}: Caller, row: MeetingRow, t: Translate): Promise<Panel[]> {
  const places = await itemPlaces(db, row.id)
  const numbers = itemNumbers(places)
  const all = await recusalsOf(db, [...numbers.keys()])
  const declarations = places.flatMap((item) =>
    all
      .filter((recusal) => recusal.itemId === item.id && isOut(recusal) && isDeclaredBy(recusal, actor))
      .map(({id, ground}) => {
        const number = numbers.get(item.id) ?? ''
        const retraction = {
          action: `${declarationPath({id: item.id, meetingId: row.id})}/${id}/retraction`,
          label: t('declaredInterest.retract'),
          what: t('declaredInterest.retractWhat', {number}),
        }
        return {
          number,
          ground: t(`meeting.ground.${ground}`),
          retract: isRetractable(row, item) ? confirmButton(retraction, t) : null,
        }
      }),
  )
  return declarations.length === 0 ? [] : [{view: 'committee/meeting/_declarations', model: {declarations}}]
}

/**
 * Builds the panel of expected attendance from the replies of the members on the meeting's date. A member who has not
 * replied counts as neither attending nor absent.
 */
async function expectedPanel(deps: Deps, {ability}: Caller, row: MeetingRow, t: Translate): Promise<Panel> {
  const {db} = deps
  const seats = (await seatsOn(db, row.committeeId, row.heldOn)).filter(({counts}) => counts)
  const members = seats.map(({id}) => id)
  const replies = (await repliesOf(db, row.id)).filter(({memberId}) => members.includes(memberId))
  const present = new Set(replies.filter(({answer}) => answer !== 'cannot').map(({memberId}) => memberId))
  const quorumWithout = (recused: readonly string[]) =>
    quorumNow({members, present, recused: new Set(recused), recalled: recalledOf(row)})
  const items = (await visibleItems(db, ability, row.id)).filter(({state}) => state === 'waiting')
  const numbers = itemNumbers(await itemPlaces(db, row.id))
  const ids = items.map(({id}) => id)
  const recusals = (await recusalsOf(db, ids)).filter(isOut)
  const leavers = await leaversOf(db, row)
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
      return [{href: itemPath(item), number: numbers.get(item.id) ?? '', text}]
    }),
    leavers: leavers.map(({name}) => name).join(', ') || null,
    release:
      hasMail(deps) && leavers.length > 0 ? dispatchPath({subject: meetingSubject, id: row.id}, releasePaper) : null,
  }
  return {view: 'committee/meeting/_expected', model}
}
