import type {Deps} from '#core'
import {conflict, orNotFound} from '#lib'
import {noteLateEntry} from '#services/from-paper'
import {type Ctx, done, field, type Routes, translatorFor} from '#web'
import {itemPath} from '../agenda/agenda-item.ts'
import {editableItemOf, itemForms, itemInRoom, itemRoute, titleAsLead} from '../agenda/item-reading.ts'
import {checkOwners, sharedTaskFields} from '../assignment/assignment.fields.ts'
import {ownerWidget} from '../assignment/owner.ts'
import {roomPath} from '../meeting/meeting.ts'
import {seatOptions} from '../meeting/meeting-reading.ts'
import {confirmAsResolved} from '../minutes/minutes.actions.ts'
import {minutesToConfirm, remarksToAnswer} from '../minutes/minutes.store.ts'
import {quorumIn, takingPart, tookPart} from '../room/sitting.ts'
import {restrictedItems} from '../ties.store.ts'
import {minorityOf, takesTaskWhenNoted} from './decided.ts'
import {decidesPenalty} from './penalty.ts'
import {addTask, recordDissent, removeDissent, resolve} from './resolution.actions.ts'
import {answerRows, choiceRows, countWidgets, dissentFields, voteFields} from './resolution.fields.ts'
import {draftOf, voteHead, voteQuestions} from './resolution.page.ts'
import {ballotsOf, resolutions} from './resolution.store.ts'
import {resolutionPath} from './resolution.ts'
import {voteMethods} from './vote.ts'

export function resolutionRoutes(router: Routes, deps: Deps): void {
  router.get(resolutionPath(':id'), (ctx) => leadToItem(ctx, deps))
  const form = itemForms(router, deps, 'resolution')
  form('vote', {
    path: `${itemRoute}/resolution`,
    load: (ctx) => itemToVoteOn(ctx, deps),
    async requireOpen({row, item: {id, state}, isCurrent}) {
      if (!isCurrent) throw conflict(state === 'waiting' ? 'room.problem.itemNotOpen' : 'agenda.problem.dealtWith')
      if (state === 'waiting' && (await restrictedItems(deps.db, row)).has(id))
        throw conflict('room.problem.startFirst')
    },
    fields: {
      ...voteFields,
      answers: answerRows([]),
      corrected: field.checkbox({help: 'resolution.field.correctedHelp'}),
    },
    adapt: ({way, voters, remarks}) => ({choices: choiceRows(way, voters), answers: answerRows(remarks)}),
    widgets: ({item, way, confirmsMinutes}) => ({
      ...countWidgets(way),
      ...(!decidesPenalty(item) && {penalty: null}),
      ...(!confirmsMinutes && {corrected: null}),
    }),
    values: ({item}, ctx) => ({text: draftOf(item, translatorFor(ctx))}),
    questions: ({voters}, input) => voteQuestions(input, voters),
    version: ({item}) => item.version,
    page: ({row, item, way}) => ({lead: item.title, back: roomPath(row.id), hidden: [{name: 'way', value: way}]}),
    view: 'committee/resolution/vote',
    model: async (record, {page}, ctx) => ({...(await page()), ...voteHead(record, translatorFor(ctx))}),
    async run(tx, {row, item}, {answers: rows, corrected, ...vote}) {
      const subjectId = await resolve(tx, row.id, item.id, vote)
      await noteLateEntry(tx, deps, 'resolution-taken', {subjectId, unitId: row.unitId}, row.heldOn)
      const answers = new Map(rows.flatMap(({key, answer}) => (answer ? [[key, answer]] : [])))
      return confirmAsResolved(tx, deps, {meetingId: row.id, itemId: item.id, corrected, answers})
    },
    redirect: (_, {row}) => roomPath(row.id),
    flash: (minutes) => (minutes ? `resolution.said.minutes.${minutes}` : 'resolution.said.taken'),
    created: true,
  })
  form('dissent', {
    path: `${itemRoute}/dissents`,
    load: (ctx) => decidedItem(ctx, deps),
    fields: dissentFields,
    // After a roll-call vote, only the outvoted members can be chosen.
    async widgets({sitting, item, resolution}) {
      const ballots = await ballotsOf(deps.db, resolution.id)
      const seats = tookPart(sitting, item, sitting.recusals).filter(({id}) =>
        ballots.every(({memberId, choice}) => memberId !== id || choice === minorityOf(resolution).choice),
      )
      return {memberId: {options: seatOptions(seats)}}
    },
    page: titleAsLead,
    run: (tx, {row, item}, input) => recordDissent(tx, row.id, item.id, input),
    flash: 'resolution.said.dissented',
  })
  form('dissentRemoval', {
    postTo: `${itemRoute}/dissents/:ballot/removal`,
    run: (tx, {row, item}, _, {param}) => removeDissent(tx, row.id, item.id, param('ballot')),
    flash: 'resolution.said.dissentRemoved',
  })
  form('task', {
    path: `${itemRoute}/tasks`,
    async load(ctx) {
      const noted = await editableItemOf(ctx, deps)
      return takesTaskWhenNoted(noted.item) ? noted : decidedItem(ctx, deps)
    },
    fields: sharedTaskFields,
    check: checkOwners,
    widgets: ({row}) => ownerWidget(deps.db, row.unitId),
    page: titleAsLead,
    run: (tx, {row, item}, input) => addTask(tx, row.id, item.id, input),
    flash: (isOwned) => (isOwned ? 'resolution.said.tasked' : 'assignment.savedWithoutOwner'),
  })
}

/** Redirects to the agenda item that a resolution decided, because a resolution has no page of its own. */
async function leadToItem(ctx: Ctx, deps: Deps): Promise<void> {
  const row = orNotFound(await resolutions.one(deps.db, ctx.state.caller.ability, String(ctx.params.id)))
  await done(ctx, itemPath({id: row.itemId, meetingId: row.meetingId}))
}

export async function decidedItem(ctx: Ctx, deps: Deps) {
  const {row, item, sitting} = await itemInRoom(ctx, deps)
  const resolution = orNotFound(sitting.resolutions.find(({itemId}) => itemId === item.id))
  return {row, item, sitting, resolution}
}

/**
 * Loads the data of the voting form. If the item confirms minutes that were sent to the members, `remarks` lists their
 * unanswered remarks.
 */
async function itemToVoteOn(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  const {row, item, sitting} = await itemInRoom(ctx, deps)
  const recusals = sitting.recusals.filter(({itemId}) => itemId === item.id)
  const minutes = (await minutesToConfirm(deps.db, ability, [item])).find(({state}) => state === 'sent')
  return {
    row,
    item,
    isCurrent: item.id === sitting.currentId,
    way: voteMethods.find((method) => method === (ctx.state.body.way ?? ctx.query.way)) ?? 'assent',
    voters: takingPart(sitting, recusals),
    quorum: quorumIn(sitting, recusals),
    confirmsMinutes: minutes !== undefined,
    remarks: minutes ? await remarksToAnswer(deps.db, ability, minutes.id) : [],
  }
}
