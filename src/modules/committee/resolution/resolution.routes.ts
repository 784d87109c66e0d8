import type {Deps} from '#core'
import {conflict, orNotFound} from '#lib'
import {logBackdatedActionForAuditors} from '#services/late-entries'
import {type Ctx, field, type Routes, redirectAfterChange, translatorFor} from '#web'
import {buildFieldError} from '#web/fields'
import {agendaItemPath} from '../agenda/agenda-item.ts'
import {
  agendaItemRoute,
  createAgendaItemFormGroup,
  loadEditableAgendaItem,
  loadItemWithLiveMeeting,
  useItemTitleAsPageSubtitle,
} from '../agenda/item-reading.ts'
import {multiOwnerTaskFields, validateTaskOwners} from '../assignment/assignment.fields.ts'
import {buildTaskOwnerWidgets} from '../assignment/owner.ts'
import {meetingRoomPath} from '../meeting/meeting.ts'
import {buildMemberSelectOptions} from '../meeting/meeting-reading.ts'
import {confirmMinutesByResolution} from '../minutes/minutes.actions.ts'
import {listMinutesToConfirm, listVisibleUnansweredRemarks} from '../minutes/minutes.store.ts'
import {mentionCorrections} from '../minutes/minutes.ts'
import {calculateRoomQuorum, listClosedItemParticipants, listParticipants} from '../room/sitting.ts'
import {findRestrictedItemIds} from '../ties.store.ts'
import {isDisciplinaryPenaltyItem} from './penalty.ts'
import {
  addResolutionTask,
  findDissentProblem,
  recordAgendaItemResolution,
  recordDissent,
  removeDissent,
} from './resolution.actions.ts'
import {
  adaptWidgetsToVoteMethod,
  buildRemarkAnswerFields,
  buildRollCallVoteFields,
  dissentFields,
  voteFields,
} from './resolution.fields.ts'
import {buildVoteFormHeader, defaultResolutionText, listVoteWarningsToConfirm} from './resolution.page.ts'
import {listResolutionBallots, resolutions} from './resolution.store.ts'
import {resolutionPath} from './resolution.ts'
import {canAddTaskToNotedItem} from './resolution-wording.ts'
import {voteMethods} from './vote.ts'

