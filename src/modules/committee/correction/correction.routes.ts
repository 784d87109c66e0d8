import type {Deps, Reader, Translate} from '#core'
import {conflict, idsOf, readJson} from '#lib'
import {bangkokMinute} from '#thai'
import {type Ctx, correctionForm, correctionReason, formGroup, type Routes, withdrawalForm} from '#web'
import {itemPlaces, partiesOf} from '../agenda/agenda-item.store.ts'
import {itemForms, itemInRoom, itemRoute} from '../agenda/item-reading.ts'
import {isOut} from '../agenda/recusal.ts'
import {groupedTasks} from '../assignment/assignment.ts'
import {type MeetingRow, meetingsNotBegun} from '../meeting/meeting.store.ts'
import {isFromPaper, meetingPath, roomPath} from '../meeting/meeting.ts'
import {readSitting} from '../meeting/meeting-file.ts'
import {editableMeetingOf, meetingCrumbs, seatOptions} from '../meeting/meeting-reading.ts'
import {choiceRows, countWidgets} from '../resolution/resolution.fields.ts'
import {voteQuestions} from '../resolution/resolution.page.ts'
import {decidedItem} from '../resolution/resolution.routes.ts'
import {ballotsOf, tasksOf} from '../resolution/resolution.store.ts'
import {assertUnconfirmed} from '../room/item-in-room.actions.ts'
import {tookPart} from '../room/sitting.ts'
import type {ResolutionTable} from '../tables.ts'
import {
  controlsCorrection,
  correctVote,
  numberCorrection,
  recordCorrection,
  requireWithdrawable,
  withdrawVote,
} from './correction.actions.ts'
import {
  checkLateRecusal,
  controlsFields,
  itemCorrectionFields,
  numberFields,
  recordFields,
  voteCorrectionFields,
  wrongRecusals,
} from './correction.fields.ts'
import {recordPath, votePath, wasDealtWith} from './correction.ts'
import {correctItem} from './item-correction.actions.ts'
import {mismatchedVotes} from './mismatched-votes.ts'
import {endingWithdrawal, reopenItem, requireItemReopenable, requireReopenable} from './reopening.actions.ts'

const hourOf = (instant: string | null) => instant && bangkokMinute(instant).slice(11)

/**
 * Returns a resolution's voting method. A resolution from paper has none, and gets `assent` as a placeholder because
 * its form never opens.
 */
const methodOf = ({way}: ResolutionTable) => (way === 'minutes' ? 'assent' : way)

