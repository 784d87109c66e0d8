import type {Deps, Reader, Translate} from '#core'
import {conflict, pluckIds} from '#lib'
import {bangkokDateTime} from '#thai'
import {type Ctx, correctionForm, correctionReason, formGroup, type Routes, withdrawalForm} from '#web'
import {listAgendaItemParties, listAgendaItemPositions} from '../agenda/agenda-item.store.ts'
import {agendaItemRoute, createAgendaItemFormGroup, loadItemWithLiveMeeting} from '../agenda/item-reading.ts'
import {isRecusalActive} from '../agenda/recusal.ts'
import {groupResolutionTasks} from '../assignment/assignment.ts'
import {listUnstartedMeetings, type MeetingRow} from '../meeting/meeting.store.ts'
import {isMeetingFromPaper, meetingPath, meetingRoomPath, readMeetingSafeguards} from '../meeting/meeting.ts'
import {loadLiveMeeting} from '../meeting/meeting-file.ts'
import {buildMemberSelectOptions, meetingCrumbs, requireEditableMeeting} from '../meeting/meeting-reading.ts'
import {loadDecidedItem} from '../resolution/resolution.routes.ts'
import {listResolutionBallots, listResolutionTasks} from '../resolution/resolution.store.ts'
import {assertMinutesUnconfirmed} from '../room/item-in-room.actions.ts'
import {
  assertResolutionWithdrawable,
  meetingNumberCorrection,
  meetingRecordCorrection,
  onlineMeetingSafeguardsCorrection,
  withdrawVote,
} from './correction.actions.ts'
import {
  buildMistakenRecusalsField,
  itemCorrectionFields,
  meetingNumberFields,
  meetingRecordFields,
  meetingSafeguardsCorrectionFields,
  validateAttendees,
  validateMeetingSafeguards,
  validateRetroactiveRecusal,
} from './correction.fields.ts'
import {meetingRecordCorrectionPath, wasAgendaItemOpenedAndClosed} from './correction.ts'
import {correctClosedAgendaItem} from './item-correction.actions.ts'
import {findMismatchedVotes} from './mismatched-votes.ts'
import {
  assertMeetingReopenable,
  meetingEndWithdrawal,
  reopenAgendaItem,
  requireItemReopenable,
} from './reopening.actions.ts'

const formatClockTime = (instant: string | null) => instant && bangkokDateTime(instant).slice(11)