export function resolutionRoutes(router: Routes, deps: Deps): void {
  router.get(resolutionPath(':id'), (ctx) => redirectToItem(ctx, deps))
  const form = createAgendaItemFormGroup(router, deps, 'resolution')
  form('vote', {
    path: `${agendaItemRoute}/resolution`,
    load: (ctx) => loadVoteFormData(ctx, deps),
    async requireOpen({row, item: {id, state}, isCurrent}) {
      if (!isCurrent) throw conflict(state === 'waiting' ? 'room.problem.itemNotOpen' : 'agenda.problem.dealtWith')
      if (state === 'waiting' && (await findRestrictedItemIds(deps.db, row)).has(id))
        throw conflict('room.problem.startFirst')
    },
    fields: {
      ...voteFields,
      answers: buildRemarkAnswerFields([]),
      corrected: field.checkbox({help: 'resolution.field.correctedHelp'}),
    },
    adapt: ({way, voters, remarks}) => ({
      choices: buildRollCallVoteFields(way, voters),
      answers: buildRemarkAnswerFields(remarks),
    }),
    widgets: ({item, way, confirmsMinutes}) => ({
      ...adaptWidgetsToVoteMethod(way),
      ...(!isDisciplinaryPenaltyItem(item) && {penalty: null}),
      ...(!confirmsMinutes && {corrected: null}),
    }),
    values: ({item}, ctx) => ({text: defaultResolutionText(item, translatorFor(ctx))}),
    questions: ({voters}, input) => listVoteWarningsToConfirm(input, voters),
    version: ({item}) => item.version,
    page: ({row, item, way}) => ({
      lead: item.title,
      back: meetingRoomPath(row.id),
      hidden: [{name: 'way', value: way}],
    }),
    view: 'committee/resolution/vote',
    model: async (record, {page}, ctx) => ({...(await page()), ...buildVoteFormHeader(record, translatorFor(ctx))}),
    async run(tx, {row, item}, {answers: rows, corrected, ...vote}) {
      const subjectId = await recordAgendaItemResolution(tx, row.id, item.id, {
        ...vote,
        text: mentionCorrections(vote.text, corrected),
      })
      await logBackdatedActionForAuditors(tx, deps, 'resolution-taken', {subjectId, unitId: row.unitId}, row.heldOn)
      const answers = new Map(rows.flatMap(({key, answer}) => (answer ? [[key, answer]] : [])))
      return confirmMinutesByResolution(tx, deps, {meetingId: row.id, itemId: item.id, corrected, answers})
    },
    redirect: (_, {row}) => meetingRoomPath(row.id),
    flash: (minutes) => (minutes ? `resolution.said.minutes.${minutes}` : 'resolution.said.taken'),
    created: true,
  })
  form('dissent', {
    path: `${agendaItemRoute}/dissents`,
    load: (ctx) => loadDecidedItem(ctx, deps),
    fields: dissentFields,
    check: ({reason, withoutReason}) =>
      reason === null && !withoutReason ? [buildFieldError('reason', 'form.required')] : [],
    async widgets({sitting, item, resolution}) {
      const ballots = await listResolutionBallots(deps.db, resolution.id)
      const seats = listClosedItemParticipants(sitting, item, sitting.recusals).filter(
        (seat) => !findDissentProblem(resolution, ballots, seat),
      )
      return {memberId: {options: buildMemberSelectOptions(seats)}}
    },
    page: useItemTitleAsPageSubtitle,
    run: (tx, {row, item}, input) => recordDissent(tx, row.id, item.id, input),
    flash: 'resolution.said.dissented',
  })
  form('dissentRemoval', {
    postTo: `${agendaItemRoute}/dissents/:ballot/removal`,
    run: (tx, {row, item}, _, {param}) => removeDissent(tx, row.id, item.id, param('ballot')),
    flash: 'resolution.said.dissentRemoved',
  })
  form('task', {
    path: `${agendaItemRoute}/tasks`,
    async load(ctx) {
      const noted = await loadEditableAgendaItem(ctx, deps)
      return canAddTaskToNotedItem(noted.item) ? noted : loadDecidedItem(ctx, deps)
    },
    fields: multiOwnerTaskFields,
    check: validateTaskOwners,
    widgets: ({row}) => buildTaskOwnerWidgets(deps.db, row.unitId),
    page: useItemTitleAsPageSubtitle,
    run: (tx, {row, item}, input) => addResolutionTask(tx, row.id, item.id, input),
    flash: (isOwned) => (isOwned ? 'resolution.said.tasked' : 'assignment.savedWithoutOwner'),
  })
}

/** Redirects to the agenda item that a resolution decided, because a resolution has no page of its own. */
async function redirectToItem(ctx: Ctx, deps: Deps): Promise<void> {
  const row = orNotFound(await resolutions.one(deps.db, ctx.state.caller.ability, String(ctx.params.id)))
  await redirectAfterChange(ctx, agendaItemPath({id: row.itemId, meetingId: row.meetingId}))
}

export async function loadDecidedItem(ctx: Ctx, deps: Deps) {
  const {row, item, sitting} = await loadItemWithLiveMeeting(ctx, deps)
  const resolution = orNotFound(sitting.resolutions.find(({itemId}) => itemId === item.id))
  return {row, item, sitting, resolution}
}

/**
 * Loads the data of the voting form. If the item confirms minutes that were sent to the members, `remarks` lists their
 * unanswered remarks.
 */
async function loadVoteFormData(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  const {row, item, sitting} = await loadItemWithLiveMeeting(ctx, deps)
  const recusals = sitting.recusals.filter(({itemId}) => itemId === item.id)
  const minutes = (await listMinutesToConfirm(deps.db, ability, [item])).find(({state}) => state === 'sent')
  return {
    row,
    item,
    isCurrent: item.id === sitting.currentId,
    way: voteMethods.find((method) => method === (ctx.state.body.way ?? ctx.query.way)) ?? 'assent',
    voters: listParticipants(sitting, recusals),
    quorum: calculateRoomQuorum(sitting, recusals),
    confirmsMinutes: minutes !== undefined,
    remarks: minutes ? await listVisibleUnansweredRemarks(deps.db, ability, minutes.id) : [],
  }
}
