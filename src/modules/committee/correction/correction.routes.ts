import type {Deps} from '#core'
import {conflict} from '#lib'
import {type Ctx, formGroup, type Routes} from '#web'
import {partiesOf} from '../agenda/agenda-item.store.ts'
import {itemForms, itemInRoom, itemRoute} from '../agenda/item-reading.ts'
import {isOut} from '../agenda/recusal.ts'
import type {MeetingRow} from '../meeting/meeting.store.ts'
import {isFromPaper} from '../meeting/meeting.ts'
import {readSitting} from '../meeting/meeting-file.ts'
import {editableMeetingOf, meetingCrumbs, seatOptions} from '../meeting/meeting-reading.ts'
import {visibleMinutes} from '../minutes/minutes.store.ts'
import {choiceRows, countWidgets} from '../resolution/resolution.fields.ts'
import {decidedItem} from '../resolution/resolution.routes.ts'
import {ballotsOf} from '../resolution/resolution.store.ts'
import {tookPart} from '../room/sitting.ts'
import type {ResolutionTable} from '../tables.ts'
import {correctRecord, correctVote} from './correction.actions.ts'
import {itemCorrectionFields, recordFields, voteCorrectionFields, wrongRecusals} from './correction.fields.ts'
import {recordPath, votePath, wasDealtWith} from './correction.ts'
import {correctItem} from './item-correction.actions.ts'

const hours = new Intl.DateTimeFormat('en-GB', {timeZone: 'Asia/Bangkok', hour: '2-digit', minute: '2-digit'})
const hourOf = (instant: string | null) => instant && hours.format(new Date(instant))

/** A resolution from paper has no vote, and its form does not open. */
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
    requireOpen: (row, ctx) => requireCorrectable(ctx, deps, row),
    fields: recordFields,
    widgets: async (row, _, {state}) => ({
      came: {options: seatOptions((await readSitting(deps, row, state.caller)).seats)},
    }),
    async values(row, {state}) {
      const {seats, stays} = await readSitting(deps, row, state.caller)
      const came = seats.map(({id}) => id).filter((id) => stays.some(({memberId}) => memberId === id))
      return {opened: hourOf(row.openedAt), ended: hourOf(row.endedAt), came}
    },
    version: (row) => row.version,
    page: (_, t) => ({verb: t('correction.submit')}),
    run: (tx, {id}, input, {version}) => correctRecord(tx, id, {...input, version}),
    flash: 'meeting.said.corrected',
  })
  const itemForm = itemForms(router, deps, 'correction')
  itemForm('item', {
    path: `${itemRoute}/correction`,
    async load(ctx: Ctx) {
      const {row, item, sitting} = await itemInRoom(ctx, deps)
      const recusals = sitting.recusals.filter((each) => each.itemId === item.id && isOut(each))
      const recused = recusals.flatMap(({id, memberId}) =>
        sitting.seats.filter((seat) => seat.id === memberId).map(({name}) => ({id, name})),
      )
      return {row, item, recused}
    },
    requireOpen({item}) {
      if (!wasDealtWith(item)) throw conflict('correction.problem.notDealtWith')
    },
    fields: itemCorrectionFields,
    messages: 'agenda',
    adapt: ({recused}) => ({recusalIds: wrongRecusals(recused.map(({id}) => id))}),
    widgets: ({recused}) => ({recusalIds: recused.length > 0 ? {options: seatOptions(recused)} : null}),
    values: async ({item}) => ({
      ...item,
      parties: (await partiesOf(deps.db, [item.id])).map(({name}) => name).join('\n'),
    }),
    version: ({item}) => item.version,
    run: (tx, {row, item}, input, {version}) => correctItem(tx, row.id, item.id, {...input, version}),
  })
  // a vote is corrected in the way in which it was taken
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
    async values({resolution: {id, votesFor, votesAgainst, casting, text}}) {
      const choices = (await ballotsOf(deps.db, id)).map(({memberId, choice}) => [`choice-${memberId}`, choice])
      return {for: votesFor, against: votesAgainst, casting, text, ...Object.fromEntries(choices)}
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

/** @throws Refusal conflict: the meeting is not over, or its minutes are confirmed */
async function requireCorrectable(ctx: Ctx, deps: Deps, row: MeetingRow): Promise<void> {
  const {id, state} = row
  if (isFromPaper(row)) throw conflict('pastMeeting.problem.onPaper')
  if (state !== 'ended') throw conflict('minutes.problem.notEnded')
  const minutes = await visibleMinutes(deps.db, ctx.state.caller.ability, id)
  if (minutes?.state === 'confirmed') throw conflict('minutes.problem.confirmed')
}