export function correctionRoutes(router: Routes, deps: Deps): void {
  const meetingForm = formGroup(router, deps, {
    messages: 'correction',
    keyOf: (name) => `correction.${name}`,
    load: (ctx) => editableMeetingOf(ctx, deps),
    above: meetingCrumbs,
  })
  meetingForm('record', {
    path: recordPath(':id'),
    ...correctionForm(deps, recordCorrection),
    requireOpen: (row, ctx) => requireCorrectable(ctx, deps, row),
    fields: recordFields,
    async widgets(row, _, {state}) {
      const {seats, stays} = await readSitting(deps, row, state.caller)
      const partial = stays.filter(({arrivedAt, leftAt}) => arrivedAt > (row.openedAt ?? '') || leftAt !== row.endedAt)
      const options = seatOptions(seats.filter(({id}) => partial.some(({memberId}) => memberId === id)))
      return {
        came: {options: seatOptions(seats)},
        stayed: options.length > 0 ? {options} : null,
        presiderId: {options: seatOptions(seats.filter(({counts}) => counts))},
      }
    },
    async values(row, {state}) {
      const {seats, stays} = await readSitting(deps, row, state.caller)
      const came = idsOf(seats).filter((id) => stays.some(({memberId}) => memberId === id))
      const hours = row.hours !== 'typed-later' && {opened: hourOf(row.openedAt), ended: hourOf(row.endedAt)}
      return {...hours, came, presiderId: row.presiderId}
    },
    page: (_, t) => ({verb: t('correction.submit')}),
    follows: async (db, {id}, t) => [
      {label: t('correction.mismatched'), value: (await mismatchedVotes(deps, db, id)).numbers || null},
    ],
    flash: 'meeting.said.corrected',
  })
  meetingForm('number', {
    path: `${meetingPath(':id')}/number`,
    ...correctionForm(deps, numberCorrection),
    async requireOpen(row, ctx) {
      if (isFromPaper(row)) throw conflict('pastMeeting.problem.onPaper')
      await requireUnconfirmed(ctx, deps, row.id)
    },
    fields: numberFields,
  })
  meetingForm('controls', {
    path: `${meetingPath(':id')}/controls`,
    ...correctionForm(deps, controlsCorrection),
    fields: controlsFields,
    messages: 'meeting',
    values: (row) => ({controls: readJson(row.electronicControls ?? '[]')}),
  })
  meetingForm('reopening', {
    path: `${meetingPath(':id')}/reopening`,
    ...withdrawalForm(deps, endingWithdrawal),
    async requireOpen(row, ctx) {
      requireReopenable(row)
      await requireUnconfirmed(ctx, deps, row.id)
    },
    page: (row, t) => (row.state === 'ended' ? {lead: t('correction.reopening.endedLead')} : {}),
    follows: otherAgendas,
  })
  const itemForm = itemForms(router, deps, 'correction')
  itemForm('itemReopening', {
    path: `${itemRoute}/reopening`,
    async requireOpen(record, ctx) {
      await requireUnconfirmed(ctx, deps, record.row.id)
      requireItemReopenable(record)
    },
    fields: {reason: correctionReason},
    version: ({item}) => item.version,
    follows: (db, {row}, t) => otherAgendas(db, row, t),
    run: (tx, {row, item}, input, {version}) => reopenItem(tx, row.id, item.id, {...input, version}),
    redirect: (_, {row}) => roomPath(row.id),
  })
  itemForm('item', {
    path: `${itemRoute}/correction`,
    async load(ctx: Ctx) {
      const {row, item, sitting} = await itemInRoom(ctx, deps)
      const recusals = sitting.recusals.filter((each) => each.itemId === item.id && isOut(each))
      const recused = recusals.flatMap(({id, memberId}) =>
        sitting.seats.filter((seat) => seat.id === memberId).map(({name}) => ({id, name})),
      )
      const others = sitting.seats.filter(({id, counts}) => counts && !recusals.some(({memberId}) => memberId === id))
      return {row, item, recused, others}
    },
    async requireOpen({row, item}, ctx) {
      await requireUnconfirmed(ctx, deps, row.id)
      if (!wasDealtWith(item)) throw conflict('correction.problem.notDealtWith')
    },
    fields: itemCorrectionFields,
    messages: 'agenda',
    adapt: ({recused}) => ({recusalIds: wrongRecusals(idsOf(recused))}),
    widgets: ({recused, others}) => ({
      recusalIds: recused.length > 0 ? {options: seatOptions(recused)} : null,
      recusedId: {options: seatOptions(others)},
    }),
    check: checkLateRecusal,
    values: async ({item}) => ({
      ...item,
      parties: (await partiesOf(deps.db, [item.id])).map(({name}) => name).join('\n'),
    }),
    version: ({item}) => item.version,
    run: (tx, {row, item}, input, {version}) => correctItem(tx, row.id, item.id, {...input, version}),
  })
  itemForm('voteWithdrawal', {
    path: `${itemRoute}/vote/withdrawal`,
    load: (ctx) => decidedItem(ctx, deps),
    async requireOpen(record, ctx) {
      await requireUnconfirmed(ctx, deps, record.row.id)
      await requireWithdrawable(deps.db, record)
    },
    fields: {reason: correctionReason},
    version: ({item}) => item.version,
    follows: async (db, {resolution: {id}}, t) => [
      {
        label: t('resolution.task.many'),
        value:
          groupedTasks(await tasksOf(db, id))
            .map(({what}) => what)
            .join(', ') || null,
      },
      {label: t('correction.ballots'), value: String((await ballotsOf(db, id)).length)},
    ],
    run: (tx, {row, item}, {reason}, {version}) => withdrawVote(tx, row.id, item.id, reason, version),
    redirect: (_, {row}) => roomPath(row.id),
  })
  // A vote is corrected with the same voting method by which it was taken.
  itemForm('vote', {
    path: votePath({meetingId: ':id', id: ':item'}),
    load: (ctx) => decidedItem(ctx, deps),
    requireOpen: ({row}, ctx) => requireCorrectable(ctx, deps, row),
    fields: voteCorrectionFields,
    messages: 'resolution',
    adapt({sitting, item, resolution}, {state}) {
      const method = state.body.way === 'by-name' ? 'by-name' : methodOf(resolution)
      return {choices: choiceRows(method, tookPart(sitting, item, sitting.recusals))}
    },
    widgets: ({resolution}) => countWidgets(methodOf(resolution)),
    questions: ({sitting, item}, input) => voteQuestions(input, tookPart(sitting, item, sitting.recusals)),
    async values({resolution: {id, votesFor, votesAgainst, casting, text, instead}}) {
      const choices = (await ballotsOf(deps.db, id)).map(({memberId, choice}) => [`choice-${memberId}`, choice])
      return {for: votesFor, against: votesAgainst, casting, text, instead, ...Object.fromEntries(choices)}
    },
    version: ({item}) => item.version,
    page: ({item, resolution}, t) => ({
      lead: item.title,
      verb: t('correction.submit'),
      hidden: [{name: 'way', value: resolution.way}],
    }),
    run: (tx, {row, item}, input, {version}) => correctVote(tx, row.id, item.id, {...input, version}),
  })
}

/**
 * Asserts that a meeting's record can be corrected.
 * @throws Refusal conflict: the meeting is from paper or has not ended, or its minutes are confirmed
 */
async function requireCorrectable(ctx: Ctx, deps: Deps, row: MeetingRow): Promise<void> {
  const {id, state} = row
  if (isFromPaper(row)) throw conflict('pastMeeting.problem.onPaper')
  if (state !== 'ended') throw conflict('minutes.problem.notEnded')
  await requireUnconfirmed(ctx, deps, id)
}

const requireUnconfirmed = ({state}: Ctx, {db}: Deps, meetingId: string) =>
  assertUnconfirmed({db, ability: state.caller.ability}, meetingId)

/**
 * Counts the waiting items on the committee's other upcoming agendas. Titles are omitted, because the user may be
 * recused from some items.
 */
async function otherAgendas(db: Reader, row: MeetingRow, t: Translate) {
  const others = (await meetingsNotBegun(db, row.committeeId)).filter(({id}) => id !== row.id)
  return Promise.all(
    others.map(async ({id, number, year}) => ({
      label: t('correction.itemsOf', {number, year}),
      value: String((await itemPlaces(db, id)).filter(({state}) => state === 'waiting').length),
    })),
  )
}