export function correctionRoutes(router: Routes, deps: Deps): void {
  const meetingForm = formGroup(router, deps, {
    messages: 'correction',
    keyOf: (name) => `correction.${name}`,
    load: (ctx) => requireEditableMeeting(ctx, deps),
    above: meetingCrumbs,
  })
  meetingForm('record', {
    path: meetingRecordCorrectionPath(':id'),
    ...correctionForm(deps, meetingRecordCorrection),
    requireOpen: (row, ctx) => requireCorrectable(ctx, deps, row),
    fields: meetingRecordFields,
    async widgets(row, _, {state}) {
      const {seats, stays} = await loadLiveMeeting(deps, row, state.caller)
      const partial = stays.filter(({arrivedAt, leftAt}) => arrivedAt > (row.openedAt ?? '') || leftAt !== row.endedAt)
      const options = buildMemberSelectOptions(seats.filter(({id}) => partial.some(({memberId}) => memberId === id)))
      return {
        came: {options: buildMemberSelectOptions(seats)},
        stayed: options.length > 0 ? {options} : null,
        presiderId: {options: buildMemberSelectOptions(seats.filter(({counts}) => counts))},
      }
    },
    async values(row, {state}) {
      const {seats, stays} = await loadLiveMeeting(deps, row, state.caller)
      const came = pluckIds(seats).filter((id) => stays.some(({memberId}) => memberId === id))
      const hours = row.hours !== 'typed-later' && {
        opened: formatClockTime(row.openedAt),
        ended: formatClockTime(row.endedAt),
      }
      return {...hours, came, presiderId: row.presiderId}
    },
    check: async (input, row, {state}) =>
      validateAttendees(input, pluckIds((await loadLiveMeeting(deps, row, state.caller)).seats)),
    page: (_, t) => ({verb: t('correction.submit')}),
    follows: async (db, {id}, t) => [
      {label: t('correction.mismatched'), value: (await findMismatchedVotes(deps, db, id)).numbers || null},
    ],
    flash: 'meeting.said.corrected',
  })
  meetingForm('number', {
    path: `${meetingPath(':id')}/number`,
    ...correctionForm(deps, meetingNumberCorrection),
    async requireOpen(row, ctx) {
      if (isMeetingFromPaper(row)) throw conflict('pastMeeting.problem.onPaper')
      await requireUnconfirmed(ctx, deps, row.id)
    },
    fields: meetingNumberFields,
  })
  meetingForm('controls', {
    path: `${meetingPath(':id')}/controls`,
    ...correctionForm(deps, onlineMeetingSafeguardsCorrection),
    fields: meetingSafeguardsCorrectionFields,
    messages: 'meeting',
    values: readMeetingSafeguards,
    check: validateMeetingSafeguards,
  })
  meetingForm('reopening', {
    path: `${meetingPath(':id')}/reopening`,
    ...withdrawalForm(deps, meetingEndWithdrawal),
    async requireOpen(row, ctx) {
      assertMeetingReopenable(row)
      await requireUnconfirmed(ctx, deps, row.id)
    },
    page: (row, t) => (row.state === 'ended' ? {lead: t('correction.reopening.endedLead')} : {}),
    follows: countItemsOnOtherAgendas,
  })
  const itemForm = createAgendaItemFormGroup(router, deps, 'correction')
  itemForm('itemReopening', {
    path: `${agendaItemRoute}/reopening`,
    async requireOpen(record, ctx) {
      await requireUnconfirmed(ctx, deps, record.row.id)
      requireItemReopenable(record)
    },
    fields: {reason: correctionReason},
    version: ({item}) => item.version,
    follows: (db, {row}, t) => countItemsOnOtherAgendas(db, row, t),
    run: (tx, {row, item}, input, {version}) => reopenAgendaItem(tx, row.id, item.id, {...input, version}),
    redirect: (_, {row}) => meetingRoomPath(row.id),
  })
  itemForm('item', {
    path: `${agendaItemRoute}/correction`,
    async load(ctx: Ctx) {
      const {row, item, sitting} = await loadItemWithLiveMeeting(ctx, deps)
      const recusals = sitting.recusals.filter((each) => each.itemId === item.id && isRecusalActive(each))
      const recused = recusals.flatMap(({id, memberId}) =>
        sitting.seats.filter((seat) => seat.id === memberId).map(({name}) => ({id, name})),
      )
      const others = sitting.seats.filter(({id, counts}) => counts && !recusals.some(({memberId}) => memberId === id))
      return {row, item, recused, others}
    },
    async requireOpen({row, item}, ctx) {
      await requireUnconfirmed(ctx, deps, row.id)
      if (!wasAgendaItemOpenedAndClosed(item)) throw conflict('correction.problem.notDealtWith')
    },
    fields: itemCorrectionFields,
    messages: 'agenda',
    adapt: ({recused}) => ({recusalIds: buildMistakenRecusalsField(pluckIds(recused))}),
    widgets: ({recused, others}) => ({
      recusalIds: recused.length > 0 ? {options: buildMemberSelectOptions(recused)} : null,
      recusedId: {options: buildMemberSelectOptions(others)},
    }),
    check: validateRetroactiveRecusal,
    values: async ({item}) => ({
      ...item,
      parties: (await listAgendaItemParties(deps.db, [item.id])).map(({name}) => name).join('\n'),
    }),
    version: ({item}) => item.version,
    run: (tx, {row, item}, input, {version}) => correctClosedAgendaItem(tx, row.id, item.id, {...input, version}),
  })
  itemForm('voteWithdrawal', {
    path: `${agendaItemRoute}/vote/withdrawal`,
    load: (ctx) => loadDecidedItem(ctx, deps),
    async requireOpen(record, ctx) {
      await requireUnconfirmed(ctx, deps, record.row.id)
      await assertResolutionWithdrawable(deps.db, record)
    },
    fields: {reason: correctionReason},
    version: ({item}) => item.version,
    follows: async (db, {resolution: {id}}, t) => [
      {
        label: t('resolution.task.many'),
        value:
          groupResolutionTasks(await listResolutionTasks(db, id))
            .map(({what}) => what)
            .join(', ') || null,
      },
      {label: t('correction.ballots'), value: String((await listResolutionBallots(db, id)).length)},
    ],
    run: (tx, {row, item}, {reason}, {version}) => withdrawVote(tx, row.id, item.id, reason, version),
    redirect: (_, {row}) => meetingRoomPath(row.id),
  })
}

/**
 * Asserts that a meeting's record can be corrected.
 * @throws Refusal conflict: the meeting is from paper or has not ended, or its minutes are confirmed
 */
async function requireCorrectable(ctx: Ctx, deps: Deps, row: MeetingRow): Promise<void> {
  const {id, state} = row
  if (isMeetingFromPaper(row)) throw conflict('pastMeeting.problem.onPaper')
  if (state !== 'ended') throw conflict('minutes.problem.notEnded')
  await requireUnconfirmed(ctx, deps, id)
}

const requireUnconfirmed = ({state}: Ctx, {db}: Deps, meetingId: string) =>
  assertMinutesUnconfirmed({db, ability: state.caller.ability}, meetingId)

/**
 * Counts the waiting items on the committee's other upcoming agendas. Titles are omitted, because the user may be
 * recused from some items.
 */
async function countItemsOnOtherAgendas(db: Reader, row: MeetingRow, t: Translate) {
  const others = (await listUnstartedMeetings(db, row.committeeId)).filter(({id}) => id !== row.id)
  return Promise.all(
    others.map(async ({id, number, year}) => ({
      label: t('correction.itemsOf', {number, year}),
      value: String((await listAgendaItemPositions(db, id)).filter(({state}) => state === 'waiting').length),
    })),
  )
}
